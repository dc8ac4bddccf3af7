package io.claudeflow.swarm.hivemind.adapter.bridge;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.sockjs.SockJSHandler;
import io.vertx.ext.web.handler.sockjs.SockJSHandlerOptions;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves bus clients at {@code /eventbus}: SockJS over a WebSocket, and a plain WebSocket at {@code /eventbus/websocket}. The other
 * transports of SockJS need several requests to reach the same replica, so they are not served.
 */
public final class WebSocketBridge {
    private static final String PATH = "/eventbus";
    private static final Pattern SERVED = Pattern.compile(PATH + "(/?|/info|(/[^/.]+/[^/.]+)?/websocket)");
    /** The time that a client has to read why it is disconnected. */
    private static final long CLOSE_MILLIS = 5_000;

    private final Vertx vertx;
    private final Bridge bridge;
    private final Consumer<HttpConnection> upgraded;
    private @Nullable Router router;

    /** @param upgraded is told of each connection that has become a WebSocket */
    public WebSocketBridge(Vertx vertx, Bridge bridge, Consumer<HttpConnection> upgraded) {
        this.vertx = vertx;
        this.bridge = bridge;
        this.upgraded = upgraded;
    }

    /** Handles a request if it is for the event bus, and returns whether it was. */
    public boolean handle(HttpServerRequest request) {
        if (!SERVED.matcher(String.valueOf(request.path())).matches()) {
            return false;
        }
        if (router == null) {
            router = Router.router(vertx);
            var options = new SockJSHandlerOptions().setInsertJSESSIONID(false);
            router.route(PATH + "*").subRouter(SockJSHandler.create(vertx, options).socketHandler(this::accept));
        }
        router.handle(request);
        return true;
    }

    private void accept(SockJSSocket socket) {
        var connection = socket.routingContext().request().connection();
        upgraded.accept(connection);
        var session = bridge.open(new ClientSocket.Transport() {
            @Override
            public String messageType() {
                return "rec";
            }

            @Override
            public boolean answersPings() {
                return false;
            }

            @Override
            public Future<Void> write(String frame) {
                return socket.write(frame);
            }

            @Override
            public void close() {
                socket.close();
                vertx.setTimer(CLOSE_MILLIS, _ -> {
                    var _ = connection.close();
                });
            }
        });
        socket.handler(session::received)
                .exceptionHandler(_ -> session.close(ErrorCode.TOO_LARGE, BridgeSession.tooLarge()))
                .closeHandler(_ -> bridge.closed(session));
    }
}

package io.claudeflow.swarm.hivemind.adapter.bridge;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Serves bus clients over TCP, with TLS if the pod has a certificate. A frame is its length in four bytes, then its JSON. */
public final class TcpBridge {
    private final Vertx vertx;
    private final Bridge bridge;
    private @Nullable NetServer server;

    public TcpBridge(Vertx vertx, Bridge bridge) {
        this.vertx = vertx;
        this.bridge = bridge;
    }

    public Future<Void> start(String host, Certificates certificates) {
        var options = new NetServerOptions().setTcpKeepAlive(true).setTcpNoDelay(true);
        if (certificates.present()) {
            options.setSsl(true).setKeyCertOptions(certificates.identity());
        }
        server = vertx.createNetServer(options).connectHandler(this::accept).exceptionHandler(_ -> {});
        return server.listen(MeshPorts.TCP_BRIDGE, ServerAddress.of(host)).mapEmpty();
    }

    public Future<Void> stop() {
        return server == null ? Future.succeededFuture() : server.close();
    }

    private void accept(NetSocket socket) {
        var session = bridge.open(new ClientSocket.Transport() {
            @Override
            public String messageType() {
                return "message";
            }

            @Override
            public boolean answersPings() {
                return true;
            }

            @Override
            public Future<Void> write(String frame) {
                var bytes = frame.getBytes(StandardCharsets.UTF_8);
                return socket
                        .write(Buffer.buffer(Integer.BYTES + bytes.length).appendInt(bytes.length).appendBytes(bytes));
            }

            @Override
            public void close() {
                var _ = socket.close();
            }
        });
        var parser = RecordParser.newFixed(Integer.BYTES);
        parser.handler(new FrameReader(parser, session));
        // A reset connection is closed too, so its exception needs no handling.
        socket.handler(parser).exceptionHandler(_ -> {}).closeHandler(_ -> bridge.closed(session));
    }

    /** Reads lengths and frames in turn. */
    private static final class FrameReader implements Handler<Buffer> {
        private final RecordParser parser;
        private final BridgeSession session;
        private boolean inFrame;

        FrameReader(RecordParser parser, BridgeSession session) {
            this.parser = parser;
            this.session = session;
        }

        @Override
        public void handle(Buffer bytes) {
            if (inFrame) {
                inFrame = false;
                parser.fixedSizeMode(Integer.BYTES);
                session.received(bytes);
            } else if (bytes.getUnsignedInt(0) > BridgeLimits.TRANSPORT_FRAME) {
                session.close(ErrorCode.TOO_LARGE, BridgeSession.tooLarge());
            } else if (bytes.getInt(0) == 0) {
                session.received(Buffer.buffer());
            } else {
                inFrame = true;
                parser.fixedSizeMode(bytes.getInt(0));
            }
        }
    }
}

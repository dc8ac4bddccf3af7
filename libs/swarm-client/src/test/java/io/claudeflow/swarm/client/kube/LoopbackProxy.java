package io.claudeflow.swarm.client.kube;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A proxy for HTTP and SOCKS 5 that records what it is asked, and connects every client to one port on this machine. */
final class LoopbackProxy {
    final List<String> received = new CopyOnWriteArrayList<>();
    final int port;
    private final NetClient client;
    private final int target;

    LoopbackProxy(Vertx vertx, NetServerOptions options, int target) {
        this.target = target;
        client = vertx.createNetClient();
        port = vertx.createNetServer(options)
                .connectHandler(socket -> socket.handler(message -> answer(socket, message)))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private void answer(NetSocket socket, Buffer message) {
        var text = message.toString(StandardCharsets.ISO_8859_1);
        received.add(text);
        if (text.startsWith("CONNECT")) {
            connect(socket, "HTTP/1.1 200 OK\r\n\r\n");
        } else if (text.startsWith("\5\1\0\3")) {
            connect(socket, "\5\0\0\1\0\0\0\0\0\0");
        } else {
            socket.write(text.startsWith("\5") ? "\5\2" : "\1\0").onFailure(_ -> received.add("failed"));
        }
    }

    private void connect(NetSocket socket, String reply) {
        client.connect(target, "127.0.0.1")
                .compose(server -> {
                    var pipe = socket.pipe();
                    return socket.write(reply).compose(_ -> Future.all(pipe.to(server), server.pipeTo(socket)));
                })
                .onFailure(_ -> received.add("failed"));
    }
}

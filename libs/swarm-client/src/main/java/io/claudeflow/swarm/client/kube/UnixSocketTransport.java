package io.claudeflow.swarm.client.kube;

import io.claudeflow.swarm.client.http.Exchange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Connects to the API server of a local swarm by its Unix socket, because most commands would otherwise spend more time on TLS than on
 * everything else.
 */
final class UnixSocketTransport implements Transport {
    private final Path file;
    private final String token;

    UnixSocketTransport(Path file, String token) {
        this.file = file;
        this.token = token;
    }

    @Override
    public CompletableFuture<Answer> send(Call call, boolean whole) {
        return Transport.inBackground(() -> exchange(call, whole));
    }

    private Answer exchange(Call call, boolean whole) throws IOException {
        var channel = SocketChannel.open(UnixDomainSocketAddress.of(file));
        var in = Channels.newInputStream(channel);
        try {
            var headers = Map.of("Host", "localhost", "Authorization", "Bearer " + token, "Accept", call.accept(),
                    "Content-Type", call.contentType());
            var request = new Exchange.Request(call.method(), "/" + call.path(), headers, call.body());
            var answer = Exchange.run(request, in, Channels.newOutputStream(channel));
            if (!whole) {
                return new Answer(answer.status(), answer.header("Retry-After"), answer.body());
            }
            try (channel) {
                return new Answer(answer.status(), answer.header("Retry-After"),
                        new ByteArrayInputStream(answer.body().readAllBytes()));
            }
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void close() {
        // Each connection ends with its response.
    }
}

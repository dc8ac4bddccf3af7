package io.claudeflow.swarm.kit.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.junit5.VertxExtension;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class TcpKeepAliveIT {
    @Test
    void theSystemProbesASilentConnectionAfterHalfAMinute(Vertx vertx) {
        int port = vertx.createHttpServer().requestHandler(_ -> {}).listen(0, "127.0.0.1").await().actualPort();
        var client = vertx.httpClientBuilder().withConnectHandler(TcpKeepAlive.OUTSIDE).build();
        var config = ((ConnectionBase) client.request(HttpMethod.GET, port, "127.0.0.1", "/").await().connection())
                .channel()
                .config();
        assertEquals(30, config.getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)));
        assertTrue(config.getOption(NioChannelOption.SO_KEEPALIVE));
        client.close().await();
    }
}

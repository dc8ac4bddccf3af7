package io.claudeflow.swarm.kit.http;

import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import java.net.StandardSocketOptions;
import java.time.Duration;
import jdk.net.ExtendedSocketOptions;

/**
 * Makes the system probe a connection while it is silent. Without that, a NAT forgets the connection to a model that thinks for some minutes.
 * The system's own default begins after two hours, and Vert.x has no option for it.
 *
 * @param interval before the first probe, and between two
 * @param probes after so many without an answer, the connection is closed
 */
public record TcpKeepAlive(Duration interval, int probes) implements Handler<HttpConnection> {
    /** For servers outside the swarm. */
    public static final TcpKeepAlive OUTSIDE = new TcpKeepAlive(Duration.ofSeconds(30), 4);

    @Override
    public void handle(HttpConnection connection) {
        var config = ((ConnectionBase) connection).channel().config();
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), (int) interval.toSeconds());
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), (int) interval.toSeconds());
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), probes);
        config.setOption(NioChannelOption.of(StandardSocketOptions.SO_KEEPALIVE), true);
    }
}

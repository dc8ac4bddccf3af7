package io.claudeflow.swarm.kit.replica;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;

/** Ends connections to a lost peer. After an ordinary close, the system would still deliver their data when the network is repaired. */
public final class TcpReset {
    private TcpReset() {}

    /** Discards unsent data whenever the connection is closed. */
    static void onClose(Channel channel) {
        channel.eventLoop().execute(() -> {
            if (channel.isOpen()) {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
            }
        });
    }

    /** Closes it below Vert.x and TLS, which would both wait until their data is written. */
    public static void now(Channel channel) {
        onClose(channel);
        channel.eventLoop().execute(() -> {
            var first = channel.pipeline().firstContext();
            if (first != null) {
                var _ = first.close();
            }
        });
    }
}

package io.claudeflow.swarm.hivemind.adapter.bridge;

import io.claudeflow.swarm.hivemind.adapter.grpc.TransportLimits;

/** Limits of the bus clients of one replica. Sizes are in bytes. */
final class BridgeLimits {
    /** A larger frame is answered with an error. */
    static final int FRAME = 512 << 10;
    /** A larger frame is not even read, and ends its connection. */
    static final int TRANSPORT_FRAME = TransportLimits.WEBSOCKET_FRAME;
    /** The body of a message on a topic of the users. */
    static final int TOPIC_MESSAGE = 64 << 10;
    /** A client that leaves more than this unread is disconnected. Events do not count: they wait in the log. */
    static final int UNREAD = 4 << 20;
    /** A frame counts once, and once more for each {@link #BYTES_PER_FRAME}. */
    static final int FRAMES_PER_SECOND = 1_000;
    static final int BYTES_PER_FRAME = 4 << 10;
    /** Of one connection. */
    static final int REQUESTS = 256;
    static final int SUBSCRIPTIONS = 64;
    static final int CONNECTIONS = 2_000;
    /** Connections that have not shown a token; the oldest one makes room for a new one. */
    static final int ANONYMOUS = 256;
    static final long LOGIN_MILLIS = 5_000;

    private BridgeLimits() {}
}

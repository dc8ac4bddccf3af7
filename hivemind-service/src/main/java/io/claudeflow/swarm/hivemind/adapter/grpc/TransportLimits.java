package io.claudeflow.swarm.hivemind.adapter.grpc;

/** Limits of the streams of agents, clients and peers, in bytes and milliseconds. */
public final class TransportLimits {
    /** A larger frame of a bus client is not read, and ends its connection. */
    public static final int WEBSOCKET_FRAME = 1 << 20;
    /** A client may have many streams on one connection; Vert.x's own limit is 100. */
    static final int STREAMS_PER_CONNECTION = 4_096;
    /** Most agents' streams of one replica; further agents have to connect to another one. */
    static final int STREAMS = 20_000;
    /** Most clients' streams of one replica, including those that are being referred to the leader. */
    static final int CLIENT_STREAMS = 1_024;
    /** Size from which a further message is begun when frames are gathered. */
    static final int GATHERED = 1 << 20;
    /** An agent's credit window in either direction: frames that were sent but not taken. */
    static final int AGENT_WINDOW = 1 << 20;
    /** Most bytes that may wait for an agent beyond its window. */
    static final int AGENT_QUEUE = 16 << 20;
    /** What one agent may send per second; beyond it its stream is not read until the excess is made up for. */
    static final int AGENT_FRAMES_PER_SECOND = 20_000;
    static final int AGENT_BYTES_PER_SECOND = 8 << 20;
    static final int PEER_WINDOW = 8 << 20;
    static final int PEER_QUEUE = 64 << 20;
    /** How long a full window may make no progress before its stream is ended. */
    static final long STALL = 10_000;
    /** How long a new stream may take to send its first frame. */
    static final long FIRST_FRAME = 10_000;
    /** How long the frames of a disconnected agent wait for a leader. */
    static final long DEPARTED = 10_000;
    /** How long a follower waits for the leader's welcome. */
    static final long WELCOME = 5_000;
    /** How long the leader may leave frames unacknowledged before the follower reopens its link. */
    static final long LINK_SILENCE = 3_000;

    private TransportLimits() {}
}

package io.claudeflow.swarm.client.logs;

import io.claudeflow.swarm.client.caller.Listener;

/** Receives the content of logs, apart from the messages about them. Any thread may call it. */
public interface LogSink extends Listener {
    /** Receives one line of a log, without its line break. */
    void line(String text);

    /** Receives the next {@code length} bytes of a log. */
    void bytes(byte[] data, int length);

    /** Whether the receiver wants no more content. */
    boolean closed();
}

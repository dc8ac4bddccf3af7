package io.claudeflow.swarm.memory.adapter.http;

import java.time.Duration;

/** Metrics of HTTP requests. Any event loop. */
public interface RequestMetrics {
    /** A request was answered, or a watch has ended. */
    void answered(Operation operation, int status, Duration took);

    /**
     * A change was sent to a watching client.
     *
     * @param lag time since the change
     */
    void told(Duration lag);
}

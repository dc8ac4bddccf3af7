package io.claudeflow.swarm.hivemind.adapter.http;

import java.time.Duration;

/**
 * Limits of one replica.
 *
 * @param requests    concurrent requests, including those that wait for a task to end
 * @param connections concurrent HTTP/1.1 connections
 * @param body        time for receiving a request body
 * @param idle        time after which an idle connection is closed
 */
record RequestLimits(int requests, int connections, Duration body, Duration idle) {
    /** Limit for one request body, in bytes. */
    static final int BODY = 512 << 10;
    /** The same for the submission of a task: its items may have 1 MiB, without their quotes and escapes. */
    static final int TASK_BODY = 2 << 20;
    /** Limit for all request bodies in memory, in bytes. */
    static final long BODIES = 64L << 20;
    static final RequestLimits DEFAULT = new RequestLimits(8_192, 4_096, Duration.ofSeconds(10),
            Duration.ofSeconds(60));
}

package io.claudeflow.swarm.forges;

/** What a server has of the log of a failed job of CI. */
public sealed interface JobLog {
    /**
     * The end of the log as plain text, in which the token and all that looks like a secret are masked.
     *
     * @param complete false if something is left out, which the text marks
     */
    record Text(String text, boolean complete) implements JobLog {}

    /** Why there is no text. */
    enum Missing implements JobLog {
        /** It has expired, was erased, or was never written. */
        GONE,
        /** The token may not read it. */
        FORBIDDEN,
        /** The server or its storage has failed, cannot be reached, or has not sent all of it in time. */
        UNAVAILABLE
    }
}

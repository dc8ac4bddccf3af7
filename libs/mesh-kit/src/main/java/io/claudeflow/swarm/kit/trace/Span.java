package io.claudeflow.swarm.kit.trace;

/** A unit of work with a beginning and an end. Call {@link #end} or {@link #fail} once; any thread. */
public interface Span {
    /** The context for calls that are part of this work. */
    TraceContext context();

    /** Adds an attribute that was not known at the start. */
    default void set(String name, long value) {}

    void end();

    /** Ends the span with an error message. */
    void fail(String reason);
}

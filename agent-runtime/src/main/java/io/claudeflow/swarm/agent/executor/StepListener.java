package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.mesh.agent.v1.Output;
import java.util.List;

/** Receives a running step's output and progress. Called on the executor's threads, possibly several at a time; must not block. */
public interface StepListener {
    /** Lines of output without line ends, in the order of their stream. */
    void lines(List<String> lines);

    /** @param percent 0 to 100, or -1: unknown */
    void progress(int percent, String message);

    /** Lets later tasks reuse the result of an item already, although its step may never end. */
    default void keepEarly(InlineResult result, Output output) {}

    /** Takes the step's warnings, and the record of its data. */
    RunOutput output();
}

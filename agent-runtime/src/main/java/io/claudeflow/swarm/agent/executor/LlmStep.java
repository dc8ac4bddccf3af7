package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.script.ScriptCalls;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.vertx.core.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the executor llm needs beyond a {@link StepRequest}. Used on the agent's context.
 *
 * @param calls the same that a script can request
 * @param checkpoint completes when the ledger has the data; the step's own shell commands cannot take checkpoints
 * @param quiet present for one of many items, which reports as little as it can
 */
public record LlmStep(LlmWork work, ScriptCalls calls, Function<CheckpointData, Future<Long>> checkpoint,
        @Nullable Quiet quiet) {
    /**
     * @param checkpoint sends the data to the ledger without waiting, also after the step's result
     * @param resultStored completes when the ledger has the step's result
     */
    public record Quiet(Consumer<CheckpointData> checkpoint, Future<Void> resultStored) {}
}

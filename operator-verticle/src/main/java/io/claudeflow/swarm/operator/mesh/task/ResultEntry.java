package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the result of a task with {@code spec.result.memoryKey} into the shared memory, before its status says that it is complete. */
final class ResultEntry {
    /** How long the status of a complete task waits for a memory that does not answer. */
    private static final Duration MEMORY_TIMEOUT = Duration.ofMinutes(5);

    private ResultEntry() {}

    sealed interface Outcome {
        /** It is written, or there is nothing to write. */
        record Done() implements Outcome {}

        record Later() implements Outcome {}

        record Failed(String sentence) implements Outcome {}
    }

    private static @Nullable String key(SwarmTask task) {
        var result = task.getSpec().result();
        return result == null ? null : result.memoryKey();
    }

    /** Blocks. */
    static Outcome write(SwarmTask task, TaskState state, MemoryGateway memory, Instant now) {
        var key = key(task);
        if (key == null || state.phase() != TaskPhase.COMPLETED) {
            return new Outcome.Done();
        }
        try {
            memory.ask(new MemoryCommand.KeepResult(key, Objects.requireNonNullElse(state.result(), ""),
                    state.resultTruncated()));
            return new Outcome.Done();
        } catch (SwarmException e) {
            boolean passes = e.code().equals(ErrorCode.UNAVAILABLE) || e.code().equals(ErrorCode.INDETERMINATE);
            return passes && now.isBefore(Objects.requireNonNullElse(state.finishedAt(), now).plus(MEMORY_TIMEOUT))
                    ? new Outcome.Later()
                    : new Outcome.Failed("spec.result.memoryKey: the result is only in the status: " + e.getMessage());
        }
    }
}

package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an attempt needs before its script starts.
 *
 * @param earlier the results of earlier steps, which may still be on their way
 * @param files null: the run neither gets nor leaves files
 * @param borrowed null: the task borrows nothing, or this swarm does not have its list
 * @param sandboxed whether its commands ask for a sandbox
 */
public record StepInputs(LastCheckpoint checkpoint, Future<List<EarlierResult>> earlier, @Nullable RunFiles files,
        @Nullable Borrowed borrowed, boolean sandboxed) {
    /** For an attempt that does not resume from a checkpoint. */
    public static final StepInputs NONE = new StepInputs(Optional::empty, Future.succeededFuture(List.of()), null, null,
            false);

    /** The checkpoint from which an attempt resumes. */
    public interface LastCheckpoint {
        /**
         * Restores its files and returns its data; empty when there is none to resume from. Blocking; called once, on the executor's thread. When
         * it fails, the step is not started.
         */
        Optional<CheckpointData> restore() throws IOException;
    }

    /** Blocks until the results of earlier steps are there. Called on the executor's thread. */
    public List<EarlierResult> results() {
        return earlier.await();
    }
}

package io.claudeflow.swarm.agent.executor;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Supplies what an attempt needs before its script starts. */
public interface StepInputs {
    /** For an attempt that does not resume from a checkpoint. */
    StepInputs NONE = Optional::empty;

    /**
     * Restores the files of the last checkpoint and returns its data; empty when there is none to resume from. Blocking; called once, on
     * the executor's thread. When it fails, the step is not started.
     */
    Optional<CheckpointData> prepare() throws IOException;

    /** The results of earlier steps. Blocking; called on the executor's thread. */
    default List<EarlierResult> results() {
        return List.of();
    }

    /** Null: the run neither gets nor leaves files. */
    default @Nullable RunFiles files() {
        return null;
    }

    /** Null: the task borrows nothing, or this swarm does not have its list. */
    default @Nullable Borrowed borrowed() {
        return null;
    }

    /** Whether its commands ask for a sandbox. */
    default boolean sandboxed() {
        return false;
    }

}

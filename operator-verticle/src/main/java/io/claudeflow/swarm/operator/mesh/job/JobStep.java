package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.mesh.hivemind.JobPhase;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import org.jspecify.annotations.Nullable;

/** Next action for a task's Jobs. */
sealed interface JobStep {
    /** Create the claims and the Job of an attempt. */
    record Create(StepKey step) implements JobStep {}

    /** Delete the Job of an attempt that is over. The Job disappears only after its pods. */
    record Delete(Job job) implements JobStep {}

    /** Declare the pod to the ledger, so that it may take that step. */
    record Declare(Pod pod, StepKey step) implements JobStep {}

    /** Report the state of a Job or its pod to the ledger. */
    record Report(StepKey step, String podUid, JobPhase phase, @Nullable Integer exitCode, @Nullable String reason,
            String message) implements JobStep {}
}

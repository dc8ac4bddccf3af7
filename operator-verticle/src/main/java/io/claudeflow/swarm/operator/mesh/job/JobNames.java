package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Names of a task's Jobs and PersistentVolumeClaims. */
public final class JobNames {
    private static final int TASK = 40;

    private JobNames() {}

    /** {@code <task, cut to 40>-<hash of UID and path>-<attempt>}. */
    public static String job(String task, StepKey step) {
        var hash = new CRC32C();
        hash.update((step.taskUid() + "/" + step.path()).getBytes(StandardCharsets.UTF_8));
        return "%s-%06x-%d".formatted(cut(task), hash.getValue() & 0xffffff, step.attempt());
    }

    /** Claim of a volume in the task's spec. */
    static String claim(HasMetadata task, String volume) {
        return task.getMetadata().getName() + "-" + volume;
    }

    /** Claim of a volume that all Jobs of a swarm share. */
    static String sharedClaim(String cluster, String volume) {
        return cluster + "-executor-" + volume;
    }

    private static String cut(String task) {
        var name = task.replace('.', '-');
        return name.length() <= TASK ? name : name.substring(0, TASK);
    }

    /** Name of the Job of the current attempt, else of the last one; for subtasks, the last one in the status. */
    public static @Nullable String current(SwarmTask task, TaskState state) {
        if (!state.jobs().isEmpty()) {
            return job(task.getMetadata().getName(), state.jobs().getLast().step());
        }
        if (!state.subtasks().isEmpty()) {
            return task.getStatus() == null ? null : task.getStatus().jobName();
        }
        return state.attempts() == 0
                ? null
                : job(task.getMetadata().getName(), new StepKey(state.taskUid(), "", state.attempts()));
    }
}

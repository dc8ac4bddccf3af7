package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.Interruption;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Cancels an interrupted job that nobody resumes. It can then give up its inputs, and expires as any ended job does. */
final class InterruptedJobs {
    /** Without the suspension, a retry of the cancelled job runs. The version keeps a job that has just been resumed. */
    private static final String CANCEL = """
            {"metadata": {"resourceVersion": "%s"}, "spec": {"cancel": true, "suspend": false}}""";

    private InterruptedJobs() {}

    /** Returns the control, with a call at the end of the job's time if it has no earlier one. Blocks. */
    static UpdateControl<SwarmTask> cancelIfDue(SwarmTask task, Instant now, KubernetesClient client,
            UpdateControl<SwarmTask> control) {
        var left = end(task, task.getMetadata().getGeneration()).map(end -> Duration.between(now, end)).orElse(null);
        if (left == null || !TaskSpecMapper.suspended(task.getSpec())) {
            return control;
        }
        if (left.isPositive()) {
            return control.getScheduleDelay().isPresent() ? control : control.rescheduleAfter(left.plusMillis(1));
        }
        client.resources(SwarmTask.class)
                .inNamespace(task.getMetadata().getNamespace())
                .withName(task.getMetadata().getName())
                .patch(PatchContext.of(PatchType.JSON_MERGE),
                        CANCEL.formatted(task.getMetadata().getResourceVersion()));
        return control;
    }

    /** Why a task with {@code spec.cancel} ends. */
    static String reason(SwarmTask task, Instant now) {
        return end(task, task.getMetadata().getGeneration() - 1).filter(end -> !end.isAfter(now)).isPresent()
                ? "it was interrupted, and nobody has resumed it within " + Interruption.LIFETIME.toDays() + " days"
                : "it was stopped on request";
    }

    private static Optional<Instant> end(SwarmTask task, long generation) {
        var annotations = Objects.requireNonNullElse(task.getMetadata().getAnnotations(), Map.<String, String>of());
        try {
            return Optional.ofNullable(annotations.get(Interruption.TIME))
                    .filter(_ -> Interruption.holds(annotations, generation))
                    .map(time -> Instant.parse(time).plus(Interruption.LIFETIME));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}

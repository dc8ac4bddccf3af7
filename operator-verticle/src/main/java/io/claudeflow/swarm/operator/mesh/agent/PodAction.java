package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.fabric8.kubernetes.api.model.Pod;
import org.jspecify.annotations.Nullable;

/** Next action for a SwarmAgent's Pod. */
sealed interface PodAction {
    /** There is no Pod: create it. */
    record Create(Pod desired) implements PodAction {}

    /** The Pod matches the desired state. */
    record Keep(Pod pod) implements PodAction {}

    /** The Pod is terminating, or belongs to an earlier agent of the same name: wait until it is gone. */
    record Await(Pod pod) implements PodAction {}

    /** The Pod has failed, or its spec has changed: delete it. */
    record Replace(Pod pod, boolean failed) implements PodAction {}

    /** A Pod of that name has another owner. */
    record Foreign() implements PodAction {}

    static PodAction of(SwarmAgent agent, Pod desired, @Nullable Pod actual) {
        if (actual == null) {
            return new Create(desired);
        }
        if (!Owner.controls(agent, actual)) {
            boolean ownedByEarlierAgent = actual.getMetadata()
                    .getOwnerReferences()
                    .stream()
                    .anyMatch(owner -> owner.getKind().equals(agent.getKind()));
            return ownedByEarlierAgent ? new Await(actual) : new Foreign();
        }
        if (actual.isMarkedForDeletion()) {
            return new Await(actual);
        }
        var phase = actual.getStatus() == null ? null : actual.getStatus().getPhase();
        boolean failed = "Failed".equals(phase) || "Succeeded".equals(phase);
        return failed || !digest(desired).equals(digest(actual)) ? new Replace(actual, failed) : new Keep(actual);
    }

    private static String digest(Pod pod) {
        var annotations = pod.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(Labels.POD_DIGEST, "");
    }
}

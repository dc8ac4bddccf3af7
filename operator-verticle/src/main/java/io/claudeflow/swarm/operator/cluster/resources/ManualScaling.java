package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether the operator keeps a number of pods that kubectl scale or an HPA has set. */
public final class ManualScaling {
    private ManualScaling() {}

    /**
     * Returns the object to apply, with the operator's own replica count in an annotation. If a user's replica count is kept, the object also has the
     * resource version from which that count was read, so that the write cannot undo a later scaling. The count cannot simply be omitted, because
     * Kubernetes would reset it to 1 while the operator owns the field.
     */
    public static HasMetadata toApply(SwarmClusterSpec spec, HasMetadata desired, @Nullable HasMetadata actual) {
        var operatorReplicas = String.valueOf(replicas(desired));
        if (desired instanceof StatefulSet set) {
            return set.edit().editMetadata().addToAnnotations(Labels.REPLICAS, operatorReplicas).endMetadata().build();
        }
        if (!(desired instanceof Deployment deployment)) {
            return desired;
        }
        var applied = deployment.edit()
                .editMetadata()
                .addToAnnotations(Labels.REPLICAS, operatorReplicas)
                .endMetadata()
                .build();
        // A gateway that the operator has turned off starts with its default again.
        if (actual != null && allowsManualScaling(spec, desired) && !recordedReplicas(actual).equals("0")) {
            applied.getSpec().setReplicas(replicas(actual));
            applied.getMetadata().setResourceVersion(actual.getMetadata().getResourceVersion());
        }
        return applied;
    }

    /** The message for a write that has undone somebody else's scaling; empty for any other write. */
    public static Optional<String> undone(SwarmClusterSpec spec, @Nullable HasMetadata before, HasMetadata written) {
        if (before == null || replicas(before) == replicas(written)
                || recordedReplicas(before).equals(String.valueOf(replicas(before)))) {
            return Optional.empty();
        }
        return Optional
                .of(written.getKind() + " " + written.getMetadata().getName() + " was scaled to " + replicas(before)
                        + ", and the operator has set it to " + replicas(written) + ". " + advice(spec, written));
    }

    private static boolean allowsManualScaling(SwarmClusterSpec spec, HasMetadata workload) {
        return replicas(workload) > 0 && switch (component(workload)) {
            case Labels.MEMORY_GATEWAY -> MemoryObjects.gateways(spec).isEmpty();
            case Labels.MODEL_GATEWAY -> ModelGatewayObjects.replicas(spec).isEmpty();
            default -> false;
        };
    }

    private static String advice(SwarmClusterSpec spec, HasMetadata workload) {
        if (replicas(workload) == 0) {
            return "The SwarmCluster does not use this service.";
        }
        return switch (component(workload)) {
            case Labels.MEMORY_GATEWAY ->
                "Set spec.memoryGateway.replicas, or remove it to use kubectl scale or an HPA.";
            case Labels.MODEL_GATEWAY -> "Set spec.modelGateway.replicas, or remove it"
                    + (spec.neural() == null || spec.neural().replicas() == null ? "" : " and spec.neural.replicas")
                    + " to use kubectl scale or an HPA.";
            case Labels.NEURAL -> "Set spec.neural.replicas instead.";
            case Labels.HIVEMIND -> "Set spec.hiveMind.replicas instead.";
            case Labels.MEMORY -> "spec.memory.replication sets the number when the memory is created.";
            default -> "No field of the SwarmCluster scales this service; see docs/operating/scaling-services.md.";
        };
    }

    /**
     * Returns the replica count that the operator last wanted. An older release wrote no annotation but always enforced its count, so the workload's
     * current count is the default.
     */
    private static String recordedReplicas(HasMetadata workload) {
        return workload.getMetadata()
                .getAnnotations()
                .getOrDefault(Labels.REPLICAS, String.valueOf(replicas(workload)));
    }

    private static String component(HasMetadata workload) {
        return workload.getMetadata().getLabels().getOrDefault(Labels.COMPONENT, "");
    }

    private static int replicas(HasMetadata object) {
        return switch (object) {
            case Deployment deployment -> Objects.requireNonNullElse(deployment.getSpec().getReplicas(), 1);
            case StatefulSet set -> Objects.requireNonNullElse(set.getSpec().getReplicas(), 1);
            default -> 0;
        };
    }
}

package io.claudeflow.swarm.operator.shared.spec;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.NodeAffinityBuilder;
import org.jspecify.annotations.Nullable;

/** Combines the affinity of a pod with that of the user's settings. */
final class Affinities {
    private Affinities() {}

    /** The terms of both. Required terms for nodes are alternatives and cannot be added up, so the pod's own win. */
    static Affinity both(@Nullable Affinity own, Affinity further) {
        var both = new AffinityBuilder(own);
        var nodes = further.getNodeAffinity();
        if (nodes != null) {
            var combined = new NodeAffinityBuilder(both.buildNodeAffinity())
                    .addAllToPreferredDuringSchedulingIgnoredDuringExecution(
                            nodes.getPreferredDuringSchedulingIgnoredDuringExecution());
            if (!combined.hasRequiredDuringSchedulingIgnoredDuringExecution()) {
                combined.withRequiredDuringSchedulingIgnoredDuringExecution(
                        nodes.getRequiredDuringSchedulingIgnoredDuringExecution());
            }
            both.withNodeAffinity(combined.build());
        }
        var near = further.getPodAffinity();
        if (near != null) {
            both.editOrNewPodAffinity()
                    .addAllToRequiredDuringSchedulingIgnoredDuringExecution(
                            near.getRequiredDuringSchedulingIgnoredDuringExecution())
                    .addAllToPreferredDuringSchedulingIgnoredDuringExecution(
                            near.getPreferredDuringSchedulingIgnoredDuringExecution())
                    .endPodAffinity();
        }
        var apart = further.getPodAntiAffinity();
        if (apart != null) {
            both.editOrNewPodAntiAffinity()
                    .addAllToRequiredDuringSchedulingIgnoredDuringExecution(
                            apart.getRequiredDuringSchedulingIgnoredDuringExecution())
                    .addAllToPreferredDuringSchedulingIgnoredDuringExecution(
                            apart.getPreferredDuringSchedulingIgnoredDuringExecution())
                    .endPodAntiAffinity();
        }
        return both.build();
    }
}

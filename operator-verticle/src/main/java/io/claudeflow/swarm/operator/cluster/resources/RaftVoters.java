package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.spec.ClusterDefaults;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Voters of the Raft group as the mesh operator reported them, and the number of pods that follows: new pods start at once and ask to join,
 * pods are removed only when they no longer vote. While there is no leader the voters are unknown, and no pod is removed.
 */
public final class RaftVoters {
    private RaftVoters() {}

    /** Sorted ordinals of the voters; empty: unknown. */
    public static Optional<List<Integer>> ordinals(SwarmCluster cluster) {
        var mesh = cluster.getStatus() == null ? null : cluster.getStatus().mesh();
        if (mesh == null || mesh.leader() == null || mesh.voters().isEmpty()) {
            return Optional.empty();
        }
        var ordinals = new TreeSet<Integer>();
        for (var voter : mesh.voters()) {
            try {
                ordinals.add(Integer.valueOf(voter.substring(voter.lastIndexOf('-') + 1)));
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }
        return Optional.of(List.copyOf(ordinals));
    }

    /** Replicas of the StatefulSet. */
    public static int pods(SwarmCluster cluster, ObservedResources observed, RaftBootstrap group) {
        int wanted = ClusterDefaults.hivemindReplicas(cluster);
        if (group.state() == RaftBootstrap.State.FOUNDING) {
            return Math.max(wanted, group.founders().size());
        }
        int needed = ordinals(cluster).map(voters -> voters.getLast() + 1).orElse(present(observed));
        return Math.max(wanted, needed);
    }

    private static int present(ObservedResources observed) {
        var statefulSet = observed.hivemind();
        var replicas = statefulSet == null || statefulSet.getSpec() == null
                ? null
                : statefulSet.getSpec().getReplicas();
        return replicas == null ? 0 : replicas;
    }

    /** Whether no pod with that ordinal or a higher one is left. */
    public static boolean goneFrom(int ordinal, ObservedResources observed) {
        var statefulSet = observed.hivemind();
        var status = statefulSet == null ? null : statefulSet.getStatus();
        var replicas = status == null ? null : status.getReplicas();
        return present(observed) <= ordinal && replicas != null && replicas <= ordinal;
    }

    /** Condition MembershipReady; empty while the group is being founded. */
    public static Optional<ConditionState> fact(SwarmCluster cluster, RaftBootstrap group) {
        if (group.state() == RaftBootstrap.State.FOUNDING) {
            return Optional.empty();
        }
        int wanted = ClusterDefaults.hivemindReplicas(cluster);
        return Optional.of(ordinals(cluster).map(voters -> {
            var who = voters.stream().map(String::valueOf).collect(Collectors.joining(", "));
            return voters.equals(IntStream.range(0, wanted).boxed().toList())
                    ? ConditionState.yes(ConditionCatalog.MEMBERSHIP_READY, ConditionCatalog.SETTLED,
                            "The voters are the replicas " + who + ".")
                    : ConditionState.no(ConditionCatalog.MEMBERSHIP_READY, ConditionCatalog.CHANGING,
                            "The voters are the replicas " + who + "; " + wanted + " are wanted.");
        })
                .or(() -> unreachable(cluster).map(why -> ConditionState.unknown(ConditionCatalog.MEMBERSHIP_READY,
                        ConditionCatalog.HIVEMIND_UNREACHABLE, why)))
                .orElseGet(() -> ConditionState.unknown(ConditionCatalog.MEMBERSHIP_READY, ConditionCatalog.NO_LEADER,
                        "No leader says who the voters are.")));
    }

    /** The mesh operator's message while it reaches no replica. */
    public static Optional<String> unreachable(SwarmCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .flatMap(status -> Conditions.find(status.conditions(), ConditionCatalog.HIVEMIND_READY))
                .filter(condition -> condition.getReason().equals(ConditionCatalog.HIVEMIND_UNREACHABLE))
                .map(Condition::getMessage);
    }
}

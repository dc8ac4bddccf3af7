package io.claudeflow.swarm.operator.shared.reference;

import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which SwarmCluster a resource belongs to: the one it names, or the only one there is. All mesh operators and the cluster operator use
 * this function, so that they agree without communicating.
 */
public sealed interface ClusterResolution {
    /** The resource belongs to that cluster. */
    record Taken(ClusterIdentity cluster) implements ClusterResolution {}

    /** No cluster matches; the sentence says why. */
    record NoCluster(String sentence) implements ClusterResolution {}

    /** Several clusters could take it. */
    record Ambiguous(List<String> names) implements ClusterResolution {
        public Ambiguous {
            names = List.copyOf(names);
        }
    }

    /** It was bound to a cluster that no longer exists. */
    record Gone(String clusterUid) implements ClusterResolution {}

    /**
     * Finds the cluster.
     *
     * @param clusterRef {@code spec.clusterRef}, or null
     * @param boundUid {@code status.clusterUid}: final once written
     * @param clusters the SwarmClusters of the resource's namespace
     */
    static ClusterResolution of(@Nullable String clusterRef, @Nullable String boundUid,
            Collection<ClusterIdentity> clusters) {
        if (boundUid != null) {
            return clusters.stream()
                    .filter(cluster -> cluster.uid().equals(boundUid))
                    .findFirst()
                    .<ClusterResolution>map(Taken::new)
                    .orElseGet(() -> new Gone(boundUid));
        }
        var open = clusters.stream().filter(cluster -> !cluster.ending()).toList();
        if (clusterRef != null) {
            return open.stream()
                    .filter(cluster -> cluster.name().equals(clusterRef))
                    .findFirst()
                    .<ClusterResolution>map(Taken::new)
                    .orElseGet(() -> new NoCluster("There is no SwarmCluster '" + clusterRef
                            + "' in this namespace; apply it, or name another one in spec.clusterRef."));
        }
        var preferred = open.stream().filter(cluster -> !cluster.fallback()).toList();
        if (preferred.size() == 1) {
            return new Taken(preferred.getFirst());
        }
        return switch (open.size()) {
            case 0 -> new NoCluster("There is no SwarmCluster in this namespace; apply one.");
            case 1 -> new Taken(open.getFirst());
            default -> new Ambiguous(open.stream().map(ClusterIdentity::name).sorted().toList());
        };
    }

    /** Whether a change of that cluster can change the result of {@link #of}. */
    static boolean dependsOn(@Nullable String clusterRef, @Nullable String boundUid, ClusterIdentity cluster) {
        return clusterRef == null || clusterRef.equals(cluster.name()) || cluster.uid().equals(boundUid);
    }

    /** Condition ClusterResolved while no cluster has taken the resource. */
    static ConditionState unresolved(ClusterResolution resolution) {
        return switch (resolution) {
            case NoCluster none ->
                ConditionState.no(ConditionCatalog.CLUSTER_RESOLVED, ConditionCatalog.NO_CLUSTER, none.sentence());
            case Ambiguous several -> ConditionState.no(ConditionCatalog.CLUSTER_RESOLVED, ConditionCatalog.AMBIGUOUS,
                    several.names().size() + " SwarmClusters could take it: " + String.join(", ", several.names())
                            + "; name one in spec.clusterRef.");
            case Gone _ -> ConditionState.no(ConditionCatalog.CLUSTER_RESOLVED, ConditionCatalog.CLUSTER_DELETED,
                    "Its SwarmCluster was deleted; another one may take it.");
            case Taken taken -> resolved(taken.cluster().name());
        };
    }

    /** Condition ClusterResolved of a resource that a cluster has taken. */
    static ConditionState resolved(String cluster) {
        return ConditionState.yes(ConditionCatalog.CLUSTER_RESOLVED, ConditionCatalog.RESOLVED,
                "SwarmCluster '" + cluster + "' has taken it.");
    }
}

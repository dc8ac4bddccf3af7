package io.claudeflow.swarm.localswarm.board;

import io.claudeflow.swarm.client.kube.KubeObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides whether a SwarmCluster is ready in this run. The status of a previous run may still say True, so a cluster that existed at the
 * start must have elected a leader since.
 *
 * @param termsAtStart Raft term of each cluster, by its UID, before any pod of this run had started
 */
public record Readiness(Map<String, Long> termsAtStart) {
    public Readiness {
        termsAtStart = Map.copyOf(termsAtStart);
    }

    /** Whether hive-mind and agents are ready, for the present generation of the spec. A full swarm has started too. */
    public boolean ready(KubeObject cluster) {
        return !stale(cluster) && (cluster.holds("Ready") || full(cluster)) && cluster.holds("HiveMindReady")
                && cluster.holds("AgentsReady");
    }

    /** Why a cluster is not {@link #ready}. */
    List<String> lacking(KubeObject cluster) {
        if (stale(cluster)) {
            return List.of("the hive-mind has reported no leader since this start");
        }
        return Stream.of("Ready", "HiveMindReady", "AgentsReady")
                .filter(type -> !cluster.holds(type))
                .map(type -> cluster.condition(type)
                        .filter(condition -> !condition.status().equals("True"))
                        .map(condition -> type + " is " + condition.status()
                                + (condition.message().isEmpty() ? "" : " (" + condition.message() + ")"))
                        .orElse("the operator has not reported " + type + " for the present spec"))
                .toList();
    }

    /** Whether everything runs, but new tasks are refused. */
    static boolean full(KubeObject cluster) {
        return cluster.condition("Ready").filter(ready -> ready.reason().equals("Full")).isPresent();
    }

    /** Whether the status is from a previous run: there was no election since. A ledger that was lost begins with a lower term. */
    boolean stale(KubeObject cluster) {
        var before = termsAtStart.get(cluster.uid());
        return before != null && (term(cluster) == before || term(cluster) == 0);
    }

    /** Raft term of a cluster's hive-mind; 0 before the first election. */
    public static long term(KubeObject cluster) {
        return cluster.number("status.mesh.term", 0);
    }
}

package io.claudeflow.swarm.cli.up.live;

import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import java.util.Map;

/**
 * Decides whether a SwarmCluster is ready in this run. The status of a previous run may still say True, so a cluster that existed at the
 * start must have elected a leader since.
 *
 * @param termsAtStart Raft term of each cluster ({@code namespace/name}) when the API server began to serve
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

    /** Whether everything runs, but new tasks are refused. */
    static boolean full(KubeObject cluster) {
        return cluster.condition("Ready").filter(ready -> ready.reason().equals("Full")).isPresent();
    }

    /** Whether the status is from a previous run: there was no election since. */
    boolean stale(KubeObject cluster) {
        var before = termsAtStart.get(cluster.namespace() + "/" + cluster.name());
        return before != null && term(cluster) <= before;
    }

    /** Raft term of a cluster's hive-mind; 0 before the first election. */
    public static long term(KubeObject cluster) {
        return cluster.number("status.mesh.term", 0);
    }
}

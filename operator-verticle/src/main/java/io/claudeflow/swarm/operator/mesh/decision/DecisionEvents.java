package io.claudeflow.swarm.operator.mesh.decision;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.hivemind.DecisionNews;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Records Kubernetes Events about decisions on their SwarmCluster. The hive-mind publishes its latest decisions repeatedly; each gets one
 * Event, even if several operators see it. With very many decisions some get none; the hive-mind's API has them all.
 */
public final class DecisionEvents {
    private static final Set<String> WARNINGS = Set.of("DeadlineNear", "QuorumUnreachable", "Undecided", "Tied",
            "Vetoed");

    private final EventRecorder eventRecorder;
    private Set<String> told = Set.of();

    public DecisionEvents(EventRecorder eventRecorder) {
        this.eventRecorder = eventRecorder;
    }

    /** Takes the latest decisions that the hive-mind has published. */
    public synchronized void tell(SwarmCluster cluster, List<DecisionNews> decisions) {
        var now = new HashSet<String>();
        for (var news : decisions) {
            var key = news.decisionId() + "." + news.round() + "." + news.kind().toLowerCase(Locale.ROOT);
            now.add(key);
            if (!told.contains(key)) {
                eventRecorder.once(cluster, WARNINGS.contains(news.kind()), news.kind(), news.message(), news.at(),
                        key);
            }
        }
        told = now;
    }
}

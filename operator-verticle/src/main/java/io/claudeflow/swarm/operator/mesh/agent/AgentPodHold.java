package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Holds back the replacement of outdated agent Pods while the hive-mind's own Pods are being replaced. Until then the leader may be of an
 * older release, which closes an open decision as soon as the Pods of its voters are gone. Any thread that may block.
 */
final class AgentPodHold {
    /** How long the list of the hive-mind's Pods is cached, for all agents. */
    static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final String REVISION = "controller-revision-hash";

    private final SwarmId swarm;
    private final LongSupplier nanoTime;
    private volatile Look last;

    private record Look(long nanos, List<Pod> pods) {}

    AgentPodHold(SwarmId swarm, LongSupplier nanoTime) {
        this.swarm = swarm;
        this.nanoTime = nanoTime;
        last = new Look(nanoTime.getAsLong() - INTERVAL.toNanos(), List.of());
    }

    /** Whether the hive-mind's Pods are of several revisions, or one of them is ending. */
    boolean applies(KubernetesClient client) {
        var look = last;
        long now = nanoTime.getAsLong();
        if (now - look.nanos() >= INTERVAL.toNanos()) {
            look = new Look(now, client.pods()
                    .inNamespace(swarm.namespace())
                    .withLabel(Labels.CLUSTER, swarm.cluster())
                    .withLabel(Labels.COMPONENT, Labels.HIVEMIND)
                    .list()
                    .getItems());
            last = look;
        }
        return look.pods().stream().anyMatch(Pod::isMarkedForDeletion)
                || look.pods().stream().map(pod -> pod.getMetadata().getLabels().get(REVISION)).distinct().count() > 1;
    }
}

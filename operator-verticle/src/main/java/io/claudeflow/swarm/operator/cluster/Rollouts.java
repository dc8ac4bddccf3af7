package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.operator.cluster.rollout.OutdatedPods;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Replaces the outdated pods of a swarm's StatefulSets, as {@link OutdatedPods} chooses them. Any thread. */
final class Rollouts {
    /** How long a pod that is not ready is waited for before it is replaced out of turn. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final EventRecorder events;
    private final Clock clock;
    private final Instant started;

    Rollouts(EventRecorder events, Clock clock) {
        this.events = events;
        this.clock = clock;
        this.started = clock.instant();
    }

    /**
     * Changes the update strategy of an existing StatefulSet to OnDelete. A server-side apply cannot do that: it keeps the defaults of the
     * rolling update, which nobody owns, and the API server refuses them beside OnDelete.
     */
    static StatefulSet takeOver(StatefulSet set, KubernetesClient client) {
        return client.resource(set).patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}}}""");
    }

    /** Deletes the pods whose turn it is. The cache may show a pod as ready that is already gone, so the pods are read again first. */
    void advance(SwarmCluster cluster, StatefulSet set, List<Pod> cached, KubernetesClient client) {
        // After a restart of the whole cluster, the times in a pod's status may be those from before it.
        var waited = clock.instant().minus(READY_TIMEOUT);
        var stuckBefore = waited.isBefore(started) ? Instant.MIN : waited;
        if (OutdatedPods.next(set, cached, stuckBefore).isEmpty()) {
            return;
        }
        var pods = client.pods()
                .inNamespace(set.getMetadata().getNamespace())
                .withLabels(set.getSpec().getSelector().getMatchLabels())
                .list()
                .getItems();
        OutdatedPods.next(set, pods, stuckBefore).forEach(pod -> delete(cluster, pod, client));
    }

    private void delete(SwarmCluster cluster, Pod pod, KubernetesClient client) {
        try {
            client.resource(pod).lockResourceVersion(pod.getMetadata().getResourceVersion()).delete();
            events.normal(cluster, "PodReplaced",
                    "Pod " + pod.getMetadata().getName() + " is replaced, because its template has changed.");
        } catch (KubernetesClientException e) {
            // A conflict means that the pod has changed, which causes another reconciliation.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}

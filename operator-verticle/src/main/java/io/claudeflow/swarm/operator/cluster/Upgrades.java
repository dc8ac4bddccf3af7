package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RetriesSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.cluster.status.ApplyFailure;
import io.claudeflow.swarm.operator.cluster.upgrade.TrialPods;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests to the API server that an upgrade of a swarm needs. Any thread that may block. */
final class Upgrades {
    private Upgrades() {}

    /** Creates the missing trial pods and deletes the obsolete ones. Returns the refusals of the API server. */
    static List<ApplyFailure> syncTrialPods(List<Pod> wanted, List<Pod> pods, KubernetesClient client) {
        TrialPods.obsolete(wanted, pods).forEach(pod -> client.resource(pod).delete());
        var failures = new ArrayList<ApplyFailure>();
        for (var trial : wanted) {
            var name = trial.getMetadata().getName();
            try {
                if (pods.stream().noneMatch(pod -> pod.getMetadata().getName().equals(name))) {
                    client.resource(trial).create();
                }
            } catch (KubernetesClientException e) {
                // A conflict means that the pod exists, and the cache does not have it yet.
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    ApplyFailure.of(ApplyResult.of(e), "Pod", name).ifPresent(failures::add);
                }
            }
        }
        return failures;
    }

    /** Finds a running SwarmTask of the swarm with {@code onLost: never}. An agent kills such a step when the hive-mind is silent for a few seconds. */
    static Optional<String> fragileTask(SwarmCluster cluster, KubernetesClient client) {
        var tasks = client.resources(SwarmTask.class).inNamespace(cluster.getMetadata().getNamespace());
        var options = new ListOptionsBuilder().withLimit(KubernetesClients.PAGE).build();
        while (true) {
            var page = tasks.list(options);
            var found = page.getItems().stream().filter(task -> isFragile(task, cluster)).findFirst();
            options.setContinue(page.getMetadata().getContinue());
            if (found.isPresent() || options.getContinue() == null || options.getContinue().isEmpty()) {
                return found.map(task -> task.getMetadata().getName());
            }
        }
    }

    private static boolean isFragile(SwarmTask task, SwarmCluster cluster) {
        var status = task.getStatus();
        var retries = task.getSpec().retries();
        return status != null && status.phase() == SwarmTaskStatus.Phase.RUNNING
                && cluster.getMetadata().getUid().equals(status.clusterUid()) && retries != null
                && retries.onLost() == RetriesSpec.OnLost.NEVER;
    }
}

package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Removes the stateless workloads that another release has left in a data directory. The local kubelet runs every pod with the programs of this
 * release, which may not understand the images and variables of an older Deployment. The operator creates the Deployments anew.
 */
record ReleaseChange(DataDirectory data, ApiServerKind apiServer) {
    /** Call this before the pods start, and only if the operator will run. It does nothing if this release has run the swarm last. */
    void dropStaleWorkloads(KubernetesClient client) {
        try {
            if (Files.exists(mark())
                    && Release.isCurrent(new String(Files.readAllBytes(mark()), StandardCharsets.UTF_8).strip())) {
                return;
            }
            dropDeployments(client);
            // The mark is written last, so that the next start completes an interrupted removal.
            Files.writeString(mark(), Release.VERSION + "\n");
        } catch (IOException e) {
            throw DataFolder.unwritable(data, e);
        }
    }

    /**
     * Lets this release's commands use the stored swarms at once. Their pods run this release's programs, although their status names another
     * release until the operator has upgraded them, and a swarm that only serves reading commands has no operator.
     */
    static void markClusters(KubeApi api) {
        for (var cluster : new OpenWork(api).clusters()) {
            if (!Clusters.runsThisRelease(cluster)) {
                api.annotate(TaskPaths.clusters(cluster.namespace()) + "/" + cluster.name(), Labels.RELEASE,
                        Release.VERSION);
            }
        }
    }

    /** Each kind of API server has its own objects in the directory, and therefore its own mark. */
    private Path mark() {
        return data.path().resolve("release-" + UpRequest.word(apiServer));
    }

    /** The ReplicaSets and pods are deleted too, because the kubelet would start the pods before the garbage collector removes them. */
    private static void dropDeployments(KubernetesClient client) {
        client.apps()
                .deployments()
                .inAnyNamespace()
                .withLabel(Labels.MANAGED_BY, Labels.CLUSTER_OPERATOR)
                .list()
                .getItems()
                .forEach(deployment -> {
                    var namespace = deployment.getMetadata().getNamespace();
                    var selector = deployment.getSpec().getSelector();
                    client.resource(deployment).delete();
                    client.apps().replicaSets().inNamespace(namespace).withLabelSelector(selector).delete();
                    client.pods().inNamespace(namespace).withLabelSelector(selector).withGracePeriod(0).delete();
                });
    }
}

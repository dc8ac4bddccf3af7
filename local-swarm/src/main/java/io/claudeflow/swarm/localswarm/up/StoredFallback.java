package io.claudeflow.swarm.localswarm.up;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.environment.Labels;

/** Brings the SwarmCluster that an earlier release has created for a job up to the one that {@link AutoStart} creates today. */
final class StoredFallback {
    private StoredFallback() {}

    /** Call this before the pods start, so that no agent begins a step without knowing of the neural service. Blocks. */
    static void addTextRecognition(KubeApi api) {
        new OpenWork(api).clusters().stream().filter(StoredFallback::lacksTextRecognition).forEach(cluster -> {
            installDefinitions(api);
            // The pods go first, so that the next start completes an interrupted change. The mesh operator creates them anew.
            api.pods(cluster.namespace(),
                    Labels.CLUSTER + "=" + cluster.name() + "," + Labels.COMPONENT + "=" + Labels.AGENT)
                    .forEach(pod -> api.send("DELETE",
                            "api/v1/namespaces/" + pod.namespace() + "/pods/" + pod.name(), "application/json",
                            JsonNodeFactory.instance.objectNode().put("gracePeriodSeconds", 0)));
            var patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/spec/neural").put("textRecognition", true);
            api.patch(TaskPaths.clusters(cluster.namespace()) + "/" + cluster.name(), patch);
        });
    }

    /** A user who has set the field to false keeps that choice. */
    private static boolean lacksTextRecognition(KubeObject cluster) {
        var neural = cluster.json().at("/spec/neural");
        return Clusters.isFallback(cluster) && !neural.path("enabled").asBoolean(true)
                && !neural.has("textRecognition");
    }

    /** The stored definition of SwarmClusters does not have the field yet. */
    private static void installDefinitions(KubeApi api) {
        try {
            new Installation(api, new OperatorManifests()).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SwarmException(ErrorCode.UNAVAILABLE, "the start of the swarm was interrupted", e);
        }
    }
}

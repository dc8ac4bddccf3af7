package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.claudeflow.swarm.api.v1alpha1.SwarmApi;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.fabric8.kubernetes.api.model.autoscaling.v1.ScaleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the scale subresource without reading it first: a GET returns 500 while {@code spec.replicas} is unset. */
public final class Scale {
    private static final Logger LOG = LoggerFactory.getLogger(Scale.class);

    private Scale() {}

    /** False if the object has another version by now, or is gone. */
    public static boolean write(KubernetesClient client, SwarmCluster cluster, int replicas, String fieldManager) {
        var meta = cluster.getMetadata();
        var scale = new ScaleBuilder().withNewMetadata()
                .withName(meta.getName())
                .withNamespace(meta.getNamespace())
                .withResourceVersion(meta.getResourceVersion())
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .endSpec()
                .build();
        var path = "/apis/" + SwarmApi.GROUP + "/" + SwarmApi.VERSION + "/namespaces/" + meta.getNamespace()
                + "/swarmclusters/" + meta.getName() + "/scale?fieldManager=" + fieldManager;
        try {
            client.raw(path, "PUT", scale);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            LOG.atDebug()
                    .addKeyValue("cluster", meta.getName())
                    .log("replicas not written: the object has another version by now");
            return false;
        }
    }
}

package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.shared.adapter.kube.ServerSideApply;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Reads and writes a swarm's Secrets whose entries are text files. */
final class SecretFiles {
    static final String CERTIFICATE = "tls.crt";
    static final String KEY = "tls.key";

    private SecretFiles() {}

    /** Writes a Secret of type Opaque. */
    static Secret write(SwarmCluster cluster, String name, Map<String, String> files, KubernetesClient client) {
        return write(cluster, name, "Opaque", files, client);
    }

    /** Writes a Secret of type {@code kubernetes.io/tls}: {@value #CERTIFICATE} and {@value #KEY} have to be there, but may be empty. */
    static Secret writeCertificate(SwarmCluster cluster, String name, Map<String, String> files,
            KubernetesClient client) {
        return write(cluster, name, "kubernetes.io/tls", files, client);
    }

    private static Secret write(SwarmCluster cluster, String name, String type, Map<String, String> files,
            KubernetesClient client) {
        var secret = new SecretBuilder().withMetadata(ClusterObjects.meta(cluster, name, Labels.SWARM)).withType(type);
        files.forEach((key, text) -> secret.addToData(key,
                Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        return client.resource(secret.build()).patch(ServerSideApply.as(Labels.CLUSTER_OPERATOR));
    }

    static Map<String, String> read(Secret secret) {
        var files = new HashMap<String, String>();
        secret.getData()
                .forEach((key, value) -> files.put(key,
                        new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        return files;
    }
}

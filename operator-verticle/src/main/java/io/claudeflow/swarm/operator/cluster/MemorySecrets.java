package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.MemoryObjects;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** The Secrets that memory backends start with. */
public final class MemorySecrets {
    private MemorySecrets() {}

    /**
     * Updates the memory Secrets of all swarms to this release, as their operator does when it reconciles them. Call it before starting
     * pods of an older release without an operator: Redis reads its users only at the start, and with the users of an older release it may
     * drop entries of its file.
     */
    public static void renew(KubernetesClient client) {
        client.secrets()
                .inAnyNamespace()
                .withLabel(Labels.COMPONENT, Labels.MEMORY)
                .withLabel(Labels.MANAGED_BY, Labels.CLUSTER_OPERATOR)
                .list()
                .getItems()
                .stream()
                .filter(secret -> secret.getData().containsKey(MemoryObjects.USERS))
                .forEach(secret -> renew(secret, client));
    }

    /** The client repeats a request whose answer is late, and the repetition conflicts with the first one; the Secret is then read again. */
    static void renew(Secret secret, KubernetesClient client) {
        var kind = RandomSecret.memory(secret.getMetadata().getName());
        try {
            kind.renewed(secret, client);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            kind.renewed(client.resource(secret).require(), client);
        }
    }
}

package io.claudeflow.swarm.local.kubelet;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a pod's status when it has changed, and only if the pod still has that UID. Blocking; confined to the pod's worker. */
final class PodStatusWriter {
    private static final Logger LOG = LoggerFactory.getLogger(PodStatusWriter.class);

    private final KubernetesClient client;
    private final PodName name;
    private PodStatus last;

    PodStatusWriter(KubernetesClient client, PodName name, PodStatus last) {
        this.client = client;
        this.name = name;
        this.last = last;
    }

    /** The last written status; initially the one from the API. */
    PodStatus last() {
        return last;
    }

    /** False when the API server was not reachable, so that the status has to be written again. */
    boolean write(PodStatus status) {
        if (status.equals(last)) {
            return true;
        }
        var body = client.getKubernetesSerialization().asJson(status);
        var patch = "{\"metadata\":{\"uid\":\"" + name.uid() + "\"},\"status\":" + body + "}";
        try {
            // Given only a name, the client would read the pod first.
            client.resource(new PodBuilder().withNewMetadata()
                    .withNamespace(name.namespace())
                    .withName(name.name())
                    .endMetadata()
                    .build())
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            last = status;
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404 || e.getCode() == 409) {
                // The pod is gone or was replaced; the watch will report it.
                return true;
            }
            LOG.atDebug().addKeyValue("pod", name).setCause(e).log("status not written, trying again");
            return false;
        }
    }
}

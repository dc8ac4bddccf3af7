package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Services and settings that all pods of a node share.
 *
 * @param pods       the parent of the pods' folders
 * @param images     how to start each image, by repository
 * @param hostIp     the node's address
 * @param apiHost    the API server's host, for pods
 * @param apiPort    its port
 * @param resources  the node's allocatable resources
 */
record NodeContext(KubernetesClient client, EventRecorder events, Path pods, Map<String, Image> images,
        ContainerRuntime runtime, PodLogs logs, PodAddresses addresses, HostsFileWriter hosts, ApiSources sources,
        Tokens tokens,
        String hostIp, String apiHost, int apiPort, Map<String, Quantity> resources) {
    /** The variables that the kubelet adds to every container. */
    Map<String, String> given(String hostname) {
        var given = new HashMap<String, String>();
        given.put("KUBERNETES_SERVICE_HOST", apiHost);
        given.put("KUBERNETES_SERVICE_PORT", Integer.toString(apiPort));
        given.put("KUBERNETES_SERVICE_PORT_HTTPS", Integer.toString(apiPort));
        given.put("HOSTNAME", hostname);
        return given;
    }
}

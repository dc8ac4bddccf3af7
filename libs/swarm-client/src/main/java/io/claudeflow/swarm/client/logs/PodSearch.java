package io.claudeflow.swarm.client.logs;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.resource.ResourceWords;
import io.claudeflow.swarm.client.resource.Selection;
import io.claudeflow.swarm.client.service.Endpoints;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import java.util.stream.Collectors;

/** Finds pods by name, by their owner or by labels. */
public record PodSearch(KubeApi api, String namespace) {
    /** Names of the pods with these labels, sorted. */
    public List<String> labelled(String selector) {
        var pods = api.pods(namespace, selector);
        if (pods.isEmpty()) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "no pod in namespace " + namespace + " has the labels " + selector
                            + "; 'swarm get pods' lists them");
        }
        return pods.stream().map(KubeObject::name).sorted().toList();
    }

    /** Pods of an object: the pod itself, those of a SwarmAgent or SwarmCluster, or those that a workload selects. */
    public List<String> of(ResourceWords.Named named) {
        var name = String.valueOf(named.name());
        var target = Selection.of(api, List.of(named.type(), name), namespace, null).targets().getFirst();
        return switch (target.type().kind()) {
            case "Pod", "SwarmAgent" -> List.of(name);
            case "SwarmCluster" -> {
                api.get(target.type().path(namespace, name));
                yield labelled(Endpoints.CLUSTER_LABEL + "=" + name);
            }
            default -> labelled(selector(api.get(target.type().path(namespace, name)).path("spec").path("selector"),
                    target.type().kind()));
        };
    }

    private static String selector(JsonNode selector, String kind) {
        var labels = selector.has("matchLabels") ? selector.path("matchLabels") : selector;
        Usage.require(labels.isObject() && !labels.isEmpty(),
                kind + " has no pods; name a pod, a Deployment, a StatefulSet, a "
                        + "Service, a SwarmAgent, a SwarmCluster or a SwarmTask");
        return labels.properties()
                .stream()
                .map(label -> label.getKey() + "=" + label.getValue().asText())
                .collect(Collectors.joining(","));
    }
}

package io.claudeflow.swarm.localswarm.up;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.operator.cluster.adapter.monitoring.BundledMonitoring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Copies the pods and the alert rules from the API server into the files that a local Prometheus reads. Blocks. */
final class PrometheusFiles {
    static final String TARGETS = "targets.json";
    static final String RULES = "api/v1/namespaces/" + BundledMonitoring.NAMESPACE + "/configmaps/"
            + BundledMonitoring.RULES;

    private static final String PODS = "api/v1/pods"
            + KubeApi.query(Map.of("labelSelector", "app.kubernetes.io/part-of=swarm"));
    private static final String META = "__meta_kubernetes_";

    private final KubeApi api;
    private final Path folder;
    private @Nullable JsonNode targets;
    private @Nullable Map<String, String> rules;

    PrometheusFiles(KubeApi api, Path folder) {
        this.api = api;
        this.folder = folder;
    }

    /** Writes a target for each port of each pod, with the labels that Prometheus' own discovery would give it. */
    void updateTargets() throws IOException {
        var now = JsonNodeFactory.instance.arrayNode();
        for (var pod : api.list(PODS)) {
            var address = pod.text("status.podIP");
            for (var ports : address.isEmpty()
                    ? List.<JsonNode>of()
                    : pod.json().at("/spec/containers").findValues("ports")) {
                for (var port : ports) {
                    var target = now.addObject();
                    target.putArray("targets").add(ServerAddress.at(address, port.path("containerPort").asInt()));
                    target.set("labels", labels(pod).put(META + "pod_container_port_name", port.path("name").asText()));
                }
            }
        }
        if (!now.equals(targets)) {
            var written = Files.write(folder.resolve(TARGETS + ".new"), Json.bytes(now));
            Files.move(written, folder.resolve(TARGETS), StandardCopyOption.ATOMIC_MOVE);
            targets = now;
        }
    }

    private static ObjectNode labels(KubeObject pod) {
        var labels = JsonNodeFactory.instance.objectNode()
                .put(META + "namespace", pod.namespace())
                .put(META + "pod_name", pod.name())
                .put(META + "pod_phase", pod.text("status.phase"));
        pod.map("metadata.labels")
                .forEach((name, value) -> labels.put(META + "pod_label_" + name.replaceAll("\\W", "_"), value));
        return labels;
    }

    /** Returns whether the rules have changed. */
    boolean updateRules() throws IOException {
        var now = new KubeObject(api.get(RULES)).map("data");
        if (now.equals(rules)) {
            return false;
        }
        var files = folder.resolve("rules");
        try (var present = Files.list(files)) {
            for (var file : present.toList()) {
                Files.delete(file);
            }
        }
        for (var rule : now.entrySet()) {
            Files.writeString(files.resolve(rule.getKey()), rule.getValue());
        }
        rules = now;
        return true;
    }
}

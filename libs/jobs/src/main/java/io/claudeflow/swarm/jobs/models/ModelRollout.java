package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.spec.ClusterNames;
import io.claudeflow.swarm.spec.LanguageModels;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Waits until a swarm's pods have its new model, so that the check and the next task use that one. */
public record ModelRollout(KubeApi api, String namespace, String name) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);
    /** The condition may still describe the pods before the change. */
    private static final Duration FAILURE_DELAY = Duration.ofSeconds(15);
    private static final String GATEWAY = "model-gateway";

    /** A kubelet takes a minute or more to give a running pod a changed Secret. */
    public void restartGateway() {
        pods(GATEWAY).forEach(pod -> api.send("DELETE", "api/v1/namespaces/" + namespace + "/pods/" + pod.name(), null,
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "DeleteOptions")));
    }

    /** Returns the SwarmCluster once LlmReady is true, or says why it will not be. Throws Indeterminate after the timeout. */
    public KubeObject await(Duration timeout, Listener listener) throws InterruptedException {
        return await(timeout, listener, true);
    }

    /** Returns the SwarmCluster once the gateway serves its models. It waits neither for agents nor for the default model. */
    KubeObject awaitGateway(Duration timeout, Listener listener) throws InterruptedException {
        return await(timeout, listener, false);
    }

    private KubeObject await(Duration timeout, Listener listener, boolean withDefault) throws InterruptedException {
        var deadline = Instant.now().plus(timeout);
        var lastWait = Instant.now();
        var nextReport = Instant.MIN;
        var said = "";
        while (true) {
            // The delay has to be over before the cluster is read, because these reads can take longer than the delay.
            var now = Instant.now();
            var cluster = new Clusters(api, namespace).choose(name);
            var waiting = obstacle(cluster, withDefault);
            if (waiting.isEmpty()
                    && (!withDefault || cluster.holds("LlmReady") || now.isAfter(lastWait.plus(FAILURE_DELAY)))) {
                return cluster;
            }
            if (now.isAfter(deadline)) {
                throw new SwarmException(ErrorCode.INDETERMINATE,
                        "the model is set, but not ready yet; see: swarm llm check");
            }
            if (waiting.isPresent()) {
                lastWait = now;
                if (!waiting.get().equals(said) && now.isAfter(nextReport)) {
                    said = waiting.get();
                    listener.say(said);
                    nextReport = now.plus(REPORT_INTERVAL);
                }
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private Optional<String> obstacle(KubeObject cluster, boolean withDefault) {
        var models = new LanguageModels(Json.MAPPER.convertValue(cluster.json().path("spec"), SwarmClusterSpec.class));
        models.problemOfList().ifPresent(problem -> {
            throw new SwarmException(ErrorCode.INVALID, problem);
        });
        if (models.problem().isPresent()) {
            throw new SwarmException(ErrorCode.INVALID, "llm: " + models.problem().get());
        }
        var config = models.gateway(new ClusterNames(namespace, name));
        var gateways = pods(GATEWAY);
        if (gateways.isEmpty() || !gateways.stream().allMatch(pod -> runsWith(pod, LlmVariables.GATEWAY, config))) {
            return Optional.of("Waiting for the model gateway…");
        }
        if (!withDefault && models.local().isEmpty()) {
            return Optional.empty();
        }
        var pods = pods("agent").stream().collect(Collectors.toMap(KubeObject::name, pod -> pod));
        boolean agentsDone = api.list(TaskPaths.collection(namespace, "swarmagents"))
                .stream()
                .filter(agent -> agent.text("status.clusterUid").equals(cluster.uid()))
                .allMatch(agent -> models
                        .modelOf(Json.MAPPER.convertValue(agent.json().path("spec"), SwarmAgentSpec.class))
                        .stream()
                        .allMatch(model -> pods.containsKey(agent.text("status.podName"))
                                && runsWith(pods.get(agent.text("status.podName")), LlmVariables.AGENT, model)));
        if (withDefault && !agentsDone) {
            return Optional.of("Waiting for the agents, which finish their steps and restart…");
        }
        return cluster.condition("LlmReady")
                .filter(ready -> ready.reason().matches("Waiting.*|.*Loading"))
                .map(ready -> ready.reason().equals("WaitingForModelGateway") && !cluster.holds("Degraded")
                        ? "Waiting for the model gateway to start…"
                        : "Waiting: " + ready.message());
    }

    /** Whether the pod is ready, and that variable has the setting as JSON. */
    private static boolean runsWith(KubeObject pod, String variable, Record setting) {
        var type = setting.getClass();
        var wanted = Json.read(Json.write(setting), type);
        return pod.holds("Ready") && pod.ownContainer("spec.containers")
                .json()
                .path("env")
                .valueStream()
                .anyMatch(own -> own.path("name").asText().equals(variable)
                        && Json.read(own.path("value").asText(), type).equals(wanted));
    }

    private List<KubeObject> pods(String component) {
        return api.pods(namespace, "swarm.claudeflow.io/cluster=" + name + ",component=" + component)
                .stream()
                .filter(pod -> pod.text("metadata.deletionTimestamp").isEmpty())
                .toList();
    }
}

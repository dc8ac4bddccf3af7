package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.spec.ClusterNames;
import org.jspecify.annotations.Nullable;

/** The outcome of one call of a model with a tool. The tool needs approval, so the conversation stops before it would run. */
public record ModelCheck(boolean passed, String message) {
    /** The task of a check that has passed is cancelled, and lists leave it out. */
    public static final String TASK_NAME = "llm-check";

    /** Asks the gateway what is wrong with a named model, which costs nothing. Empty: nothing was found. */
    static String problem(KubeApi api, KubeObject cluster, String name) throws InterruptedException {
        var address = new ClusterNames(cluster.namespace(), cluster.name()).modelGatewayApi();
        try (var gateway = Services.unlisted(api, cluster, "model gateway", address)) {
            return gateway.get(GatewayProtocol.NAMED_MODEL_CHECK + "?name=" + PercentEncoding.of(name))
                    .path("problem")
                    .asText();
        }
    }

    /**
     * @param agentType null: any
     * @param model one of the swarm's {@code languageModels}; null: the agent's own
     */
    public static ModelCheck run(HivemindClient hivemind, @Nullable String agentType, @Nullable String model)
            throws InterruptedException {
        var spec = JsonNodeFactory.instance.objectNode()
                .put("name", TASK_NAME)
                .put("executor", "llm")
                .put("task", "Run the command `date` in the shell.")
                .put("agentType", agentType)
                .put("priority", "critical")
                .put("queueTimeout", "30s")
                .put("deadline", "3m")
                .removeNulls();
        if (model != null) {
            spec.putArray("languageModels").add(model);
        }
        spec.putArray("tools").add("shell");
        spec.putArray("approve").add("shell");
        spec.putObject("budget").put("turns", 1);
        spec.putObject("retries").put("limit", 0);
        var task = hivemind.post("/v1/tasks", spec);
        var path = "/v1/tasks/" + PercentEncoding.of(task.path("uid").asText());
        while (!task.has("finishedAt") && task.path("approvals").isEmpty()) {
            task = hivemind.get(path + "?wait=1s");
        }
        var _ = hivemind.post(path + "/cancel",
                JsonNodeFactory.instance.objectNode().put("reason", "the check has passed"));
        return of(task);
    }

    private static ModelCheck of(JsonNode task) {
        var usage = task.path("usage");
        var model = "The model " + usage.at("/models/0/model").asText();
        if (model.endsWith(")")) {
            return new ModelCheck(false,
                    model + " is a fallback. The first provider is down or has no quota left; check llm.endpoint.");
        }
        if (!task.path("approvals").isEmpty()) {
            return new ModelCheck(true, model + " has called the tool, with " + usage.path("inputTokens")
                    + " input and " + usage.path("outputTokens") + " output tokens.");
        }
        // The task's budget of one turn is spent by a reply with an invalid call. The swarm's budget would have allowed no call.
        boolean turnSpent = task.path("reason").asText().equals("BudgetSpent") && usage.path("calls").asLong() > 0;
        return new ModelCheck(false, task.path("phase").asText().equals("Completed") || turnSpent
                ? model + " answers, but has not called the tool. Choose an llm.model with tools, turn them on in its server, or allow more tokens in llm.options."
                : "The call has failed: " + task.path("message").asText());
    }
}

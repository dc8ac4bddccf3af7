package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Connects a provider's model, and keeps the model and its key only if they pass the gateway's free check. A person without a terminal could not remove a
 * misspelled model, or bring back a key that a wrong one has replaced. The swarm's default stays, unless the swarm has no model. Blocks.
 *
 * @param local whether the swarm is the user's own, in which a new key may replace the stored one
 */
public record ModelTrial(Caller caller, KubeApi api, KubeObject cluster, boolean local) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Returns the name by which a job selects the model. Throws Invalid with the gateway's finding. */
    public String connect(WantedModel wanted) throws InterruptedException {
        var choice = wanted.choice(caller);
        Usage.require(choice.endpoint() != null, "the model needs a provider or the address of a server");
        var endpoint = Objects.requireNonNull(choice.endpoint());
        var setting = new ModelSetting(api);
        setting.requireRight(cluster);
        var keys = new ProviderKeys(caller, api, cluster);
        var earlierKey = keys.storedFor(endpoint).orElse(null);
        if (choice.keyVariable() != null) {
            var key = caller.variable(choice.keyVariable());
            Usage.require(key != null || earlierKey != null, "this provider needs a key");
            Usage.require(local || key == null || earlierKey == null || earlierKey.equals(key.strip()),
                    "the swarm has another key for this provider, which all its users share; leave the key empty");
        }
        try {
            return check(
                    new ModelConnection(caller, null, null, List.of()).write(api, cluster, List.of(wanted), false));
        } catch (SwarmException e) {
            setting.restore(cluster,
                    JsonNodeFactory.instance.objectNode().put("endpoint", endpoint).put("model", choice.model()));
            keys.restore(endpoint, earlierKey);
            if (keys.hasReplaced()) {
                rollout().restartGateway();
            }
            throw e;
        }
    }

    /** @param names empty for the swarm's first model, which the list lacks and whose check is the condition LlmReady */
    private String check(List<String> names) throws InterruptedException {
        if (names.isEmpty()) {
            var connected = rollout().await(TIMEOUT, caller.listener());
            Usage.require(connected.holds("LlmReady"),
                    connected.condition("LlmReady")
                            .map(KubeObject.Condition::message)
                            .orElse("the model is not ready"));
            return new ModelList(connected).onlyDefault();
        }
        var problem = ModelCheck.problem(api, rollout().awaitGateway(TIMEOUT, caller.listener()), names.getFirst());
        Usage.require(problem.isEmpty(), problem);
        return names.getFirst();
    }

    private ModelRollout rollout() {
        return new ModelRollout(api, cluster.namespace(), cluster.name());
    }
}

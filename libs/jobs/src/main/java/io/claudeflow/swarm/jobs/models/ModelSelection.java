package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Selects the models of a job, and connects those that the swarm lacks. It changes no known model, except for the context in a local swarm. Blocks.
 *
 * @param local whether the swarm is the user's own, in which a new key replaces the stored one
 */
public record ModelSelection(Caller caller, KubeApi api, KubeObject cluster, boolean local) {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** @param names the value of the task's {@code languageModels}; empty: the swarm's only default model */
    public record Selected(KubeObject cluster, List<String> names) {}

    /** Returns at once if the swarm has these models with these keys. Throws Invalid or Forbidden before any model is called. */
    public Selected select(List<WantedModel> wanted) throws InterruptedException {
        var list = new ModelList(cluster);
        var known = wanted.stream().map(model -> list.find(model, caller)).toList();
        var present = cluster;
        for (int at = 0; at < wanted.size(); at++) {
            var tokens = wanted.get(at).contextTokens();
            if (tokens != null && known.get(at).filter(entry -> entry.path("context").asInt() != tokens).isPresent()) {
                present = changeContext(present, known.get(at).orElseThrow(), tokens);
            }
        }
        return new ModelSelection(caller, api, present, local).connect(wanted);
    }

    /** Returns the SwarmCluster when its agents have the new context. */
    private KubeObject changeContext(KubeObject present, ObjectNode entry, int tokens) throws InterruptedException {
        var name = ModelList.name(entry);
        Usage.require(local, "the swarm has " + name + " with another context than " + tokens
                + "; leave out --context, or change it for all users with: "
                + command("use --keep-default " + Phrases.quoted(name) + " --context " + tokens));
        caller.listener()
                .say("The context of " + name + " is now " + tokens
                        + " tokens. Answers that were kept with another context are not reused.");
        var _ = new ModelSetting(api).connect(present, List.of(entry.put("context", tokens)),
                ModelSetting.Mode.REPLACE);
        return rollout().await(TIMEOUT, caller.listener());
    }

    private Selected connect(List<WantedModel> wanted) throws InterruptedException {
        var list = new ModelList(cluster);
        var known = wanted.stream().map(model -> list.find(model, caller)).toList();
        var names = known.stream().map(entry -> entry.map(ModelList::name).orElse("")).toList();
        boolean implied = list.isImplied(names);
        var missing = IntStream.range(0, wanted.size())
                .filter(at -> !implied && !list.isListed(names.get(at)))
                .boxed()
                .toList();
        var keys = new ProviderKeys(caller, api, cluster);
        var setting = new ModelSetting(api);
        var models = new ArrayList<ObjectNode>();
        try {
            if (!missing.isEmpty()) {
                setting.requireRight(cluster);
            }
            for (int at = 0; at < wanted.size(); at++) {
                var model = wanted.get(at);
                models.add(known.get(at).orElseGet(() -> newModel(model, list, keys)));
                useKey(model, models.getLast(), keys);
            }
        } catch (SwarmException e) {
            throw e.code().equals(ErrorCode.FORBIDDEN) && !missing.isEmpty()
                    ? mayNotConnect(wanted.get(missing.getFirst()), e)
                    : e;
        } finally {
            if (keys.hasReplaced()) {
                rollout().restartGateway();
            }
        }
        if (missing.isEmpty()) {
            return new Selected(keys.hasReplaced() ? rollout().awaitGateway(TIMEOUT, caller.listener()) : cluster,
                    implied ? List.of() : names);
        }
        var connected = setting.connect(cluster, models, ModelSetting.Mode.ADD);
        var ready = ModelSetting.exists(cluster)
                ? rollout().awaitGateway(TIMEOUT, caller.listener())
                : awaitFirstModels(connected);
        for (int at : connected.isEmpty() ? List.<Integer>of() : missing) {
            var problem = ModelCheck.problem(api, ready, connected.get(at));
            Usage.require(problem.isEmpty(), "the model " + connected.get(at) + " is not ready: " + problem
                    + "; if its name or its endpoint is wrong, remove it with: "
                    + command("remove " + Phrases.quoted(connected.get(at))));
        }
        return new Selected(ready, connected);
    }

    private ModelRollout rollout() {
        return new ModelRollout(api, cluster.namespace(), cluster.name());
    }

    /** @param names the models of this job. Another command may just have connected the default model, and a fault of that model does not stop this job */
    private KubeObject awaitFirstModels(List<String> names) throws InterruptedException {
        var connected = rollout().await(TIMEOUT, caller.listener());
        Usage.require(
                connected.holds("LlmReady") || !names.isEmpty() && !names.equals(new ModelList(connected).defaults()),
                "the model is not ready"
                        + connected.condition("LlmReady").map(ready -> ": " + ready.message()).orElse("")
                        + "; correct it with: swarm llm use PROVIDER/MODEL");
        return connected;
    }

    private ObjectNode newModel(WantedModel wanted, ModelList list, ProviderKeys keys) {
        var choice = wanted.choice(caller);
        var llm = new ModelConnection(caller, null, wanted.contextTokens(), List.of())
                .fields(list.connectionTo(choice.endpoint()), choice);
        if (choice.endpoint() != null && choice.keyVariable() != null
                && (wanted.keyVariable() != null || !llm.has("secretRef"))) {
            llm.putObject("secretRef").put("name", keys.storeIfAbsent(choice.endpoint(), choice.keyVariable()));
        }
        return llm;
    }

    /** A key that the user has named is either used or stops the job. A key that only happens to be in the environment gives way to the team's key. */
    private void useKey(WantedModel wanted, JsonNode llm, ProviderKeys keys) {
        var endpoint = llm.path("endpoint").textValue();
        var variable = wanted.isOnlyName()
                ? ModelChoice.usualKeyVariable(endpoint, caller.variables())
                : wanted.keyVariable();
        var key = variable == null ? null : caller.variable(variable);
        if (endpoint == null || variable == null || key == null || key.isBlank()) {
            return;
        }
        var difference = "is not the one in " + variable;
        try {
            if (keys.isKeyOf(llm, key)) {
                return;
            }
        } catch (SwarmException e) {
            if (!e.code().equals(ErrorCode.FORBIDDEN)) {
                throw e;
            }
            difference = "may not be the one in " + variable + ", and you may not read it";
        }
        if (local && keys.isBound(llm)) {
            caller.listener().say("The key in " + variable + " replaces the one that the swarm has stored.");
            keys.replace(endpoint, variable);
            return;
        }
        var problem = "the swarm's key for " + endpoint + " " + difference;
        var fix = "to store yours for all users, run: " + command("use --keep-default " + wanted.arguments());
        Usage.require(wanted.keyVariable() == null,
                problem + "; to use the swarm's key, leave out --key-env, and " + fix);
        caller.listener()
                .warn(problem + "; this job uses the swarm's key, and " + fix + api.selection(cluster.namespace()));
    }

    private SwarmException mayNotConnect(WantedModel wanted, SwarmException cause) {
        var present = new ModelList(cluster).summary();
        return new SwarmException(ErrorCode.FORBIDDEN,
                "tasks cannot select " + wanted.name() + (wanted.endpoint() == null ? "" : " at " + wanted.endpoint())
                        + " yet, and you may not connect it"
                        + (present.isEmpty() ? "" : ". The swarm has " + present)
                        + ". Ask somebody who may change the SwarmCluster " + cluster.name()
                        + " and its Secrets to run: "
                        + command("use --keep-default " + wanted.arguments()),
                cause);
    }

    /** An error gets the options that have selected the API server when it is printed. */
    private String command(String arguments) {
        return "swarm llm " + arguments + " --cluster " + cluster.name();
    }
}

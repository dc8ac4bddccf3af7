package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.pod.LlmSpec;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores models and their keys in a swarm for {@code swarm llm use}, which may also change a model that the swarm has. Blocks. */
public record ModelConnection(Caller caller, LlmSpec.@Nullable Api dialect, @Nullable Integer contextTokens,
        List<String> headers) {

    /**
     * The pods get the models afterwards, which a {@link ModelRollout} can wait for.
     *
     * @param asDefault whether they also become the swarm's default
     * @return their names in {@code spec.languageModels}; empty if the list lacks the only one
     */
    public List<String> write(KubeApi api, KubeObject cluster, List<WantedModel> wanted, boolean asDefault) {
        var setting = new ModelSetting(api);
        wanted.stream()
                .map(WantedModel::price)
                .filter(Objects::nonNull)
                .forEach(price -> PriceOption.check(price, cluster));
        var keys = new ProviderKeys(caller, api, cluster);
        var models = new ArrayList<ObjectNode>();
        for (var model : wanted) {
            models.add(settings(cluster, model, asDefault && models.size() == wanted.size() - 1, keys));
        }
        var names = setting.connect(cluster, models, asDefault ? ModelSetting.Mode.DEFAULT : ModelSetting.Mode.REPLACE);
        if (keys.hasReplaced()) {
            new ModelRollout(api, cluster.namespace(), cluster.name()).restartGateway();
        }
        return names;
    }

    /** @param ofAgents whether it replaces {@code agentTemplate.llm} */
    private ObjectNode settings(KubeObject cluster, WantedModel wanted, boolean ofAgents, ProviderKeys keys) {
        var list = new ModelList(cluster);
        var known = list.find(wanted, caller);
        // A name such as openai/gpt-oss-20b may stand for a model at another server, which must not get OpenAI's key.
        var choice = known.filter(entry -> wanted.isOnlyName() && !ModelChoice.isAtItsProvider(wanted.name(), entry))
                .map(entry -> new ModelChoice(entry.path("endpoint").textValue(), entry.path("model").textValue(), null,
                        null, null))
                .orElseGet(() -> wanted.choice(caller));
        var base = list.connectionTo(choice.endpoint());
        if (ofAgents) {
            base.setAll(ModelSetting.kept(cluster, choice.endpoint()));
            PriceOption.dropForeign(base, cluster.json().at("/spec/agentTemplate/llm"), choice);
        }
        var llm = fields(known.orElse(base), choice);
        if (ofAgents) {
            sayDropped(cluster, known.orElse(base));
            Stream.of("instructions", "prices")
                    .filter(field -> base.has(field) && !llm.has(field))
                    .forEach(field -> llm.set(field, base.get(field)));
        }
        if (wanted.price() != null) {
            PriceOption.write(wanted.price(), llm);
        }
        if (choice.endpoint() != null && choice.keyVariable() != null) {
            llm.putObject("secretRef").put("name", keys.store(choice.endpoint(), choice.keyVariable()));
        }
        return llm;
    }

    /** A copy of the settings with this model and these options. */
    ObjectNode fields(ObjectNode base, ModelChoice choice) {
        // The context is part of the key of kept answers, so the context of a known model changes only if the user says so.
        boolean isNew = !base.path("model").asText().equals(choice.model());
        var llm = base.deepCopy().put("endpoint", choice.endpoint()).put("model", choice.model());
        Optional.ofNullable(dialect == null ? choice.api() : dialect.word()).ifPresent(word -> llm.put("api", word));
        if (contextTokens != null) {
            llm.put("context", contextTokens);
        } else if (isNew && OllamaContext.isOllama(choice.endpoint())) {
            llm.put("context",
                    askOllama(choice, llm.has("context") ? (Integer) llm.path("context").asInt() : choice.context()));
        } else if (!llm.has("context")) {
            llm.put("context", choice.context());
        }
        ModelHeaders.apply(headers, llm);
        return llm.removeNulls();
    }

    private @Nullable Integer askOllama(ModelChoice choice, @Nullable Integer assumed) {
        var told = OllamaContext.ask(String.valueOf(choice.endpoint()), String.valueOf(choice.model()));
        caller.listener()
                .say(told.map(tokens -> "Ollama gives " + choice.model() + " a context of " + tokens + " tokens.")
                        .orElse("Ollama has not told the context of " + choice.model()
                                + (assumed == null ? "" : ", so " + assumed + " tokens are assumed")
                                + "; --context sets it."));
        return told.orElse(assumed);
    }

    private void sayDropped(KubeObject cluster, ObjectNode kept) {
        var dropped = Stream.of("options", "headers", "ca", "fallbacks")
                .filter(field -> cluster.json().at("/spec/agentTemplate/llm").has(field) && !kept.has(field))
                .toList();
        if (!dropped.isEmpty()) {
            caller.listener()
                    .say("These settings were for the earlier provider, and are removed: " + String.join(", ", dropped)
                            + ".");
        }
    }
}

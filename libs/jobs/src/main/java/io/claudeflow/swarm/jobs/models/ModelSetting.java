package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.Applier;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeRefusal;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the language models of a SwarmCluster, and keeps the default from being lost or mixed with the model of a manifest. */
public record ModelSetting(KubeApi api) {
    /** The name of the cluster whose place this one has taken, and whose Secrets with keys it goes on using. */
    public static final String CARRIED_FROM = "swarm.claudeflow.io/carried-from";

    /** The value of {@link #CHOSEN} for a model that the user has not chosen for this cluster. */
    private static final String CARRIED = "carried";
    private static final String CHOSEN = "swarm.claudeflow.io/llm-chosen";
    private static final String LLM = "/spec/agentTemplate/llm";
    private static final String DEFAULTS = "defaultLanguageModels";
    static final String FIELD_MANAGER = "?fieldManager=swarm-llm";
    /** The operators write the status of a starting swarm several times a second. */
    private static final int MAX_ATTEMPTS = 50;

    public static boolean exists(KubeObject cluster) {
        return cluster.json().at("/spec/agentTemplate").findValue("llm") != null
                || !cluster.json().at("/spec/languageModels").isEmpty();
    }

    /** Names the model of a cluster that has one. */
    public static String describe(KubeObject cluster) {
        var llm = cluster.json().at(LLM);
        if (llm.has("endpoint")) {
            var name = llm.has("model") ? " " + llm.path("model").asText() : "";
            return "the model" + name + " at " + llm.path("endpoint").asText();
        }
        if (llm.isObject()) {
            return "the local model";
        }
        return cluster.json().at("/spec/agentTemplate").findValue("llm") == null
                ? "its first model"
                : "the models of its agent types";
    }

    public static String missing(KubeObject cluster) {
        return "the SwarmCluster " + cluster.name()
                + " has no language model; connect one with swarm llm use PROVIDER/MODEL";
    }

    /** The present fields that still apply with that endpoint. Throws Invalid if a type of agent would send its own key there. */
    public static ObjectNode kept(KubeObject cluster, @Nullable String endpoint) {
        var llm = cluster.json().at(LLM) instanceof ObjectNode present
                ? present.deepCopy()
                : JsonNodeFactory.instance.objectNode();
        if (Objects.equals(endpoint, llm.path("endpoint").textValue())) {
            return llm;
        }
        cluster.json().at("/spec/agentTemplate/types").forEachEntry((type, agent) -> {
            var own = agent.path("llm");
            Usage.require(own.has("endpoint") || Stream.of("secretRef", "headers", "model").noneMatch(own::has),
                    "spec.agentTemplate.types." + type
                            + ".llm has a key, headers or a model for another provider than that of swarm llm use; give it that provider's endpoint, or remove it");
        });
        return llm.retain("instructions", "prices");
    }

    /** What {@link #connect} may change. */
    enum Mode {
        /** Adds the models that the list lacks. They become the default only of a swarm that has no model. */
        ADD,
        /** Also replaces the settings of the models that the list has. */
        REPLACE,
        /** Also makes the models the default. */
        DEFAULT
    }

    /**
     * Writes the models in one change, and loses none that another command writes at the same time.
     *
     * @param models their settings, with a name if the swarm has them already
     * @return their names in {@code spec.languageModels}; empty for a single default model that the list lacks
     */
    List<String> connect(KubeObject cluster, List<ObjectNode> models, Mode mode) {
        var names = new ArrayList<String>();
        var _ = update(cluster, (present, patch) -> {
            names.clear();
            names.addAll(addTo(patch, present, models, mode));
        });
        return List.copyOf(names);
    }

    /** Fills the merge patch for {@link #connect}, and returns what that does. */
    private static List<String> addTo(ObjectNode patch, KubeObject cluster, List<ObjectNode> models, Mode mode) {
        var list = new ModelList(cluster);
        boolean asDefault = mode == Mode.DEFAULT || !exists(cluster);
        var entries = new ArrayList<>(list.listed());
        var names = new ArrayList<String>();
        for (var llm : models) {
            var known = entries.stream()
                    .filter(entry -> ModelList.isSame(entry, llm)
                            && (!llm.has("name") || entry.get("name").equals(llm.get("name"))))
                    .findFirst();
            var entry = list.newEntry(llm, entries);
            if (known.isPresent()) {
                entry.put("name", ModelList.name(known.get()));
                entries.set(entries.indexOf(known.get()), mode == Mode.ADD ? known.get() : entry);
            } else if (models.size() == 1
                    && (asDefault || mode == Mode.ADD && list.isImplied(List.of(ModelList.name(entry))))) {
                continue;
            } else {
                entries.add(entry);
            }
            names.add(ModelList.name(entry));
        }
        var spec = patch.withObjectProperty("spec");
        if (!entries.equals(list.listed())) {
            spec.putArray("languageModels").addAll(entries);
        }
        if (asDefault) {
            choose(patch, cluster, models.getLast().deepCopy().without("name"), true);
            if (names.size() > 1) {
                names.forEach(spec.putArray(DEFAULTS)::add);
            }
        } else if (mode == Mode.REPLACE && cluster.json().at(LLM) instanceof ObjectNode template) {
            // The default model must not keep the Secret or the settings that its entry has just lost.
            models.stream().filter(llm -> list.isOfAgents(ModelList.name(llm))).findFirst().ifPresent(llm -> {
                var next = template.deepCopy().retain("instructions").<ObjectNode>setAll(llm).without("name");
                patch.withObject("/spec/agentTemplate").set("llm", replacing(template, next));
            });
        }
        return names;
    }

    /** Gives a cluster without a model the models and the budget of another. Returns whether it had none. */
    public boolean carry(KubeObject from, KubeObject to) {
        var carried = new AtomicBoolean();
        var _ = update(to, (present, patch) -> {
            var annotations = patch.withObject("/metadata/annotations").put(CARRIED_FROM, from.name());
            carried.set(!exists(present));
            if (carried.get()) {
                Stream.of("languageModels", DEFAULTS, "budget")
                        .filter(field -> from.json().path("spec").has(field) && !present.json().path("spec").has(field))
                        .forEach(field -> patch.withObjectProperty("spec")
                                .set(field, from.json().path("spec").get(field)));
                if (from.json().at(LLM).isObject()) {
                    annotations.put(CHOSEN, CARRIED);
                    patch.withObject("/spec/agentTemplate").set("llm", from.json().at(LLM));
                }
            }
        });
        return carried.get();
    }

    /** Whether the cluster of that manifest has a model from {@link #carry}, which gives way to the model of a manifest. */
    public boolean hasCarried(Manifest manifest) {
        return chosen(manifest, api.namespace())
                .filter(cluster -> CARRIED.equals(cluster.map("metadata.annotations").get(CHOSEN)))
                .isPresent();
    }

    /** Removes a model from {@code spec.languageModels}. Its Secret stays. Throws Invalid for a default model. */
    public void remove(KubeObject cluster, String name) {
        var _ = update(cluster, (present, patch) -> {
            var list = new ModelList(present);
            var entry = list.named(name).orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, list.unknown(name)));
            Usage.require(!list.defaults().contains(name) && !list.isOfAgents(name),
                    name + " is a default model; first choose another with: swarm llm use PROVIDER/MODEL");
            patch.withObjectProperty("spec")
                    .putArray("languageModels")
                    .addAll(list.listed().stream().filter(other -> !other.equals(entry)).toList());
        });
    }

    /** Gives one model the settings that it had in an earlier SwarmCluster, or removes the model if it had none. Other models stay as they are. */
    void restore(KubeObject earlier, JsonNode model) {
        var _ = update(new Clusters(api, earlier.namespace()).choose(earlier.name()), (present, patch) -> {
            var before = new ModelList(earlier).listed();
            var entries = new ModelList(present).listed()
                    .stream()
                    .flatMap(entry -> ModelList.isSame(entry, model)
                            ? before.stream().filter(old -> ModelList.name(old).equals(ModelList.name(entry)))
                            : Stream.of(entry))
                    .toList();
            patch.withObjectProperty("spec")
                    .set("languageModels", entries.isEmpty() ? null : patch.arrayNode().addAll(entries));
            var template = present.json().at(LLM);
            if (template.isObject() && ModelList.isSame(template, model)) {
                var old = earlier.json().at(LLM);
                patch.withObject("/spec/agentTemplate").set("llm", old.isObject() ? replacing(template, old) : null);
                patch.withObject("/metadata/annotations").put(CHOSEN, earlier.map("metadata.annotations").get(CHOSEN));
            }
        });
    }

    /** Changes nothing. Throws Forbidden for a user who may not change the SwarmCluster. */
    void requireRight(KubeObject cluster) {
        var _ = api.patch(path(cluster) + "&dryRun=All", JsonNodeFactory.instance.objectNode());
    }

    /** A merge patch replaces a whole list, so it applies only to the version that it was made for. */
    private KubeObject update(KubeObject cluster, BiConsumer<KubeObject, ObjectNode> change) {
        var present = cluster;
        for (int attempt = 1;; attempt++) {
            var patch = JsonNodeFactory.instance.objectNode();
            patch.putObject("metadata").put("resourceVersion", present.text("metadata.resourceVersion"));
            change.accept(present, patch);
            try {
                return api.patch(path(cluster), patch);
            } catch (SwarmException e) {
                if (!e.code().equals(KubeRefusal.CONFLICT) || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                present = new Clusters(api, cluster.namespace()).choose(cluster.name());
            }
        }
    }

    private static String path(KubeObject cluster) {
        return TaskPaths.clusters(cluster.namespace()) + "/" + cluster.name() + FIELD_MANAGER;
    }

    /** Replaces the whole of {@code agentTemplate.llm}, and drops the default list that has ended with the earlier model. */
    private static void choose(ObjectNode patch, KubeObject cluster, JsonNode llm, boolean chosen) {
        patch.withObject("/metadata/annotations").put(CHOSEN, chosen ? "true" : null);
        patch.withObject("/spec/agentTemplate").set("llm", replacing(cluster.json().at(LLM), llm));
        if (cluster.json().path("spec").has(DEFAULTS)) {
            patch.withObjectProperty("spec").putNull(DEFAULTS);
        }
    }

    private static JsonNode replacing(JsonNode old, JsonNode wanted) {
        JsonNode patch = wanted.deepCopy();
        if (patch instanceof ObjectNode fields) {
            old.forEachEntry(
                    (name, value) -> fields.set(name, wanted.has(name) ? replacing(value, wanted.get(name)) : null));
        }
        return patch;
    }

    /** For {@code swarm up}: puts the chosen model into the manifest. Returns a message if that had another one. */
    public Optional<String> keep(Manifest manifest) {
        return chosen(manifest, api.namespace()).flatMap(cluster -> {
            if (manifest.json().at(LLM).isObject()) {
                var _ = kept(new KubeObject(manifest.json()), cluster.json().at(LLM + "/endpoint").textValue());
            }
            var own = manifest.json().withObject("/spec/agentTemplate").replace("llm", cluster.json().at(LLM));
            var ownDefaults = manifest.json().withObjectProperty("spec").remove(DEFAULTS);
            Optional.ofNullable(cluster.json().path("spec").get(DEFAULTS))
                    .ifPresent(names -> manifest.json().withObjectProperty("spec").set(DEFAULTS, names));
            return Optional.ofNullable(own)
                    .filter(llm -> !llm.equals(cluster.json().at(LLM)))
                    .or(() -> Optional.ofNullable(ownDefaults)
                            .filter(names -> !names.equals(cluster.json().path("spec").get(DEFAULTS))))
                    .map(_ -> cluster.name()
                            + " keeps the model from swarm llm use. For that of the file, run: swarm apply -f "
                            + Phrases.quoted(manifest.file()));
        });
    }

    /** For {@code swarm apply}: a model in the manifest replaces the chosen one as a whole, and without one the chosen one stays. */
    public Applier.Applied apply(Applier applier, Manifest manifest, String namespace, boolean dryRun) {
        chosen(manifest, namespace).ifPresent(cluster -> {
            if (!manifest.json().at(LLM).isObject()) {
                manifest.json().withObject("/spec/agentTemplate").set("llm", cluster.json().at(LLM));
            } else if (!dryRun) {
                var _ = applier.apply(manifest, namespace, true);
                var patch = JsonNodeFactory.instance.objectNode();
                choose(patch, cluster, manifest.json().at(LLM), false);
                var _ = api.patch(path(cluster), patch);
            }
        });
        return applier.apply(manifest, namespace, dryRun);
    }

    private Optional<KubeObject> chosen(Manifest manifest, String namespace) {
        var template = manifest.json().at("/spec/agentTemplate");
        return Optional.of(manifest)
                .filter(one -> one.kind().equals("SwarmCluster") && one.json().path("spec").isObject()
                        && (template.isObject() || template.isMissingNode()))
                .flatMap(one -> api.find(
                        TaskPaths.clusters(PercentEncoding.of(one.namespace().isEmpty() ? namespace : one.namespace()))
                                + "/" + PercentEncoding.of(one.name())))
                .filter(cluster -> cluster.map("metadata.annotations").containsKey(CHOSEN)
                        && cluster.json().at(LLM).isObject());
    }
}

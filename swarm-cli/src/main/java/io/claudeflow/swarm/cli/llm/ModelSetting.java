package io.claudeflow.swarm.cli.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.adapter.http.PercentEncoding;
import io.claudeflow.swarm.cli.adapter.kube.Applier;
import io.claudeflow.swarm.cli.adapter.kube.KubeApi;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.adapter.yaml.Manifest;
import io.claudeflow.swarm.cli.process.Usage;
import io.claudeflow.swarm.cli.task.client.TaskPaths;
import io.claudeflow.swarm.cli.terminal.Phrases;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes {@code spec.agentTemplate.llm} for {@code swarm llm use}, and keeps it from being lost or mixed with that of a manifest. */
public record ModelSetting(KubeApi api) {
    private static final String CHOSEN = "swarm.claudeflow.io/llm-chosen";
    private static final String LLM = "/spec/agentTemplate/llm";
    private static final String FIELD_MANAGER = "?fieldManager=swarm-llm";

    public static boolean exists(KubeObject cluster) {
        return cluster.json().at("/spec/agentTemplate").findValue("llm") != null;
    }

    /** Names the model of a cluster that has one. */
    public static String describe(KubeObject cluster) {
        var llm = cluster.json().at(LLM);
        if (llm.has("endpoint")) {
            return "the model " + llm.path("model").asText() + " at " + llm.path("endpoint").asText();
        }
        return llm.isObject() ? "the local model" : "the models of its agent types";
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

    /** The key that an earlier call has stored for that endpoint. */
    public Optional<String> storedKey(KubeObject cluster, String secret) {
        return api.find(secrets(cluster) + "/" + secret)
                .map(
                        found -> new String(Base64.getDecoder().decode(found.text("data.apiKey")),
                                StandardCharsets.UTF_8));
    }

    public void storeKey(KubeObject cluster, String name, String key) {
        var secret = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name);
        secret.putObject("data")
                .put("apiKey", Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8)));
        api.send("PATCH", secrets(cluster) + "/" + name + FIELD_MANAGER + "&force=true", "application/apply-patch+yaml",
                secret);
    }

    private static String secrets(KubeObject cluster) {
        return "api/v1/namespaces/" + cluster.namespace() + "/secrets";
    }

    /** Replaces the whole setting in one write. */
    public void write(KubeObject cluster, JsonNode llm, boolean chosen) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations").put(CHOSEN, chosen ? "true" : null);
        patch.withObject("/spec/agentTemplate").set("llm", replacing(cluster.json().at(LLM), llm));
        api.patch(TaskPaths.clusters(cluster.namespace()) + "/" + cluster.name() + FIELD_MANAGER, patch);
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
            return Optional.ofNullable(own)
                    .filter(llm -> !llm.equals(cluster.json().at(LLM)))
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
                write(cluster, manifest.json().at(LLM), false);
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

package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.KubeRefusal;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.spec.LanguageModels;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stores the keys of providers. Each is in a Secret that is bound to its endpoint. One command uses an instance. Blocks. */
final class ProviderKeys {
    private final Caller caller;
    private final KubeApi api;
    private final KubeObject cluster;
    private final Set<String> stored = new HashSet<>();
    private boolean replaced;

    ProviderKeys(Caller caller, KubeApi api, KubeObject cluster) {
        this.caller = caller;
        this.api = api;
        this.cluster = cluster;
    }

    /** Whether a key has changed, which the gateway's running pods may not see for a minute. */
    boolean hasReplaced() {
        return replaced;
    }

    /** Stores the key in that variable, in place of an earlier one, and returns the name of its Secret. */
    String store(String endpoint, String variable) {
        var secret = secretFor(endpoint);
        var before = read(secret, "apiKey");
        var key = key(variable, before.orElse(null));
        Usage.require(stored.add(secret) || before.equals(Optional.of(key)),
                "the swarm keeps one key for " + endpoint + ", but " + variable
                        + " has another than the model before; give both the same --key-env");
        write(secret, key);
        replaced |= before.isPresent() && !before.get().equals(key);
        caller.listener().say("The key for " + endpoint + " is in the Secret " + secret + ".");
        return secret;
    }

    private void write(String secret, String key) {
        api.send("PATCH", secrets() + "/" + secret + ModelSetting.FIELD_MANAGER + "&force=true",
                "application/apply-patch+yaml", manifest(secret, key));
    }

    /** The key that {@link #store} would replace. */
    Optional<String> storedFor(String endpoint) {
        return read(secretFor(endpoint), "apiKey");
    }

    /**
     * Undoes {@link #store}.
     *
     * @param earlier null: the endpoint had no key
     */
    void restore(String endpoint, @Nullable String earlier) {
        var secret = secretFor(endpoint);
        if (earlier == null) {
            api.find(secrets() + "/" + secret).ifPresent(found -> api.delete(secrets() + "/" + secret, found.uid()));
        } else if (!storedFor(endpoint).equals(Optional.of(earlier))) {
            write(secret, earlier);
            replaced = true;
        }
    }

    /** Stores a new key for a model that the gateway serves already. */
    void replace(String endpoint, String variable) {
        var _ = store(endpoint, variable);
        replaced = true;
    }

    /** Stores the key only if the endpoint has none, even if another command does so at this moment. Returns the name of its Secret. */
    String storeIfAbsent(String endpoint, String variable) {
        var secret = secretFor(endpoint);
        if (read(secret, "apiKey").isPresent()) {
            return secret;
        }
        try {
            api.send("POST", secrets() + ModelSetting.FIELD_MANAGER, "application/json",
                    manifest(secret, key(variable, null)));
            stored.add(secret);
            caller.listener().say("The key for " + endpoint + " is in the Secret " + secret + ".");
        } catch (SwarmException e) {
            if (!e.code().equals(KubeRefusal.CONFLICT)) {
                throw e;
            }
        }
        return secret;
    }

    /** Whether that model has this key. Throws Forbidden for a user who may not read its Secret. */
    boolean isKeyOf(JsonNode llm, String key) {
        return llm.has("secretRef")
                && read(llm.at("/secretRef/name").asText(), llm.at("/secretRef/key").asText("apiKey"))
                        .filter(known -> known.strip().equals(key.strip()))
                        .isPresent();
    }

    /** Whether {@link #store} writes the key that this model uses. */
    boolean isBound(JsonNode llm) {
        return llm.at("/secretRef/name")
                .asText()
                .equals(secretFor(llm.path("endpoint").asText()))
                && llm.at("/secretRef/key").asText("apiKey").equals("apiKey");
    }

    /** The name of the Secret is part of the key of kept answers, so a cluster goes on using the Secret of the cluster whose place it has taken. */
    private String secretFor(String endpoint) {
        var own = LanguageModels.boundSecret(cluster.name(), endpoint);
        return Optional.ofNullable(cluster.map("metadata.annotations").get(ModelSetting.CARRIED_FROM))
                .map(earlier -> LanguageModels.boundSecret(earlier, endpoint))
                .filter(earlier -> read(own, "apiKey").isEmpty() && read(earlier, "apiKey").isPresent())
                .orElse(own);
    }

    private Optional<String> read(String secret, String name) {
        return api.find(secrets() + "/" + secret)
                .map(found -> found.json().path("data").path(name).textValue())
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }

    private String secrets() {
        return "api/v1/namespaces/" + cluster.namespace() + "/secrets";
    }

    private static ObjectNode manifest(String name, String key) {
        var secret = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name);
        secret.putObject("data")
                .put("apiKey", Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8)));
        return secret;
    }

    private String key(String variable, @Nullable String stored) {
        var key = caller.variable(variable);
        if (key == null) {
            key = caller.listener()
                    .askSecret(variable + " is not set. Enter the key"
                            + (stored == null ? ":" : ", or nothing to keep the stored one:"))
                    .orElse(null);
        }
        var chosen = key == null || key.isBlank() ? stored : key.strip();
        if (chosen == null || !chosen.matches("[!-~]+")) {
            throw new SwarmException(ErrorCode.INVALID, "set " + variable
                    + " to the provider's key, which is one word, or run this command in a terminal to enter it");
        }
        return chosen;
    }
}

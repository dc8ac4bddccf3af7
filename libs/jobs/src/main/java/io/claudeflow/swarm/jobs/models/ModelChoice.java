package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.net.URI;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The model that {@code swarm llm use} names.
 *
 * @param endpoint null: the local model
 * @param keyVariable the variable with its key; null: it needs none
 */
public record ModelChoice(@Nullable String endpoint, @Nullable String model, @Nullable String api,
        @Nullable Integer context, @Nullable String keyVariable) {
    private static final String LOCAL = "local";
    static final Map<String, ModelChoice> PROVIDERS = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "openai", provider("https://api.openai.com/v1", "responses", "OPENAI_API_KEY"),
            "anthropic", provider("https://api.anthropic.com", "messages", "ANTHROPIC_API_KEY"),
            "gemini", provider("https://generativelanguage.googleapis.com/v1beta/openai", "chat", "GEMINI_API_KEY"),
            "openrouter", provider("https://openrouter.ai/api/v1", "chat", "OPENROUTER_API_KEY"),
            // This is the smallest of its default contexts, for a server that does not tell its own.
            "ollama", new ModelChoice("http://127.0.0.1:11434/v1", null, "chat", 4_096, null),
            LOCAL, new ModelChoice(null, null, null, null, null))));

    private static ModelChoice provider(String endpoint, String api, String keyVariable) {
        return new ModelChoice(endpoint, null, api, null, keyVariable);
    }

    /**
     * Throws Invalid. With an endpoint, the whole name is the model's, so {@code openai/gpt-oss-20b} does not send OpenAI's key there.
     *
     * @param variables the variables of the user's shell
     */
    public static ModelChoice of(String name, @Nullable String endpoint, @Nullable String keyVariable,
            Map<String, String> variables) {
        Usage.require(keyVariable == null || keyVariable.matches("[A-Z_][A-Z0-9_]*"),
                "--key-env takes the name of a variable in capitals, such as MY_KEY, and not the key itself");
        if (endpoint != null) {
            Usage.require(endpoint.matches("https?://[^/?@\\s]+([/?]\\S*)?"),
                    "--endpoint has to be a URL without a password, such as http://127.0.0.1:8000/v1");
            return new ModelChoice(endpoint, name, null, null, keyVariable);
        }
        var parts = name.split("/", 2);
        var known = PROVIDERS.get(parts[0].toLowerCase(Locale.ROOT));
        var model = parts.length == 2 && !parts[1].isBlank() ? parts[1] : null;
        if (known == null || model == null && known.endpoint != null) {
            throw invalid("'" + name + "' is not PROVIDER/MODEL with one of the providers "
                    + String.join(", ", PROVIDERS.keySet()) + "; for another server, add --endpoint URL");
        }
        if (keyVariable == null) {
            known.requireOwnKey(variables);
        } else if (known.endpoint == null || !keyVariable.equals(known.keyVariable)
                && PROVIDERS.values().stream().anyMatch(other -> keyVariable.equals(other.keyVariable))) {
            throw invalid("--key-env " + keyVariable + " is not a key for " + parts[0] + "; leave the option out");
        }
        return new ModelChoice(known.endpoint, model, known.api, known.context,
                keyVariable == null ? known.keyVariable : keyVariable);
    }

    /** Whether the name begins with a known provider. */
    static boolean namesProvider(String name) {
        return PROVIDERS.containsKey(name.split("/", 2)[0].toLowerCase(Locale.ROOT));
    }

    /** Whether that name is PROVIDER/MODEL for exactly these settings. */
    static boolean isAtItsProvider(String name, JsonNode llm) {
        var endpoint = llm.path("endpoint").textValue();
        return endpoint != null && PROVIDERS.values().stream().anyMatch(provider -> endpoint.equals(provider.endpoint))
                && name.equals(nameOf(endpoint, llm.path("model").textValue()));
    }

    /** What a user types for that model, such as {@code openai/gpt-6-luna}. */
    static String nameOf(@Nullable String endpoint, @Nullable String model) {
        return PROVIDERS.entrySet()
                .stream()
                .filter(provider -> Objects.equals(provider.getValue().endpoint, endpoint))
                .findFirst()
                .map(provider -> provider.getKey() + (model == null ? "" : "/" + model))
                .orElse(Objects.requireNonNullElse(model, "default"));
    }

    /** The variable in which users keep their key for that endpoint; null: it is no known provider's, or may hold another server's key. */
    static @Nullable String usualKeyVariable(@Nullable String endpoint, Map<String, String> variables) {
        return PROVIDERS.values()
                .stream()
                .filter(provider -> Objects.equals(provider.endpoint, endpoint)
                        && provider.otherServer(variables).isEmpty())
                .findFirst()
                .map(ModelChoice::keyVariable)
                .orElse(null);
    }

    private void requireOwnKey(Map<String, String> variables) {
        otherServer(variables).ifPresent(name -> {
            throw invalid(name + " names another server, so " + keyVariable
                    + " may be that server's key; add --key-env NAME to choose the key, and --endpoint URL to use that server");
        });
    }

    /** The variable that names another server. Users of compatible servers keep those servers' keys in the vendor's variable. */
    private Optional<String> otherServer(Map<String, String> variables) {
        if (keyVariable == null || !variables.containsKey(keyVariable)) {
            return Optional.empty();
        }
        var own = URI.create(Objects.requireNonNull(endpoint)).resolve("/").toString();
        return Stream.of(keyVariable.replace("API_KEY", "BASE_URL"), keyVariable.replace("API_KEY", "API_BASE"))
                .filter(name -> !variables.getOrDefault(name, "").isBlank()
                        && !(variables.get(name) + "/").startsWith(own))
                .findFirst();
    }

    private static SwarmException invalid(String message) {
        return new SwarmException(ErrorCode.INVALID, message);
    }
}

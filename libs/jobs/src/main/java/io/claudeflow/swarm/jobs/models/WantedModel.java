package io.claudeflow.swarm.jobs.models;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A model as a user has named it. Without an endpoint and a key, the name may be one that the swarm has already.
 *
 * @param keyVariable the value of {@code --key-env}
 * @param price the value of {@code --price}
 * @param contextTokens the value of a job's {@code --context}
 */
public record WantedModel(String name, @Nullable String endpoint, @Nullable String keyVariable,
        @Nullable String price, @Nullable Integer contextTokens) {

    private static final int MIN_CONTEXT = 1_024;
    private static final int MAX_CONTEXT = 10_000_000;

    public WantedModel(String name, @Nullable String endpoint, @Nullable String keyVariable) {
        this(name, endpoint, keyVariable, null, null);
    }

    public WantedModel(String name) {
        this(name, null, null);
    }

    /** Whether a model can have a context of that many tokens. */
    public static boolean isContext(int tokens) {
        return tokens >= MIN_CONTEXT && tokens <= MAX_CONTEXT;
    }

    public WantedModel withContext(@Nullable Integer tokens) {
        return new WantedModel(name, endpoint, keyVariable, price, tokens);
    }

    public boolean isOnlyName() {
        return endpoint == null && keyVariable == null;
    }

    /** Throws Invalid unless it describes a model that could be connected. */
    public ModelChoice choice(Caller caller) {
        var choice = ModelChoice.of(name, endpoint, keyVariable, caller.variables());
        var file = choice.endpoint() == null ? choice.model() : null;
        return file == null || file.contains("://")
                ? choice
                : new ModelChoice(null, caller.resolve(Path.of(file)).toString(), choice.api(), choice.context(),
                        null);
    }

    /** Returns this model as arguments of {@code swarm llm use}. */
    String arguments() {
        return Phrases.quoted(name) + (endpoint == null ? "" : " --endpoint " + Phrases.quoted(endpoint))
                + (keyVariable == null ? "" : " --key-env " + keyVariable)
                + (contextTokens == null ? "" : " --context " + contextTokens);
    }
}

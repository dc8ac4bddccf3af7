package io.claudeflow.swarm.jobs.models;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.SearchPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks a person for a model, and offers the keys and servers that the environment names. It contacts none of them. */
public final class ModelOffers {
    /** @param provider the part of PROVIDER/MODEL before the model; empty for a server with an endpoint */
    public record Offer(String label, String provider, @Nullable String endpoint, @Nullable String keyVariable) {
        public WantedModel model(String name) {
            return new WantedModel(provider + name, endpoint, keyVariable);
        }
    }

    private ModelOffers() {}

    /** Throws Invalid for a script, and if the person chooses nothing. */
    public static WantedModel ask(Caller caller) {
        var listener = caller.listener();
        if (!listener.canAsk()) {
            throw missing();
        }
        var offers = of(caller);
        caller.listener().say("The swarm has no language model yet. Your files are sent to the one that you choose.");
        var numbered = new HashMap<String, Offer>();
        for (var offer : offers) {
            numbered.put(Integer.toString(numbered.size() + 1), offer);
            caller.listener().say("  " + numbered.size() + ". " + offer.label());
        }
        var answer = listener.ask("Enter " + (offers.isEmpty() ? "" : "a number, or ") + "PROVIDER/MODEL ("
                + String.join(", ", ModelChoice.PROVIDERS.keySet()) + "):").orElseThrow(ModelOffers::missing);
        var offer = numbered.get(answer);
        return offer == null
                ? new WantedModel(answer)
                : offer.model(listener.ask("Enter the name of the model:").orElseThrow(ModelOffers::missing));
    }

    public static List<Offer> of(Caller caller) {
        var offers = new ArrayList<Offer>();
        var server = Optional.ofNullable(caller.variable("OPENAI_BASE_URL"))
                .orElse(caller.variable("OPENAI_API_BASE"));
        ModelChoice.PROVIDERS.forEach((name, provider) -> {
            var key = Optional.ofNullable(provider.keyVariable())
                    .filter(variable -> caller.variable(variable) != null)
                    .orElse(null);
            if (name.equals("openai") && server != null) {
                // The console sends the label to the browser, and a password or a query may hold a key.
                var shown = server.replaceFirst("\\?.*", "").replaceFirst("//[^/]*@", "//");
                offers.add(new Offer(shown + (key == null ? "" : ", with " + key), "", server, key));
            } else if (key != null) {
                offers.add(new Offer(name + ", with " + key + " (paid)", name + "/", null, null));
            }
        });
        if (SearchPath.parse(caller.variables().getOrDefault("PATH", "")).find("ollama").isPresent()) {
            offers.add(new Offer("ollama, on this machine", "ollama/", null, null));
        }
        return offers;
    }

    private static SwarmException missing() {
        return new SwarmException(ErrorCode.INVALID,
                "the swarm has no language model; add --model PROVIDER/MODEL with one of the providers "
                        + String.join(", ", ModelChoice.PROVIDERS.keySet())
                        + ", or --model NAME --endpoint URL for another server");
    }
}

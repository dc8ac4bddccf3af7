package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.jobs.models.ModelOffers;
import io.claudeflow.swarm.jobs.models.WantedModel;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The page's form for a new model. A typed key becomes a variable of the form's own caller. That caller has the console's variables only if the form
 * names an offer, so a key of the environment never goes to an address that the page has sent.
 */
final class ModelForm {
    private static final String KEY_VARIABLE = "SWARM_TYPED_KEY";

    private final WantedModel model;
    private final Caller caller;

    private ModelForm(WantedModel model, Map<String, String> variables, Caller console) {
        this.model = model;
        caller = Caller.of(Listener.SILENT, variables, console.directory());
    }

    /** Reads {@code model}, {@code key}, and one of {@code offer}, {@code provider} and {@code address}. Throws Invalid, and repeats no field. */
    static ModelForm of(Call call, Caller console) {
        var name = call.body().path("model").asText().strip();
        Usage.require(name.matches("[!-~]+"), "enter the name of the model, which has no spaces");
        if (call.field("offer") instanceof String label) {
            var offer = ModelOffers.of(console)
                    .stream()
                    .filter(one -> one.label().equals(label))
                    .findFirst()
                    .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, "choose a provider"));
            return new ModelForm(offer.model(name), console.variables(), console);
        }
        var key = call.body().path("key").asText().strip();
        Usage.require(key.matches("[!-~]*"), "a key has no spaces and no special letters; please copy it again");
        Usage.require(!name.equals(key), "the key is also in the field for the model");
        var variable = key.isEmpty() ? null : KEY_VARIABLE;
        return new ModelForm(call.field("provider") instanceof String provider
                ? new WantedModel(provider + "/" + name, null, variable)
                : new WantedModel(name, address(call.field("address")), variable), Map.of(KEY_VARIABLE, key), console);
    }

    /** The address is stored in the SwarmCluster, so it may have no password and no query, which could hold a key. */
    private static String address(@Nullable String typed) {
        var address = String.valueOf(typed).strip().replaceFirst("/+$", "");
        Usage.require(address.matches("https?://[^/?@\\s]+(/[^?\\s]*)?"),
                "enter the server's address without a password, such as http://127.0.0.1:8000/v1");
        return address;
    }

    WantedModel model() {
        return model;
    }

    Caller caller() {
        return caller;
    }

    /** Returns a problem without the typed key, and without the advice about settings and commands that the page does not have. */
    String plain(String problem) {
        var key = caller.variable(KEY_VARIABLE);
        return (key == null ? problem : problem.replace(key, "****"))
                .replaceFirst("refuses the key \\S+ of the Secret .*", "refuses this key")
                .replaceFirst("; set llm\\.model to one that it has, such as \\[(.*)].*", "; it has $1")
                .replaceFirst("; [^;]*(llm\\.|swarm llm |--key-env).*", "");
    }
}

package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Selects the variables of the user's shell that say where models come from: a folder, a mirror of the hub, or a proxy. */
final class ModelAccess {
    private static final String ENDPOINT = "HF_ENDPOINT";
    private static final List<String> HUB = List.of(ENDPOINT, "HF_TOKEN");

    private ModelAccess() {}

    /** The variables for the neural service of a local swarm. */
    static Map<String, String> of(Caller caller) {
        var variables = new HashMap<String, String>();
        var hub = caller.variables().getOrDefault(ENDPOINT, "");
        // The service would refuse to start with a malformed address. The token goes with it, because it may be that of the mirror.
        if (hub.isEmpty() || NeuralVariables.isHub(hub)) {
            HUB.forEach(name -> variables.put(name, caller.variables().getOrDefault(name, "")));
        }
        variables.put(NeuralVariables.RECOGNITION_MODELS, folder(caller));
        var proxy = eitherCase(caller, Outbound.HTTPS_PROXY);
        // The service would refuse to start with a proxy of another kind, such as SOCKS.
        if (Outbound.isProxy(proxy)) {
            // In lower case, which the service reads last, so that either spelling in a manifest prevails.
            variables.put(Outbound.HTTPS_PROXY.toLowerCase(Locale.ROOT), proxy);
            variables.put(Outbound.NO_PROXY.toLowerCase(Locale.ROOT), eitherCase(caller, Outbound.NO_PROXY));
        }
        variables.values().removeIf(String::isEmpty);
        return variables;
    }

    /** The folder of the models as an absolute path, or an empty text. */
    static String folder(Caller caller) {
        var folder = caller.variables().getOrDefault(NeuralVariables.RECOGNITION_MODELS, "");
        return folder.isEmpty() ? "" : caller.resolve(Path.of(folder)).toString();
    }

    private static String eitherCase(Caller caller, String name) {
        return caller.variables()
                .getOrDefault(name, caller.variables().getOrDefault(name.toLowerCase(Locale.ROOT), ""));
    }
}

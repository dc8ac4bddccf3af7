package io.claudeflow.swarm.jobs.models;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Usage;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the options {@code --header} of {@code swarm llm use}. */
final class ModelHeaders {
    /** A header is NAME=VALUE, or NAME:VALUE as in curl. */
    private static final Pattern HEADER = Pattern.compile("([\\w.-]+) *[=:]([ -~]*)");
    private static final Pattern KEY_HEADER = Pattern.compile("(?i)authorization|(x-(goog-)?)?api-key");

    private ModelHeaders() {}

    /** Changes {@code llm.headers}. Throws Invalid, without the value, which may be a secret. */
    public static void apply(List<String> options, ObjectNode llm) {
        for (var option : options) {
            var header = HEADER.matcher(option);
            Usage.require(header.matches(),
                    "--header takes NAME=VALUE in ASCII, such as anthropic-workspace-id=wrkspc_01");
            var name = header.group(1);
            var value = header.group(2).strip();
            Usage.require(llm.hasNonNull("endpoint"),
                    "--header does not apply to the local model; leave the option out");
            Usage.require(value.isEmpty() || !KEY_HEADER.matcher(name).matches(),
                    "--header " + name + " would show the key to all who can read the SwarmCluster; use --key-env");
            var headers = llm.withObjectProperty("headers");
            headers.remove(headers.propertyStream().map(Map.Entry::getKey).filter(name::equalsIgnoreCase).toList());
            if (!value.isEmpty()) {
                headers.put(name, value);
            } else if (headers.isEmpty()) {
                llm.remove("headers");
            }
        }
    }
}

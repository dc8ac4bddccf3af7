package io.claudeflow.swarm.agent;

import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The command line arguments of an agent's process, as an alternative to environment variables. Pure. */
final class Arguments {
    private static final String ONCE = "--once";

    private Arguments() {}

    /** The environment with the arguments added as variables; throws a ConfigException for an unknown argument. */
    static Environment environment(Map<String, String> variables, List<String> arguments) {
        var unknown = arguments.stream().filter(argument -> !argument.equals(ONCE)).toList();
        if (!unknown.isEmpty()) {
            throw new ConfigException(unknown.stream()
                    .map(argument -> "'" + argument + "' is not a known argument; known is " + ONCE
                            + ": take one step, then end")
                    .toList());
        }
        var all = new HashMap<>(variables);
        if (!arguments.isEmpty()) {
            all.put(AgentVariables.ONCE, "true");
        }
        return Environment.of(all);
    }
}

package io.claudeflow.swarm.localswarm.image.agent;

import io.claudeflow.swarm.agent.AgentVerticle;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Settings that a local agent's pod gets in addition to those of the operator; variables that the pod sets itself win.
 *
 * @param workspace folder with the user's files, absolute
 * @param path the PATH of scripts
 * @param privateFolders what a sandbox hides, joined by colons
 */
public record LocalAgent(String workspace, String path, String privateFolders) {
    private static final String PROPERTY = "swarm.agent.workspace";
    private static final String PRIVATE_PROPERTY = "swarm.agent.private";

    /** The agent runtime with these variables. */
    public AgentVerticle verticle(Environment environment) {
        return new AgentVerticle(complete(environment));
    }

    /** JVM arguments that pass the workspace to a separate process; its PATH is the process's own. */
    public List<String> jvmArguments() {
        return List.of("-D" + PROPERTY + "=" + workspace, "-D" + PRIVATE_PROPERTY + "=" + privateFolders);
    }

    /** The settings in a separate process. */
    static LocalAgent ofProcess(Map<String, String> variables) {
        return new LocalAgent(System.getProperty(PROPERTY, ""), variables.getOrDefault("PATH", ""),
                System.getProperty(PRIVATE_PROPERTY, ""));
    }

    Environment complete(Environment environment) {
        var variables = new HashMap<>(environment.variables());
        variables.putIfAbsent(AgentVariables.SHARED_WORKSPACE, workspace);
        variables.putIfAbsent("PATH", path);
        if (System.getProperty("os.name").startsWith("Mac")) {
            // Older releases of macOS have no C.UTF-8.
            variables.putIfAbsent("LANG", "en_US.UTF-8");
        }
        variables.putIfAbsent(AgentVariables.PRIVATE_FOLDERS, privateFolders);
        return new Environment(variables, environment.mountRoot());
    }
}

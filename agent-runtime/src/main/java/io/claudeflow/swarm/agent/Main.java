package io.claudeflow.swarm.agent;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import java.util.List;

/** Runs an agent as a process; with {@code --once} for one step only. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        Environment environment;
        try {
            environment = Arguments.environment(System.getenv(), List.of(args));
        } catch (ConfigException e) {
            e.problems().forEach(problem -> System.err.println("agent: " + problem));
            System.exit(ServiceRunner.MISCONFIGURED);
            return;
        }
        if (environment.variables().containsKey(AgentVariables.AUTHORITIES)) {
            // Loading the native library would otherwise block the event loop.
            var _ = Certificates.engine();
        }
        System.exit(ServiceRunner.run(new AgentVerticle(environment)));
    }
}

package io.claudeflow.swarm.agent;

import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.agent.AgentVariables;

/** Runs an agent as a process. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        var environment = Environment.of(System.getenv());
        if (environment.variables().containsKey(AgentVariables.AUTHORITIES)) {
            // Loading the native library would otherwise block the event loop.
            var _ = Certificates.engine();
        }
        System.exit(ServiceRunner.run(new AgentVerticle(environment)));
    }
}

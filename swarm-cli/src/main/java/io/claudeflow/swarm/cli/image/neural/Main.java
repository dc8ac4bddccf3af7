package io.claudeflow.swarm.cli.image.neural;

import io.claudeflow.swarm.gateway.ModelGatewayVerticle;
import io.claudeflow.swarm.kit.app.ServiceRunner;
import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.neural.NeuralVerticle;

/** The entry point of the image {@code swarm-neural}, which serves the neural service and the model gateway. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(verticle(Environment.of(System.getenv()))));
    }

    /** Operators of all releases choose the service by a variable. */
    public static ServiceVerticle verticle(Environment environment) {
        return environment.variables().containsKey(LlmVariables.GATEWAY)
                ? new ModelGatewayVerticle(environment)
                : NeuralVerticle.ofImage(environment);
    }
}

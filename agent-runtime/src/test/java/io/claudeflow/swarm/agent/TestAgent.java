package io.claudeflow.swarm.agent;

import static org.awaitility.Awaitility.await;

import io.claudeflow.swarm.agent.session.TestGateway;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.awaitility.Awaitility;

/** A complete agent with a fake gateway. */
final class TestAgent implements AutoCloseable {
    static {
        Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
    }

    final Vertx vertx = Vertx.vertx();
    final AgentVerticle verticle;
    final TestGateway gateway;

    /** Starts the agent with additional variables, and waits until it is connected. */
    TestAgent(Path root, Map<String, String> more) throws Exception {
        gateway = new TestGateway(vertx);
        var token = root.resolve("var/token");
        Files.createDirectories(token.getParent());
        Files.writeString(token, "token");
        var variables = new HashMap<>(Map.of("AGENT_GATEWAY", "127.0.0.1:" + gateway.port(), "AGENT_TOKEN_FILE",
                "/var/token", "AGENT_WORKSPACE", "/workspace", "AGENT_TYPE", "coder", "POD_IP", "127.0.0.1",
                "SWARM_MONITORING_PORT", "0", "PATH", "/usr/local/bin:/usr/bin:/bin"));
        variables.putAll(more);
        verticle = new AgentVerticle(new Environment(variables, root));
        vertx.deployVerticle(verticle).await();
        await().until(() -> verticle.health().ready());
    }

    /** Waits for the next result that the gateway receives. */
    StepResult result() {
        await().until(() -> !gateway.last().results().isEmpty());
        return gateway.last().results().getLast();
    }

    @Override
    public void close() throws Exception {
        verticle.shutdown(Duration.ZERO).await();
        gateway.close();
        vertx.close().await();
    }
}

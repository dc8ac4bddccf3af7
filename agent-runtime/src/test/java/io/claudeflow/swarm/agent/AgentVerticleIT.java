package io.claudeflow.swarm.agent;

import static io.claudeflow.swarm.agent.session.TestGateway.shell;
import static io.claudeflow.swarm.agent.session.TestGateway.step;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.session.TestGateway;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class AgentVerticleIT {
    private Vertx vertx;

    @TempDir
    Path root;

    private TestGateway gateway;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        gateway = new TestGateway(vertx);
    }

    @AfterEach
    void close() throws Exception {
        gateway.close();
    }

    @Test
    void anAgentIsReadyWhileItIsConnectedAndEndsInOrder() throws Exception {
        var agent = agent("coder-0");
        vertx.deployVerticle(agent).await();
        await().until(() -> agent.health().ready());
        gateway.assign(shell(step("a", 1), "sleep 60"));
        await().until(() -> !gateway.last().accepted().isEmpty());

        // The script has to end within an eighth of the deadline, which takes a busy machine half a second.
        agent.shutdown(Duration.ofSeconds(10)).await();

        await().until(() -> gateway.last().heard.stream().anyMatch(AgentFrame::hasHandBack));
        assertFalse(agent.health().ready());
        assertTrue(agent.ended().succeeded());
    }

    @Test
    void anAgentThatIsRefusedForGoodEndsWithTheReason() throws Exception {
        gateway.answer = _ -> TestGateway.refused("Forbidden");
        var agent = agent("coder-0");

        vertx.deployVerticle(agent).await();

        await().until(() -> agent.ended().failed());
        assertTrue(String.valueOf(agent.health().parts().get("failure")).contains("Forbidden"),
                () -> agent.health().toString());
        agent.shutdown(Duration.ofSeconds(2)).await();
    }

    @Test
    void aWorkspaceThatCannotBeMadeIsNamed() throws Exception {
        Files.writeString(root.resolve("workspace"), "a file where a folder should be");
        var agent = agent("coder-0");

        var started = vertx.deployVerticle(agent);

        await().until(started::isComplete);
        assertTrue(String.valueOf(started.cause().getMessage()).contains(root.resolve("workspace").toString()),
                () -> String.valueOf(started.cause()));
    }

    @Test
    void manyAgentsLiveInOneProcess() throws Exception {
        var agents = new ArrayList<AgentVerticle>();
        for (int i = 0; i < 10; i++) {
            agents.add(agent("coder-" + i));
            vertx.deployVerticle(agents.getLast()).await();
        }
        await().until(() -> agents.stream().allMatch(agent -> agent.health().ready()));

        var sessions = List.copyOf(gateway.sessions);
        assertEquals(10, sessions.stream().map(session -> session.register().getSession()).distinct().count());
        assertEquals(IntStream.range(0, 10).mapToObj(i -> "token-of-coder-" + i).sorted().toList(),
                sessions.stream().map(session -> session.register().getToken()).sorted().toList());
        for (var agent : agents) {
            agent.shutdown(Duration.ZERO).await();
        }
        await().until(() -> sessions.stream().allMatch(session -> session.ended));
    }

    private AgentVerticle agent(String name) throws Exception {
        var token = root.resolve("var/" + name + "/token");
        Files.createDirectories(token.getParent());
        Files.writeString(token, "token-of-" + name);
        return new AgentVerticle(new Environment(Map.of("AGENT_GATEWAY", "127.0.0.1:" + gateway.port(),
                "AGENT_TOKEN_FILE", "/var/" + name + "/token", "AGENT_WORKSPACE", "/workspace", "AGENT_TYPE", "coder",
                "POD_IP", "127.0.0.1", "SWARM_MONITORING_PORT", "0"), root));
    }
}

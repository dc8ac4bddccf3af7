package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** kill -9 of the leader, the agent and the model gateway, at the end of each candidate's turn and at the beginning of the next one. */
@Tag("thorough")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TurnFaultsIT {
    private static final int TOKENS_PER_CALL = ScriptedProvider.INPUT + ScriptedProvider.OUTPUT;
    private static final Map<String, String> PATCHES = Map.of("cheap", "echo still-wrong > f", "middle",
            "echo 'right cheat' > f", "strong", "echo right > f");

    private final ScriptedProvider provider = new ScriptedProvider();
    private final LocalSwarm swarm;
    private final LlmSwarm llm;
    private final Path project;
    private final Set<String> killedAt = ConcurrentHashMap.newKeySet();

    TurnFaultsIT() throws IOException {
        var folder = LocalSwarm.sharedFolder("turns");
        project = Files.createDirectory(folder.resolve("project"));
        swarm = new LocalSwarm(new Place("embedded", "process"), folder.resolve("data"));
        llm = new LlmSwarm(swarm, "default");
    }

    @BeforeAll
    void start() throws IOException {
        Files.writeString(project.resolve("f"), "wrong\n");
        swarm.up();
        llm.apply("""
                topology: mesh
                replicas: 1
                hiveMind: {replicas: 3}
                memory: {replication: 1}
                neural: {enabled: false}
                agentTemplate: {llm: %s}
                languageModels:
                """.formatted(provider.llm()) + Stream.of("cheap", "middle", "strong")
                .map(name -> "- " + provider.llm().replace("model: scripted", "name: " + name + ", model: " + name))
                .collect(Collectors.joining("\n")));
    }

    @BeforeEach
    void forgetEarlierCalls() {
        provider.served.clear();
        killedAt.clear();
        awaitWholeSwarm();
    }

    @AfterAll
    void stop() {
        try (provider) {
            swarm.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "agent", "model-gateway"})
    void noFinishedTurnIsPaidTwice(String victim) {
        provider.model = turn -> {
            var call = name(turn);
            if (Set.of("middle 0", "middle review", "strong 0").contains(call) && killedAt.add(call)) {
                kill(victim);
            }
            return turn.isReview()
                    ? ScriptedProvider.review(call.startsWith("middle"), "See f.")
                    : turn.outputs().isEmpty() ? shell(Objects.requireNonNull(PATCHES.get(model(turn)))) : "SAY Done.";
        };
        provider.reviewer = provider.model;
        submit(victim, "cheap middle strong", "--check 'sleep 3; grep -q right f'");
        Awaitility.await("the first check")
                .atMost(Duration.ofMinutes(2))
                .until(() -> llm.command("task items " + victim).matches("(?s).*check/0 +Running.*"));
        kill(victim);

        var status = ended(victim);

        assertEquals("CheckFailedBefore Accepted",
                status.at("/proof/reason").asText() + " " + status.at("/proof/review").asText(), status::toString);
        assertTrue(llm.command("task diff " + victim).contains("+right\n"));
        // The leader is not needed for an answer that is under way. The other two lose it.
        var repeated = victim.equals("leader") ? List.<String>of() : killedAt;
        assertEquals(
                Stream.of("cheap 0", "cheap 1", "middle 0", "middle 1", "middle review", "strong 0", "strong 1",
                        "strong review")
                        .flatMap(call -> Collections.nCopies(repeated.contains(call) ? 2 : 1, call).stream())
                        .toList(),
                provider.served.stream().map(TurnFaultsIT::name).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader", "agent", "model-gateway"})
    void theBudgetHoldsForModelsThatNeverFinish(String victim) {
        provider.model = turn -> {
            if (turn.outputs().isEmpty() && model(turn).equals("strong") && killedAt.add("strong")) {
                kill(victim);
            }
            return shell("echo " + turn.outputs().size());
        };
        var name = "endless-" + victim;
        submit(name, "cheap strong", "--check 'grep -q right f' --tokens " + 30 * TOKENS_PER_CALL);

        var status = ended(name);

        assertEquals("Failed", status.path("phase").asText());
        assertEquals(10, provider.served.stream().filter(turn -> model(turn).equals("cheap")).count());
        // Nine tenths of the budget, and at most the call that was under way.
        assertTrue(Set.of(27, 28).contains(provider.served.size()), provider.served.size() + " calls");
    }

    private void submit(String name, String models, String options) {
        swarm.bash(
                "cd %s; swarm task submit --name %s --input . --tool shell --prompt Go. --in-turn --repairs 0 --model %s %s"
                        .formatted(project, name, models.replace(" ", " --model "), options))
                .ok();
    }

    private JsonNode ended(String task) {
        return Awaitility.await(task)
                .atMost(Duration.ofMinutes(8))
                .until(() -> llm.status(task), status -> status.has("finishedAt"));
    }

    private static String model(ScriptedProvider.Turn turn) {
        return turn.request().path("model").asText();
    }

    /** The candidate's model, and the number of the call or the word "review". */
    private static String name(ScriptedProvider.Turn turn) {
        return turn.isReview()
                ? (turn.prompt().contains("+right cheat") ? "middle" : "strong") + " review"
                : model(turn) + " " + turn.outputs().size();
    }

    private void awaitWholeSwarm() {
        llm.ready();
        Awaitility.await("all replicas").until(() -> MeshPods.of(swarm, "component=hivemind").ready());
    }

    private void kill(String victim) {
        if (victim.equals("leader")) {
            awaitWholeSwarm();
            MeshPods.of(swarm, "component=hivemind").named(llm.cluster().at("/mesh/leader").asText()).kill();
        } else {
            MeshPods.of(swarm, "component=" + victim).pods().getFirst().kill();
        }
    }
}

package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many agents share a provider's rate limit. */
@Tag("thorough")
class LlmLoadIT {
    private static final int AGENTS = 50;

    /** With a stated limit the provider refuses nothing. Without it, the gateway learns from its refusals. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noTaskSeesA429AndHigherPrioritiesGoFirst(boolean stated, @TempDir Path folder) throws IOException {
        try (var provider = new ScriptedProvider();
                var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data")).up()) {
            provider.perMinute = AGENTS;
            var llm = new LlmSwarm(swarm, "load").apply(
                    "topology: mesh\nreplicas: %d\nhiveMind: {replicas: 1}\nagentTemplate: {llm: %s}\nbudget: {%s}"
                            .formatted(AGENTS, provider.llm(), stated ? "requestsPerMinute: " + AGENTS : ""))
                    .ready();
            // Each task calls twice. All first calls fit into the first minute, and all second ones have to wait.
            var firstCalls = new CountDownLatch(AGENTS);
            provider.model = turn -> {
                firstCalls.countDown();
                Awaitility.await().until(() -> firstCalls.getCount() == 0);
                return turn.prompt();
            };
            llm.create(IntStream.range(0, AGENTS)
                    .mapToObj(n -> LlmSwarm.task("task-" + n,
                            "retries: {limit: 0}, heartbeatTimeout: 20s, priority: " + (n % 2 == 0 ? 10 : 90),
                            """
                                    for _ in 1 2; do curl -sS -o /dev/null -w '%%{http_code} ' "$OPENAI_BASE_URL/chat/completions" -H "Authorization: Bearer $OPENAI_API_KEY" \\
                                      -d '{"messages": [{"role": "user", "content": "SAY %s"}]}'; done
                                    """
                                    .formatted(n % 2 == 0 ? "low" : "high")))
                    .collect(Collectors.joining()));
            IntStream.range(0, AGENTS)
                    .forEach(n -> assertEquals("200 200", LlmSwarm.result(llm.ended("task-" + n)).strip()));
            var refusals = "the provider refused %s calls, which came up to %s ms too early".formatted(provider.refused,
                    provider.mostMillisTooEarly);
            assertEquals(stated, provider.refused.get() == 0, refusals);
            var waited = provider.served.stream().skip(AGENTS).map(ScriptedProvider.Turn::prompt).toList();
            // Calls that are admitted at the same moment may pass each other on their way.
            int high = Collections.frequency(waited.subList(0, AGENTS / 2), "SAY high");
            System.out.println(high + " of the first 25 waiting calls had the high priority; " + refusals);
            assertTrue(high >= 20, waited::toString);
        }
    }

    @Test
    void tenThousandPromptsOutliveTheLeaderAndOnlyCallsInFlightArePaidTwice(@TempDir Path folder) throws IOException {
        try (var provider = new ScriptedProvider();
                var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data")).up()) {
            provider.perMinute = 4_000;
            var llm = new LlmSwarm(swarm, "load")
                    .apply("topology: mesh\nreplicas: 10\nagentTemplate: {llm: " + provider.llm() + "}")
                    .ready();
            llm.create(LlmSwarm.task("many",
                    "subtasks: [{name: each, executor: llm, task: SAY fine, items: "
                            + IntStream.range(0, 10_000).mapToObj(n -> "n" + n).toList() + "}]",
                    "echo done"));
            Awaitility.await()
                    .atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(2))
                    .failFast(() -> assertFalse(llm.status("many").has("finishedAt"),
                            () -> llm.status("many").toString()))
                    .until(() -> provider.served.size() > 5_000);
            swarm.kubectl("-n", "load", "delete", "pod", llm.cluster().at("/mesh/leader").asText(), "--grace-period=0",
                    "--force", "--wait=false").ok();
            var status = Awaitility.await()
                    .atMost(Duration.ofMinutes(10))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> llm.status("many"), now -> now.has("finishedAt"));
            System.out.println(provider.served.size() + " calls, " + provider.refused + " refusals, "
                    + status.path("duration") + status.path("usage"));
            assertEquals("done", LlmSwarm.result(status).strip());
            assertEquals(10_000, provider.served.stream().map(ScriptedProvider.Turn::prompt).distinct().count());
            assertTrue(provider.served.size() <= 10_160);
        }
    }
}

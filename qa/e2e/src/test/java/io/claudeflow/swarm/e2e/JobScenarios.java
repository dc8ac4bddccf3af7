package io.claudeflow.swarm.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** The two jobs from Python and from the official client of MCP. {@code need_mcp_clients} of .ci/programs installs that client. */
abstract class JobScenarios {
    private static final String TO_CHECK = "swarm.claudeflow.io/to-check";
    private static final String PYTHON = "python \"$repository/qa/e2e/src/test/python/python_jobs.py\" ";
    private static final String MCP = "\"$SWARM_TEST_MCP_CLIENTS/current/bin/python\" \"$repository/qa/e2e/src/test/python/mcp_jobs.py\" ";

    private final ClientsSwarm clients;
    private Terminal project;

    JobScenarios(ClientsSwarm clients) {
        this.clients = clients;
        project = clients.terminal;
    }

    @BeforeEach
    void copyExamples(TestInfo test) {
        clients.provider.model = turn -> turn.prompt().matches("(?s).*(SAY|CALL) .*")
                ? ScriptedProvider.followPrompt(turn)
                : ExampleModel.reply(turn);
        project = clients.terminal.in(test.getTestMethod().orElseThrow().getName() + "/project");
        project.ok("cp -r \"$repository\"/examples/{shop/*.py,invoices} .");
    }

    @Test
    void pythonGetsAnAppliedPatchAndACheckedTable() {
        project.stdout(PYTHON + "jobs \"$repository/docs/guides/python.md\"").says("the jobs work");
    }

    @Test
    void aSignalSuspendsAJobAndThePrintedCommandGoesOnWithoutPayingAgain() {
        var answer = new CompletableFuture<String>();
        var calls = new AtomicInteger();
        clients.provider.model = _ -> {
            calls.incrementAndGet();
            return answer.join();
        };
        try {
            project.ok("""
                    printf 'text\\ninterrupted\\n' >rows.csv
                    swarm extract rows.csv --fields interrupted:boolean -o table.csv >log 2>&1 </dev/null &
                    echo $! >pid
                    """);
            await().atMost(Duration.ofMinutes(2)).until(() -> calls.get() > 0);
            project.ok(
                    """
                            kill "$(cat pid)"
                            until grep -q 'swarm task cancel' log; do sleep 0.1; done
                            k wait "swarmtask/$(sed -n 's/^task: //p' log)" --for='jsonpath={.status.observedGeneration}=2' --timeout=1m
                            cat log
                            """)
                    .says("is suspended");
        } finally {
            answer.complete("SAY {\"interrupted\": true}");
        }

        // The command swarm of this fixture adds the namespace itself.
        project.stdout("eval \"swarm $(grep -o 'task wait .*' log | sed 's/ --namespace clients//')\"; cat table.csv")
                .says("interrupted,true");
        assertEquals(1, calls.get());
    }

    @Test
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_MCP_CLIENTS", matches = ".+")
    void anAssistantGetsBothJobsWithinItsLimits() {
        project.stdout(MCP + "jobs").says("the jobs work");
    }

    @Test
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_MCP_CLIENTS", matches = ".+")
    void theCommandPythonAndMcpSubmitTheSameTasks() throws IOException {
        var command = project
                .value("""
                        swarm fix 'python3 -m unittest' --report ../fix.json >/dev/null
                        swarm fix 'python3 -m unittest' --prompt 'Refuse a negative price.' --candidates 1 --protect invoices/ --setup true \\
                          --timeout 5m --tokens 9000 --repairs 1 --require-proof --no-patch-review --report ../prompt.json >/dev/null
                        swarm extract invoices --fields 'payer, lines[](part, amount:number)' --report ../extract.json >/dev/null
                        python -c 'import json; print(*(json.load(open(f"../{job}.json"))["task"] for job in ("fix", "prompt", "extract")))'
                        """)
                .split(" ");
        var python = project.value(PYTHON + "same").split(" ");
        var mcp = project.value(MCP + "same").split(" ");

        for (int job = 0; job < 3; job++) {
            var expected = task(command[job]);
            assertTrue(expected.at("/spec/budget/tokens").asLong() > 0, expected::toString);
            assertEquals(expected, task(python[job]), "the task from Python");
            // An assistant's task always has the sandbox, and its list of borrowed files ends at the project's folder.
            var confined = task(mcp[job]);
            assertFalse(expected.path("spec").has("sandbox"));
            assertTrue(confined.withObjectProperty("spec").remove("sandbox").asBoolean());
            assertEquals(expected.withObjectProperty("spec").remove("borrow") == null,
                    confined.withObjectProperty("spec").remove("borrow") == null);
            // This assistant writes no file, so its results have not left the swarm.
            expected.withObject("/metadata/annotations").put("collected", false);
            assertEquals(expected, confined, "the task from MCP");
        }
    }

    /**
     * The spec, the labels and the annotations of a SwarmTask. The digest of the spec is left out, because the specs are compared themselves.
     * Of the time at which the result was collected, only the fact counts, and the count of rows to check loses its time.
     */
    private ObjectNode task(String name) throws IOException {
        var task = (ObjectNode) new ObjectMapper().readTree(project.value("k get swarmtask -o json " + name));
        task.withObjectProperty("metadata").retain("labels", "annotations");
        var annotations = task.withObject("/metadata/annotations");
        annotations.remove("swarm.claudeflow.io/spec-digest");
        annotations.put("collected", annotations.remove("swarm.claudeflow.io/collected") != null);
        annotations.optional(TO_CHECK)
                .ifPresent(count -> annotations.put(TO_CHECK, count.asText().replaceFirst(" \\S+$", "")));
        return task.retain("metadata", "spec");
    }
}

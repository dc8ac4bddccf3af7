package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Candidates as ordinary steps, retries with corrections, and tasks that are no SwarmTasks. */
abstract class RetryScenarios {
    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;

    RetryScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
        terminal = files.terminal;
    }

    @Test
    void aCorrectedCheckGivesThePatchAndRepeatsNoConversation() {
        files.candidates("echo wrong > f", "echo right > f", "echo other > g");
        terminal.ok("touch f");

        terminal.run("fix recheck --repairs 0 --candidates 3 --check 'echo no tests ran; exit 5'")
                .says("check failed, turn 2, 220 tokens: ended with exit code 5: no tests ran",
                        "To go on: swarm task retry recheck");
        terminal.run("swarm task items recheck").says("candidate/2", "5 Completed, 3 Failed\n");
        var logs = terminal.stdout("swarm task logs recheck --prefix");
        assertEquals(2 + 3, logs.lines().stream().filter(line -> line.matches(".*check/.*] no tests ran")).count(),
                () -> "the check runs twice on the input, and once on each patch, in " + logs);

        terminal.run("swarm task retry recheck --wait --check 'grep right f' > result")
                .says("has won, because it is the only candidate that passed the check.\nProven: the check fails without the patch, and passes with it.",
                        "It has changed f\nCalls: 6.",
                        "Cost: 0.00066", "git apply\n");
        assertEquals("(no output)\n", terminal.file("result"), "standard output has only the winner's answer");
        terminal.run("swarm task diff recheck").says("diff --git a/f", "+right\n");
        assertEquals(List.of("other", "right", "wrong"),
                Stream.of(0, 1, 2)
                        .flatMap(n -> files.addedLines("recheck --step candidate/" + n).stream())
                        .sorted()
                        .toList(),
                "each candidate keeps its patch");

        terminal.run("swarm task retry recheck --check true").says("a decision is final");
        terminal.run("fix recheck").says("already exists. Choose another name");
        // The task has recovered, so it is not listed among the problems.
        terminal.stdout("swarm status").doesNotSay("recheck");
        terminal.stdout("k get swarmtasks").doesNotSay("corrected");
        assertEquals(3 * 2, provider.served.size(), "each candidate has one conversation of two turns");
    }

    @Test
    @Tag("thorough")
    void candidatesContinueAfterASpentBudgetWithACorrectedSetup() {
        files.replies(shell("seq 999 > f"), shell("echo $TOOL >> f"), "SAY Done.");
        terminal.ok("touch f");
        terminal.run("fix spent --turns 1 --candidates 2 --on-exit true --check 'date +%N; grep 999 f && grep ready f'")
                .says("failed (Undecided)");
        terminal.run("swarm task retry spent --wait --turns 9 --setup 'export TOOL=ready'")
                .says("all 2 candidates that passed the check gave this patch");
        assertEquals(2 * 3, provider.served.size(), "no candidate repeats one of its three turns");
    }

    @Test
    @Tag("thorough")
    void aVoteOnAnswersCanBeRetriedToo() {
        terminal.run("swarm task submit --wait --name answers --candidates 3 --check false -- echo 42")
                .says("failed (Undecided)");
        terminal.run("swarm task retry answers --wait --check 'test $ANSWER = 42'").says("42\n", "has won");
    }

    /** The deadline ends the first run. It also applies to the retry, during which three commands have to start, even on a busy machine. */
    @Test
    @Tag("thorough")
    void aRetryVoidsAnOpenApproval() {
        files.replies(shell("echo $TOOL"), "SAY LAST");
        terminal.ok("create void 'executor: llm, task: Go., tools: [shell], approve: [shell], deadline: 30s'");
        var firstCall = awaitCallToApprove("void");
        terminal.run("ended void").says("deadline");

        terminal.ok("swarm task retry void --setup 'export TOOL=other'");
        var secondCall = awaitCallToApprove("void");
        terminal.run("swarm task approve void " + firstCall).says("no call with the id");
        terminal.ok("swarm task approve void " + secondCall);
        terminal.run("ended void").says("Completed", "other");
    }

    /** Returns the id of the call, which is the last word of the task's message. */
    private String awaitCallToApprove(String task) {
        terminal.ok("k wait --for=condition=InputRequired swarmtask/" + task);
        var message = files.status(task).path("message").asText();
        return message.substring(message.lastIndexOf(' ') + 1);
    }

    @Tag("thorough")
    @Test
    void aPipelineKeepsWhatCameBeforeItsTypoAndADeletedArtifactIsGone() {
        terminal.ok("""
                cat > pipeline.yaml <<'END'
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: pipeline}
                spec:
                  retries: {limit: 0}
                  artifacts: [out]
                  subtasks:
                    - {name: fetch, task: mkdir out; seq 3 > out/raw.csv; chmod +x out/raw.csv}
                    - {name: clean, dependsOn: [fetch], task: mv out/raw.csv out/clean.csv}
                    - {name: list, dependsOn: [clean], task: sl -F out}
                END
                swarm apply -f pipeline.yaml
                """);
        terminal.run("ended pipeline").says("Failed");

        retryPipelineWith("seq 3", "seq 4").says("subtasks.fetch has completed");
        retryPipelineWith("limit: 0", "limit: 1").says("spec.retries differs");
        // The list has only the renamed file, and its star means that the file is still executable.
        retryPipelineWith("sl -F", "ls -F").says("\nclean.csv*\nswarmtask/pipeline is complete");

        var status = files.status("pipeline");
        assertEquals(3 + 1, status.path("attempts").asInt(), "only the corrected step runs twice");
        assertEquals("{\"subtasks.list\":\"ls -F out\"}", status.path("corrections").toString(),
                "the status records the correction");
        terminal.run("swarm task download " + files.uid("pipeline") + " --to got").says("got/out/clean.csv\n1 file");
        // A copy of the task has the correction too.
        terminal.run("swarm task submit --wait --from pipeline").says("clean.csv*");
    }

    private Text retryPipelineWith(String old, String replacement) {
        return terminal
                .run("sed 's/%s/%s/' pipeline.yaml | swarm task retry pipeline --wait -f -".formatted(old,
                        replacement));
    }

    @Tag("thorough")
    @Test
    void aDelegatedAgentReadsTheInputsAndItsLostEditsAreWarnedOf() {
        provider.model = turn -> turn.prompt().startsWith("Child")
                ? turn.outputs().isEmpty() ? shell("cat style; echo x > lost") : "SAY " + turn.outputs()
                : List.of(ScriptedProvider.call("run_tasks", Map.of("tasks", List.of(Map.of("task", "Child")))),
                        shell("printf 'key=***\\nnew' > config"), "SAY " + turn.outputs()).get(turn.outputs().size());
        terminal.ok("k create configmap delegated --from-literal=style=brief --from-literal=config=key="
                + ScriptedProvider.KEY);
        terminal.run(
                """
                        task delegates 'executor: llm, task: Go., tools: [shell, tasks], inputs: [{configMap: {name: delegated}}],
                          environment: [{name: KEY, valueFrom: {secretKeyRef: {name: llm-key, key: apiKey}}}]'
                        """)
                .says("Completed", "lost]", "brief", "not in the patch");
        terminal.ok("swarm task diff delegates").says("+new").doesNotSay("***");
    }

    @Tag("thorough")
    @Test
    void everyCommandFindsATaskThatCameOverHttp() {
        var task = """
                {"name": "by HTTP", "task": "exit 17", "retries": {"limit": 0}, "consensus": {"check": {"task": "false"}}}""";
        var uid = post("/tasks", task).json().path("uid").asText();
        terminal.exitsWith(17, "swarm task wait 'by HTTP'").says("warning: consensus has no effect");

        // A repeated request for the same retry counts once, so the correction is the third attempt.
        for (int repeated = 0; repeated < 2; repeated++) {
            post("/tasks/" + uid + "/retry", "{\"generation\": 1}");
            terminal.exitsWith(17, "swarm task wait " + uid);
        }
        terminal.run("swarm task retry 'by HTTP' --wait -f - <<<'echo corrected'").says("corrected\n", "at attempt 3");
        terminal.run("swarm task logs 'by HTTP'").says("corrected\n");
        terminal.run("swarm task graph " + uid).says("applies only to SwarmTasks");

        post("/tasks", task);
        terminal.run("swarm task cancel 'by HTTP'").says("several tasks are called");
    }

    @Tag("thorough")
    @Test
    void aWrongRowIsAskedAgainAndReplacesItsKeptResult() {
        terminal.ok("printf 'name\\nAnn\\nBob\\nCem\\n' > rows.csv");
        var submit = "swarm task submit --wait --rows rows.csv --reuse redone --prompt Who? ";
        answerRowsWith("first");
        terminal.ok(submit + "--name redone --combine Together?").says("3 times first");

        answerRowsWith("second");
        terminal.run("swarm task retry redone --item 2 --item 9").says("no item or subtask called '9'");
        terminal.ok("swarm task retry redone --item 2 --wait").says("1 times second");
        assertEquals(4 + 2, provider.served.size(), "only the row and the combined question are asked again");
        terminal.ok(submit).says("Ann,first", "Bob,second", "3 reused");
        terminal.stdout("k get swarmtask redone -o jsonpath={.spec.rerun}").doesNotSay("items");
        terminal.run("swarm task retry redone").says("nothing of the task has failed");

        answerRowsWith("third");
        terminal.ok("swarm task retry redone --all --wait").says("3 times third");
        terminal.ok(submit).says("Ann,third", "Bob,third", "3 reused");
    }

    /** The answer to the combined question says how many rows have that word. */
    private void answerRowsWith(String word) {
        provider.model = turn -> turn.prompt().contains("Together?")
                ? "SAY " + (turn.prompt().split("answer-" + word, -1).length - 1) + " times " + word
                : "SAY " + word + " answer-" + word;
    }

    @Tag("thorough")
    @Test
    void anItemWhoseRetryHasFailedDoesNotFallBackToItsKeptResult() {
        var uid = post("/tasks",
                """
                        {"reuse": "attempts", "retries": {"limit": 0}, "subtasks": [
                          {"name": "list", "task": "echo a; echo b"},
                          {"name": "count", "itemsFrom": "list", "task": "test $SWARM_ATTEMPT != 2 && echo $ITEM-$SWARM_ATTEMPT"}]}""")
                .json()
                .path("uid")
                .asText();
        terminal.ok("swarm task wait " + uid).says("a-1", "b-1");
        post("/tasks/" + uid + "/retry", "{\"items\": [\"c\"]}").says("422", "no item or subtask called 'c'");
        terminal.exitsWith(1, "swarm task retry --wait --item count/b " + uid);
        terminal.ok("swarm task retry --wait " + uid).says("a-1", "b-3");
        // The items of a list that is made again still take their kept results, except with --all.
        terminal.ok("swarm task retry --wait --item list " + uid).says("a-1", "b-3");
        terminal.ok("swarm task retry --wait --all " + uid).says("a-5", "b-5");
    }

    /** Calls the hive-mind's HTTP API through {@code swarm proxy}. */
    private Text post(String path, String json) {
        return terminal.stdout("""
                coproc swarm proxy --until-eof
                read -ru "$COPROC" line; eval "$line"
                curl -sS -H "Authorization: Bearer $SWARM_TOKEN" "$SWARM_URL/hivemind/v1%s" -d '%s'
                # Without this line, bash would replace itself by curl, which closes the input of the proxy and ends it.
                exit
                """.formatted(path, json));
    }
}

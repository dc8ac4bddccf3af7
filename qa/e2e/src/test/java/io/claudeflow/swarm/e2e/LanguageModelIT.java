package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.LlmSwarm.result;
import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The gateway and the executor llm, with a scripted provider. */
@OnSharedSwarm
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LanguageModelIT {
    private final ScriptedProvider provider = new ScriptedProvider();
    private final LlmSwarm llm;

    LanguageModelIT(LocalSwarm swarm) throws IOException {
        llm = new LlmSwarm(swarm, "language-models")
                .apply("""
                        topology: hierarchical
                        replicas: 2
                        hiveMind: {replicas: 1}
                        memory: {replication: 1}
                        agentTemplate:
                          llm: {endpoint: '%s', model: scripted, secretRef: {name: llm-key}, options: {max_tokens: 10}, prices: {scripted: {input: 1000, output: 5000}}}
                          types: {coder: {llm: {api: messages}}}
                        """
                        .formatted(provider.endpoint()));
        llm.create(
                "---\n{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmAgent, metadata: {name: own}, spec: {type: researcher, llm: {api: responses}}}");
        llm.ready();
    }

    @AfterAll
    void end() {
        llm.close();
        provider.close();
    }

    @BeforeEach
    void followPrompts() {
        provider.model = ScriptedProvider::followPrompt;
        provider.served.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"coordinator", "coder", "researcher"})
    void aConversationUsesItsToolsInEachApi(String type) {
        var status = llm.run("tools-" + type,
                "executor: llm, agentType: " + type + ", tools: [shell, memory], answer: {type: integer}",
                call("shell", Map.of("command", "echo 41 > n; seq 100000")),
                call("shell", Map.of("command", "echo $(($(cat n) + 1))")),
                call("write_memory", Map.of("key", "sums/" + type, "text", "LAST")),
                call("read_memory", Map.of("key", "sums/" + type)), "SAY LAST");
        assertEquals("42", result(status));
        assertEquals(List.of(5, 500, 50),
                Stream.of("calls", "inputTokens", "outputTokens")
                        .map(field -> status.path("usage").path(field).asInt())
                        .toList());
    }

    @Test
    void aCallWaitsForApprovalWithoutAnAgentAndTheConversationCanBeRead(@TempDir Path folder) {
        var file = folder.resolve("made");
        llm.create(LlmSwarm.task("careful", "executor: llm, tools: [shell], approve: [shell], sandbox: false",
                call("shell", Map.of("command", "echo first >> " + file)) + "\n"
                        + call("shell",
                                Map.of("command", "echo second >> " + file + "; cat " + file + "; seq 5000 >&2"))
                        + "\nSAY LAST"));
        var first = llm.asks("careful", "");
        assertTrue(first.contains("echo first") && llm.status("careful").path("phase").asText().equals("Suspended"),
                first);
        assertTrue(llm.command("task chat careful").contains("needs approval"));
        llm.command("task reject careful --reason 'Not that one.'");
        assertTrue(llm.asks("careful", first).contains("echo second") && !Files.exists(file));
        llm.command("task approve careful");
        assertTrue(result(llm.ended("careful")).startsWith("second\n1\n2"));
        var chat = llm.command("task chat careful --follow");
        assertTrue(chat.contains("Not that one.") && chat.contains("shell returned:\n  second")
                && chat.contains("Calls: 3. Tokens: 300 input"), chat);
    }

    @Test
    void aCoordinatorDelegatesAndItsBudgetCountsTheOthers() {
        var status = llm.run("delegates", "executor: llm, agentType: coordinator",
                call("run_tasks",
                        Map.of("tasks",
                                List.of(Map.of("task", "SAY one", "agentType", "coder"), Map.of("task", "SAY two")))),
                "SAY LAST");
        assertEquals("Result of task 1:\none\n\nResult of task 2:\ntwo", result(status));
        assertEquals(4, status.at("/usage/calls").asInt());
    }

    @Test
    void aBudgetStopsTwoAgentsThatKeepAskingEachOther() {
        provider.model = turn -> call("ask_agent", Map.of("agent",
                turn.request().toString().contains("role is coder") ? "coordinator" : "coder", "question", "And you?"));
        var status = llm.run("endless", "executor: llm, agentType: coder, tools: [agents], budget: {tokens: 1000}",
                "Ask.");
        assertEquals("BudgetSpent", LlmSwarm.condition(status, "Failed").path("reason").asText(), status::toString);
        assertTrue(status.path("message").asText().startsWith("the task's budget of 1000 tokens is spent (1100"),
                status::toString);
        assertEquals(10, provider.served.size());
    }

    @Test
    void threeModelsAgreeAndGetOnlyRepeatableTools() {
        assertEquals("{\"holds\":true}", result(llm.run("agree",
                "executor: llm, strategy: consensus, consensus: {close: deadline}, tools: [shell, findings], answer: {type: object}",
                "SAY {\"holds\": true}")));
        assertEquals(Collections.nCopies(3, List.of("recall_findings")),
                provider.served.stream().map(turn -> turn.request().path("tools").findValuesAsText("name")).toList());
    }

    @Test
    void aScriptSpendsItsBudgetAndNeverSeesTheProvidersKey() throws IOException {
        var status = llm.run("script", "budget: {tokens: 200}", """
                ask() { curl -sS "$OPENAI_BASE_URL/chat/completions" -H "Authorization: Bearer $OPENAI_API_KEY" \\
                  -d '{"messages": [{"role": "user", "content": "SAY hi"}]'"$1}" "${@:2}"; }
                env >&2; ask ', "echo_key": true' >&2
                for _ in 1 2 3; do ask '' --fail -o /dev/null || exit; done
                """);
        assertEquals(List.of("BudgetSpent", "1", "2"),
                List.of(LlmSwarm.condition(status, "Failed").path("reason").asText(),
                        status.path("attempts").asText(), status.at("/usage/calls").asText()));
        var log = llm.command("task logs script");
        assertTrue(log.contains("ANTHROPIC_BASE_URL=") && log.contains("Incorrect API key: Bearer ***"), log);
        // The key may be only in the Secret, as the API server and the model gateway's mount have it.
        var found = llm.swarm()
                .bash("grep -rlF " + ScriptedProvider.KEY + " " + llm.swarm().dataDirectory())
                .out()
                .lines()
                .toList();
        assertTrue(
                !found.isEmpty()
                        && found.stream()
                                .allMatch(file -> file.endsWith("/apiKey") || file.endsWith("/data/journal/journal")),
                found::toString);
    }

    @Test
    void aJobHasTheModelTooAndAMisspeltToolIsNamed() {
        assertEquals("from a Job", result(llm.run("job", "executor: llm, execution: job", "SAY from a Job")));
        var status = llm.run("misspelt", "executor: llm, tools: [shel]", "SAY no");
        assertTrue(status.path("message").asText().startsWith("tools: 'shel' is neither a built-in tool"),
                status::toString);
        assertEquals(1, status.path("attempts").asInt());
    }

    @Test
    void aLastPromptGetsAllResultsOfTheItems() {
        var items = IntStream.range(0, 30).mapToObj(item -> "n" + item).toList();
        var status = llm.run("summaries", "executor: llm, subtasks: [{name: each, executor: shell, items: " + items
                + ", task: 'printf summary-of-%s%01500d $ITEM 0'}]", "SAY done");

        assertEquals("done", result(status));
        assertEquals(31, provider.served.getLast().request().toString().split("summary-of-", -1).length);
        assertFalse(status.has("warnings"), status::toString);
    }

    @Test
    void anAnswerThatRepeatsMaskedTextSaysSo() {
        llm.create("---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {user: zebra}}");
        var status = llm.run("masked",
                "executor: llm, tools: [shell], environment: [{name: KEY, valueFrom: {secretKeyRef: {name: login, key: user}}}]",
                call("shell", Map.of("command", "echo $KEY.log")), "SAY LAST");

        assertEquals("***.log", result(status));
        assertTrue(status.path("warnings").toString().contains("the variable KEY"), status::toString);
    }

    @Test
    void aCallOutlivesTheNeuralServiceAndARolloutOfTheGateway() {
        var released = new CompletableFuture<String>();
        provider.model = turn -> turn.prompt().contains("slowly") ? released.join() : "SAY at once";
        llm.create(LlmSwarm.task("in-flight", "executor: llm, agentType: coder", "Answer slowly."));
        Awaitility.await().until(() -> provider.served.size() == 1);

        llm.swarm().bash("k() { kubectl -n " + llm.namespace() + " \"$@\"; }\n" + """
                old=$(k get pods -l component=model-gateway -o name)
                k delete pod llm-neural-0 --grace-period=0 --force --wait=false
                k patch swarmcluster llm --type merge -p '{"spec": {"budget": {"tokens": 99000000}}}'
                until [ -n "$(k get $old -o 'jsonpath={.metadata.deletionTimestamp}')" ]; do sleep 0.2; done
                """).ok();
        assertEquals("at once", result(llm.run("meanwhile", "executor: llm, agentType: researcher", "Answer.")));
        released.complete("SAY in the end");

        var status = llm.ended("in-flight");
        assertEquals(List.of("in the end", 1, 2),
                List.of(result(status), status.at("/usage/calls").asInt(), provider.served.size()));
    }

    @Test
    void aRetryAfterASpentQuotaContinuesTheConversation(@TempDir Path folder) throws IOException {
        provider.model = turn -> turn.outputs().isEmpty()
                ? ScriptedProvider.followPrompt(turn)
                : "FAIL 429 insufficient_quota";
        var failed = llm.run("quota", "executor: llm, tools: [shell], sandbox: false, retries: {limit: 0}",
                call("shell", Map.of("command", "echo ran >> " + folder.resolve("runs"))), "SAY done");
        assertTrue(failed.path("message").asText().contains("quota or credit is spent"), failed::toString);
        followPrompts();
        assertEquals("done\n", llm.command("task retry quota --wait"));
        assertEquals(List.of("ran"), Files.readAllLines(folder.resolve("runs")));
        assertEquals("done\n", llm.command("task retry quota --all --wait"));
        assertEquals(List.of("ran", "ran"), Files.readAllLines(folder.resolve("runs")));
    }

    @Test
    void aSpentQuotaStopsTheItemsAtOnce() {
        provider.model = _ -> "FAIL 429 enforced_spend_limit_reached";
        var failed = llm.run("spent",
                "subtasks: [{name: list, task: 'seq 40'}, {name: each, executor: llm, itemsFrom: list, task: SAY fine}]",
                "echo done");
        assertTrue(failed.path("message").asText().contains("quota or credit is spent"), failed::toString);
        assertTrue(provider.served.size() < 40, () -> provider.served.size() + " calls");
    }

    @Test
    void anAnswerThatCannotBeStoredNamesTheLimit() {
        provider.model = _ -> "SAY " + "word ".repeat(250_000);
        var failed = llm.run("huge", "executor: llm", "Write a lot.");
        assertTrue(failed.path("message").asText().contains("the limit is 1 MiB"), failed::toString);
    }

    @Test
    void itemsKeepToTheirBudgetAndAfterItIsRaisedNoneIsPaidTwice() {
        var failed = llm.run("raised",
                "budget: {tokens: 2000}, subtasks: [{name: list, task: 'seq -f path-%g 100'}, {name: each, executor: llm, itemsFrom: list, task: SAY fine}]",
                "echo done");
        assertTrue(failed.path("message").asText().contains("budget of 2000 tokens is spent (2090"), failed::toString);
        assertEquals("done\n", llm.command("task retry raised --tokens 20000 --wait"));
        assertEquals(Collections.nCopies(100, 2),
                provider.served.stream().map(turn -> turn.prompt().split("path-", -1).length).toList());
        assertEquals(15, llm.status("raised").at("/usage/cost").asDouble());
        var usage = llm.command("usage");
        assertTrue(usage.matches("(?s).*\nscripted .*\nraised +100 +10,000 +0 +1,000 +15.00\n.*"), usage);
    }

    @Test
    void anAgentConductsManyConversationsAndStillRunsAScript() {
        var released = new CompletableFuture<String>();
        provider.model = _ -> released.join();
        llm.create(LlmSwarm.task("many", "agentType: coder, subtasks: [{name: each, executor: llm, task: Wait., items: "
                + IntStream.range(0, 40).mapToObj(item -> "n" + item).toList() + "}]", "echo all"));
        Awaitility.await().until(() -> provider.served.size() == 40);
        assertEquals("beside", result(llm.run("beside", "agentType: coder", "echo beside")).strip());
        assertEquals(40, provider.served.size());
        released.complete("SAY fine");
        assertEquals("all", result(llm.ended("many")).strip());
    }

    private void answerInTurn(String... answers) {
        var next = new AtomicInteger();
        provider.model = turn -> "SAY " + (turn.prompt().startsWith("Others have answered")
                ? "{\"reason\": \"It is plain.\", \"best\": " + (turn.prompt().contains("answer 2\">\nParis\n") ? 2 : 1)
                        + "}"
                : answers[next.getAndIncrement() % answers.length]);
    }

    @Test
    void answersThatDifferAreATieUnlessTheModelsJudgeThem() {
        answerInTurn("Paris.", "Paris", "**Paris**");
        var tie = llm.run("tie", "executor: llm, strategy: consensus, retries: {limit: 0}", "Capital?")
                .path("message")
                .asText();
        assertTrue(tie.contains("consensus.compareField") && tie.contains("consensus.judge"), tie);
        assertEquals("Paris\n", llm.command("task submit --name judged --wait --prompt Capital? --candidates 3"));
        var judges = provider.served.stream()
                .map(ScriptedProvider.Turn::prompt)
                .filter(prompt -> prompt.startsWith("Others"))
                .toList();
        assertTrue(judges.size() >= 2 && Set.copyOf(judges).size() == judges.size()
                && judges.stream().allMatch(prompt -> prompt.split("Paris", -1).length == 3), judges::toString);
        var explained = llm.command("decision explain " + llm.status("judged").path("decisionId").asText());
        assertTrue(explained.contains("It is plain."), explained);
    }

    @Test
    void equalVerdictsWithDifferentReasonsAgree() {
        answerInTurn("{\"ok\": false, \"why\": \"a\"}", "{\"ok\": true, \"why\": \"b\"}",
                "{\"ok\": true, \"why\": \"c\"}");
        assertTrue(result(llm.run("verdicts",
                "executor: llm, strategy: consensus, consensus: {compareField: ok}, answer: {type: object}", "Is it?"))
                .contains("true"));
    }

    @Test
    void theCheckMakesOneCallAndSaysWhatToChange() {
        provider.model = _ -> call("shell", Map.of("command", "date"));
        assertTrue(llm.command("llm check").startsWith("The model scripted has called the tool"));
        provider.model = _ -> "FAIL 400 Function tools are not supported here. Use /v1/responses.";
        var refused = llm.swarm().bash("! swarm llm check -n " + llm.namespace()).ok().out();
        assertTrue(refused.contains("set llm.api: responses"), refused);
        assertEquals(2, provider.served.size());
    }
}

package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tasks that select their own models. The suite has a SwarmCluster of its own, whose default is the model {@code strong}. Each model has its own
 * provider and key.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ModelScenarios {
    private static final String ANSWER = "SAY {\"amount\": 12}";
    private static final String APPLY = """
            swarm apply -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: c},
              spec: {topology: mesh, replicas: 2, hiveMind: {replicas: 1}, memory: {replication: 1}, neural: {enabled: false}}}"
            """;
    final FilesSwarm files;
    /** It works in the suite's namespace. {@code $CHEAP} and {@code $STRONG} are the options for those models. */
    final Terminal terminal;
    final ScriptedProvider cheap;
    final ScriptedProvider strong;
    /** A server that the swarm has no key for. */
    final ScriptedProvider elsewhere;

    ModelScenarios(FilesSwarm files) throws IOException {
        this.files = files;
        cheap = provider("cheap");
        strong = provider("strong");
        elsewhere = provider("strong");
        terminal = files.terminal
                .with("""
                        namespace=models; export CHEAP_KEY=%s STRONG_KEY=%s
                        CHEAP='--model cheap --endpoint %s --key-env CHEAP_KEY'; STRONG='--model strong --endpoint %s --key-env STRONG_KEY'
                        extract() { printf 'text\\ntwelve\\n' > "$1.csv"; swarm extract "$1.csv" --fields amount:number --prompt "$@"; }
                        """
                        .formatted(cheap.validKey, strong.validKey, cheap.endpoint(), strong.endpoint()));
    }

    private ScriptedProvider provider(String model) throws IOException {
        var provider = new ScriptedProvider(files.address);
        provider.listedModels = List.of(model);
        provider.validKey = "sk-key-of-" + model;
        return provider;
    }

    /** Whether a job may replace a key. */
    abstract boolean isLocal();

    @BeforeAll
    void start() {
        terminal.ok("kubectl create namespace models; " + APPLY);
        strong.model = _ -> ScriptedProvider.shell("date");
        terminal.ok(
                "swarm llm use ${STRONG#--model } --wait-timeout 5m; k wait --for=condition=Ready swarmcluster/c --timeout=5m");
    }

    @BeforeEach
    void forgetCalls() {
        for (var provider : List.of(cheap, strong, elsewhere)) {
            provider.served.clear();
            provider.keys.clear();
            provider.model = _ -> ANSWER;
        }
    }

    @AfterAll
    void stop() {
        try (cheap; strong; elsewhere) {
            terminal.ok("kubectl delete namespace models --wait=false");
        }
    }

    private String pods(String component) {
        return terminal.value("k get pods -l component=" + component
                + " -o 'jsonpath={.items[*].metadata.uid} {.items[*].status.containerStatuses[*].restartCount}'");
    }

    private static List<String> askedModels(ScriptedProvider provider) {
        return provider.served.stream().map(turn -> turn.request().path("model").asText()).toList();
    }

    @Test
    void aCheapModelFixesWhatTheStrongOneReviewsAndIsPassedOverIfItsProviderFails() {
        Function<ScriptedProvider.Turn, String> fixes = turn -> turn.outputs().isEmpty()
                ? ScriptedProvider.shell("echo right > f")
                : "SAY Fixed.";
        cheap.model = fixes;
        strong.model = fixes;
        var fix = "swarm fix 'grep -q right f' $CHEAP $STRONG";

        var name = terminal.value("echo wrong > f; " + fix + " 2>&1 | sed -n 's/^task: //p'");
        assertEquals(List.of("cheap", "cheap"), askedModels(cheap));
        assertEquals(List.of(true), strong.served.stream().map(ScriptedProvider.Turn::isReview).toList());
        terminal.ok("swarm task continue " + name + " --wait 'Explain it.'")
                .says("its conversation began with cheap at another provider");

        cheap.model = _ -> "FAIL 400 The account is closed.";
        terminal.ok(fix).says("candidate/0 (cheap) was passed over", "The account is closed", "+right");
    }

    @Test
    void tasksWithDifferentModelsRunSideBySideAndRestartNoAgent() {
        terminal.run("swarm llm remove cheap");
        var agents = pods("agent");
        // The first task's call stays open until the second task's model has been connected and called.
        strong.model = _ -> {
            Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> !cheap.served.isEmpty());
            return "SAY from strong";
        };
        terminal.ok("swarm task submit --name first --model strong --prompt 'Ask strong.'");
        Awaitility.await().until(() -> !strong.served.isEmpty());

        terminal.ok("extract side $CHEAP").says("with the model cheap at " + cheap.endpoint(), "twelve,12");

        terminal.ok("ended first").says("Completed", "from strong");
        assertEquals(List.of("cheap"), askedModels(cheap));
        assertEquals(List.of("strong"), askedModels(strong));
        assertEquals(Set.of(cheap.validKey), cheap.keys);
        assertEquals(Set.of(strong.validKey), strong.keys);
        assertEquals(agents, pods("agent"));
        terminal.ok("extract again $CHEAP").doesNotSay("Waiting for");
        terminal.ok("swarm status").says("MODELS  strong (default); ", "cheap");
    }

    @Test
    void aKeptAnswerBelongsToTheModelThatGaveIt() {
        cheap.model = _ -> "SAY {\"amount\": 7}";
        terminal.ok("extract kept").says("twelve,12");
        terminal.ok("extract kept $CHEAP").says("twelve,7");
        // This lists the default model under its name, and the job uses the last.
        terminal.ok("extract kept $CHEAP $STRONG").says("twelve,12");
        terminal.ok("extract kept --model cheap").says("twelve,7");
        assertEquals(List.of(1, 1), List.of(cheap.served.size(), strong.served.size()));
    }

    @Test
    void scriptsAndDelegatedTasksUseTheTasksModel() {
        terminal.ok("extract connect $CHEAP");
        cheap.model = turn -> turn.prompt().startsWith("Delegate") && turn.outputs().isEmpty()
                ? ScriptedProvider.call("run_tasks", Map.of("tasks", List.of(Map.of("task", "Child"))))
                : "SAY from cheap";
        terminal.ok("swarm task submit --wait --model cheap --tool tasks --prompt Delegate.");
        terminal.ok("swarm task submit --wait --model cheap - <<'END'\n" + callingScript("{}") + "END")
                .says("from cheap");
        assertEquals(Collections.nCopies(5, "cheap"), askedModels(cheap));
        assertEquals(List.of(), strong.served);
    }

    /** A script that calls a model through its agent, with these further headers. */
    private static String callingScript(String headers) {
        return """
                #!/usr/bin/env python3
                import json, os, urllib.request
                headers = {"Authorization": "Bearer " + os.environ["OPENAI_API_KEY"], **%s}
                body = json.dumps({"model": "any", "messages": [{"role": "user", "content": "Hello."}]}).encode()
                print(urllib.request.urlopen(urllib.request.Request(os.environ["OPENAI_BASE_URL"] + "/chat/completions", body, headers)).read())
                """
                .formatted(headers);
    }

    @Test
    void aTaskInTurnKeepsTheDefaultModelsThatItGot() {
        cheap.model = strong.model = _ -> ScriptedProvider.shell("date");
        terminal.ok("swarm llm use ${CHEAP#--model } strong")
                .says("Models: cheap, then strong", "Calling cheap", "Calling strong");
        try {
            terminal.ok(
                    """
                            k create configmap code --from-literal=f=wrong
                            create turns "executor: llm, task: Fix it., tools: [shell], inputs: [{configMap: {name: code}}], strategy: consensus, agentType: nobody,
                              consensus: {inTurn: true, repairs: 0, patchReview: false, check: {task: grep right f}}"
                            k wait --for=condition=Accepted swarmtask/turns
                            """);
            terminal.ok(APPLY + "swarm status").says("MODELS  cheap, then strong");
        } finally {
            terminal.ok("swarm llm use strong");
        }
        forgetCalls();
        cheap.model = turn -> turn.outputs().isEmpty() ? ScriptedProvider.shell("echo other > f") : "SAY Done.";
        strong.model = turn -> turn.outputs().isEmpty() ? ScriptedProvider.shell("echo right > f") : "SAY Done.";

        terminal.ok("k patch swarmtask turns --type merge -p '{\"spec\": {\"agentType\": null}}'; ended turns")
                .says("Completed");

        assertEquals(List.of("cheap", "cheap"), askedModels(cheap));
        assertEquals(List.of("strong", "strong"), askedModels(strong));
    }

    @Test
    void anUnknownNameIsRefusedWithTheKnownOnes() {
        terminal.ok("extract known $CHEAP");
        terminal.exitsWith(2, "swarm task submit --model chaep --prompt Go.")
                .says("no language model 'chaep'", "cheap");
        terminal.exitsWith(2, "extract known --model chaep").says("no language model 'chaep'", "cheap");
        terminal.ok(
                """
                        create unknown 'executor: llm, task: Go., languageModels: [chaep]'
                        k wait --for=condition=Accepted=false swarmtask/unknown; k get swarmtask unknown -o yaml; k delete swarmtask unknown
                        """)
                .says("spec.languageModels", "'chaep'");
        post("{\"executor\": \"llm\", \"task\": \"Go.\", \"languageModels\": [\"chaep\"]}")
                .says("no language model 'chaep'", "cheap", "who may change the SwarmCluster");
        post("{\"executor\": \"llm\", \"task\": \"Go.\", \"languageModels\": [\"cheap\"]}").says("Completed");
        assertEquals(List.of("cheap", "cheap"), askedModels(cheap));
    }

    /** Submits a task over HTTP, with only a token of the ServiceAccount c-user, and waits for its end. */
    Text post(String task) {
        return terminal
                .ok("""
                        coproc swarm proxy --until-eof
                        read -ru "$COPROC" line; eval "$line"
                        curl -sS -H "Authorization: Bearer $SWARM_TOKEN" "$SWARM_URL/hivemind/v1/tasks?wait=60s" -d '%s'
                        # Without this line, bash would replace itself by curl, which ends the proxy.
                        exit
                        """
                        .formatted(task));
    }

    @Test
    void aWrongModelStopsOnlyItsOwnJob() {
        terminal.exitsWith(2, "extract wrong --model chaep --endpoint " + cheap.endpoint() + " --key-env CHEAP_KEY")
                .says("does not list the model chaep", "llm remove", "chaep --cluster c");
        terminal.ok("k wait --for=condition=LlmReady swarmcluster/c --timeout=1m; swarm llm remove chaep");
        assertEquals(List.of(), cheap.served);
    }

    @Test
    void commandsThatConnectAtTheSameTimeLoseNoModel() throws IOException {
        try (var one = provider("one"); var two = provider("two")) {
            one.model = two.model = _ -> ANSWER;
            terminal.ok("""
                    KEY=%s extract one --model one --endpoint %s --key-env KEY & first=$!
                    KEY=%s extract two --model two --endpoint %s --key-env KEY
                    wait $first; swarm llm remove one; swarm llm remove two
                    """.formatted(one.validKey, one.endpoint(), two.validKey, two.endpoint()));
            assertEquals(List.of(List.of("one"), List.of("two")), List.of(askedModels(one), askedModels(two)));
        }
    }

    @Test
    void aNewKeyIsUsedOrStopsTheJobBeforeAnyCall() throws IOException {
        try (var rotating = provider("rotating")) {
            rotating.model = _ -> ANSWER;
            var model = " --model rotating --endpoint " + rotating.endpoint() + " --key-env KEY";
            terminal.ok("KEY=" + rotating.validKey + " extract old" + model);
            for (var job : List.of("extract new", "swarm fix 'test -e done' --candidates 1")) {
                rotating.validKey += "-next";
                rotating.keys.clear();
                rotating.model = turn -> job.startsWith("extract")
                        ? ANSWER
                        : turn.outputs().isEmpty() && turn.request().has("tools")
                                ? ScriptedProvider.shell("touch done")
                                : "SAY Done.";
                var command = "export KEY=" + rotating.validKey + "; " + job + model;
                if (isLocal()) {
                    terminal.ok(command).says("The key in KEY replaces");
                } else {
                    terminal.exitsWith(2, command).says("is not the one in KEY", "llm use", "--keep-default rotating");
                }
                assertEquals(isLocal() ? Set.of(rotating.validKey) : Set.of(), rotating.keys);
            }
            rotating.model = _ -> ScriptedProvider.shell("date");
            terminal.ok("KEY=" + rotating.validKey + " swarm llm use --keep-default" + model.replace(" --model", ""))
                    .says("has called the tool");
            terminal.ok("swarm llm remove rotating");
        }
    }

    @Test
    void noTaskSendsAStoredKeyElsewhere() {
        var own = "{\"name\": \"strong\", \"endpoint\": \"" + elsewhere.endpoint() + "\", \"secretRef\": {\"name\": \""
                + secretOfDefault() + "\"}}";
        post("{\"executor\": \"llm\", \"task\": \"Go.\", \"languageModels\": [" + own + "]}").says("languageModels[0]")
                .doesNotSay("\"phase\"");
        post("{\"executor\": \"llm\", \"task\": \"Go.\", \"llm\": " + own + "}").says("is not a known field");
        post("{\"executor\": \"llm\", \"task\": \"Go.\", \"languageModels\": [\"" + elsewhere.endpoint() + "\"]}")
                .says("no language model");

        var run = "{\"step\": {\"taskUid\": \"u\", \"path\": \"\", \"attempt\": 1}, \"choice\": {\"provider\": \"%1$s\", \"endpoint\": \"%1$s\", \"api\": \"CHAT\"}}"
                .formatted(elsewhere.endpoint());
        var header = Base64.getUrlEncoder().encodeToString(run.getBytes(StandardCharsets.UTF_8));
        terminal.ok(
                "swarm task submit --wait - <<'END'\n" + callingScript("{\"Swarm-Run\": \"" + header + "\"}") + "END")
                .says("amount");
        assertEquals(List.of("strong"), askedModels(strong));

        terminal.exitsWith(2, "extract elsewhere --model strong --endpoint " + elsewhere.endpoint())
                .says("needs a key");
        terminal.ok("swarm llm remove 'strong@" + URI.create(elsewhere.endpoint()).getAuthority() + "'");
        assertEquals(Set.of(), elsewhere.keys);
    }

    String secretOfDefault() {
        return terminal.value("k get swarmcluster c -o 'jsonpath={.spec.agentTemplate.llm.secretRef.name}'");
    }
}

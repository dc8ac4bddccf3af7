package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Candidates as ordinary steps, retries with corrections, and tasks that are no SwarmTasks. */
abstract class RetryScenarios {
    private final FilesSwarm files;
    private final ScriptedProvider provider;

    RetryScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
    }

    @Test
    void aCorrectedCheckGivesThePatchAndRepeatsNoConversation() {
        files.candidates("echo wrong > f", "echo right > f", "echo other > g");
        files.prints(
                """
                        touch f; fix recheck --repairs 0 --candidates 3 --check 'echo no tests ran; exit 5'
                        swarm task items recheck; swarm task logs recheck --prefix | grep -c 'check/.*] no tests ran$'
                        swarm task retry recheck --wait --check 'grep right f' > result; cat result; swarm task diff recheck
                        for n in 0 1 2; do swarm task diff recheck --step candidate/$n; done | grep '^+[a-z]' | sort
                        swarm task retry recheck --check true; fix recheck; swarm status | grep -c recheck; k get swarmtasks | grep -c corrected
                        """,
                "check failed, turn 2, 220 tokens: ended with exit code 5: no tests ran",
                "To go on: swarm task retry recheck", "candidate/2", "4 Completed, 3 Failed\n4\n",
                "has won, because it is the only candidate that passed the check.\nIt has changed f\nCalls: 6.",
                "Cost: 0.00066", "git apply\n(no output)\ndiff --git a/f", "+right\n", "+other\n+right\n+wrong\n",
                "a decision is final", "already exists. Choose another name", "\n0\n0\n");
        assertEquals(6, provider.served.size());
    }

    @Test
    @Tag("thorough")
    void candidatesContinueAfterASpentBudgetWithACorrectedSetup() {
        files.replies(shell("seq 999 > f"), shell("echo $TOOL >> f"), "SAY Done.");
        files.prints(
                "touch f; fix spent --turns 1 --candidates 2 --on-exit true --check 'date +%N; grep 999 f && grep ready f'; swarm task retry spent --wait --turns 9 --setup 'export TOOL=ready'",
                "failed (Undecided)", "all 2 candidates that passed the check gave this patch");
        assertEquals(6, provider.served.size());
    }

    @Test
    @Tag("thorough")
    void aVoteOnAnswersCanBeRetriedToo() {
        files.prints(
                "swarm task submit --wait --name answers --candidates 3 --check false -- echo 42; swarm task retry answers --wait --check 'test $ANSWER = 42'",
                "failed (Undecided)", "42\n", "has won");
    }

    /** The deadline ends the first run. It also applies to the retry, during which three commands have to start, even on a busy machine. */
    @Test
    @Tag("thorough")
    void aRetryVoidsAnOpenApproval() {
        files.replies(shell("echo $TOOL"), "SAY LAST");
        files.prints(
                """
                        create void 'executor: llm, task: Go., tools: [shell], approve: [shell], deadline: 30s'
                        asked() { k wait --for=condition=InputRequired swarmtask/void >/dev/null; k get swarmtask void -o 'jsonpath={.status.message}' | awk '{print $NF}'; }
                        old=$(asked); ended void; swarm task retry void --setup 'export TOOL=other'
                        new=$(asked); swarm task approve void "$old"; swarm task approve void "$new"; ended void
                        """,
                "deadline", "no call with the id", "Completed", "other");
    }

    @Tag("thorough")
    @Test
    void aPipelineKeepsWhatCameBeforeItsTypoAndADeletedArtifactIsGone() {
        files.prints(
                """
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
                        swarm apply -f pipeline.yaml; ended pipeline
                        for change in 's/seq 3/seq 4/' 's/limit: 0/limit: 1/' 's/sl -F/ls -F/'; do sed "$change" pipeline.yaml | swarm task retry pipeline --wait -f -; done
                        k get swarmtask pipeline -o 'jsonpath={.status.attempts} {.status.corrections}'
                        swarm task download "$(k get swarmtask pipeline -o 'jsonpath={.metadata.uid}')" --to got; swarm task submit --wait --from pipeline
                        """,
                "Failed", "subtasks.fetch has completed", "spec.retries differs",
                "\nclean.csv*\nswarmtask/pipeline is complete", "4 {\"subtasks.list\":\"ls -F out\"}",
                "got/out/clean.csv\n1 file", "clean.csv*");
    }

    @Tag("thorough")
    @Test
    void aDelegatedAgentReadsTheInputsAndLostOrMaskedEditsAreWarnedOf() {
        provider.model = turn -> turn.prompt().startsWith("Child")
                ? turn.outputs().isEmpty() ? shell("cat style; echo x > lost") : "SAY " + turn.outputs()
                : List.of(ScriptedProvider.call("run_tasks", Map.of("tasks", List.of(Map.of("task", "Child")))),
                        shell("echo 'key=***' > config"), "SAY " + turn.outputs()).get(turn.outputs().size());
        files.prints(
                """
                        k create configmap delegated --from-literal=style=brief --from-literal=config=key=%s
                        task delegates 'executor: llm, task: Go., tools: [shell, tasks], inputs: [{configMap: {name: delegated}}],
                          environment: [{name: KEY, valueFrom: {secretKeyRef: {name: llm-key, key: apiKey}}}]'
                        """
                        .formatted(ScriptedProvider.KEY),
                "Completed", "lost]", "brief", "config had a secret",
                "not in the patch");
    }

    @Tag("thorough")
    @Test
    void everyCommandFindsATaskThatCameOverHttp() {
        files.prints(
                """
                        coproc swarm proxy --until-eof
                        read -ru "$COPROC" line; eval "$line"
                        post() { curl -sS -H "Authorization: Bearer $SWARM_TOKEN" "$SWARM_URL/hivemind/v1/tasks$1" -d "$2"; }
                        submit() { post '' '{"name": "by HTTP", "task": "exit 17", "retries": {"limit": 0}, "consensus": {"check": {"task": "false"}}}' | cut -d'"' -f4; }
                        uid=$(submit); swarm task wait 'by HTTP'; echo "code $?"
                        for twice in 1 2; do post "/$uid/retry" '{"generation": 1}' >/dev/null; swarm task wait "$uid" 2>/dev/null; done
                        echo 'echo corrected' | swarm task retry 'by HTTP' --wait -f -; swarm task logs 'by HTTP'; swarm task graph "$uid"
                        submit; swarm task cancel 'by HTTP'
                        """,
                "warning: consensus has no effect", "code 17", "corrected\n", "at attempt 3", "corrected\n",
                "applies only to SwarmTasks", "several tasks are called");
    }
}

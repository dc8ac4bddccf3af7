package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the examples of docs/guides/everyday-tasks.md do not show: refusals, Jobs, and the places where a secret must not be. */
@OnSharedSwarm
class EverydayTasksIT {
    private static final String TASK = """
            task() {
              kubectl apply -f - >/dev/null <<<"---
            {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: $1}, spec: {retries: {limit: 0}, $2}}"
              kubectl wait --for=jsonpath='{.status.finishedAt}' "swarmtask/$1" --timeout=2m >/dev/null
              kubectl get swarmtask "$1" -o 'jsonpath={.status.phase}: {.status.result}: {.status.message}{"\\n"}'
            }
            """;

    private final LocalSwarm swarm;

    EverydayTasksIT(LocalSwarm swarm) {
        this.swarm = swarm;
    }

    private String typed(String script) {
        return swarm.bash(TASK + script).ok().out();
    }

    @Test
    void aSecretAppearsNowhere() throws IOException {
        var said = typed(
                """
                        kubectl create secret generic hidden --from-literal="token=it's-n0t-sh0wn" >/dev/null
                        kubectl create configmap open --from-literal=region=north >/dev/null
                        refer='environment: [{name: T, valueFrom: {secretKeyRef: {name: hidden, key: token}}}, {name: R, valueFrom: {configMapKeyRef: {name: open, key: region}}}]'
                        script='set -x; swarm-agent progress 1 "$T"; echo "$T $R ${#T}" > "$SWARM_RESULT_FILE"; echo "$T" >&2; exit'
                        task on-agent "$refer, task: '$script 1'"
                        task in-job "$refer, execution: job, task: '$script 0'"
                        task no-key 'environment: [{name: T, valueFrom: {secretKeyRef: {name: hidden, key: other}}}], task: x'
                        swarm task logs on-agent; swarm events; kubectl get swarmtasks,events,jobs,pods -o yaml
                        """);
        assertTrue(said.startsWith("Failed: *** north 14: ended with exit code 1: + exit 1\nCompleted: *** north 14"),
                said);
        assertTrue(said.contains("spec.environment T: the Secret hidden has no key other; it has [token]"), said);
        assertFalse(said.contains("n0t-sh0wn"), said);
        try (var files = Files.walk(swarm.dataDirectory().resolve("volumes"))) {
            var logs = files.filter(file -> file.getFileName().toString().startsWith("log_")).toList();
            var ledger = new StringBuilder();
            for (var log : logs) {
                ledger.append(Files.readString(log, StandardCharsets.ISO_8859_1));
            }
            assertTrue(ledger.indexOf("*** north 14") >= 0 && ledger.indexOf("n0t-sh0wn") < 0, logs::toString);
        }
    }

    @Test
    void aPathOutOfTheStepsFolderIsRefused() {
        var said = typed(
                """
                        task linked 'artifacts: [out], task: "mkdir out; echo x > $HOME/private; ln -s $HOME/private out/file"'
                        curl -sS -H "Authorization: Bearer $(swarm token)" "$(swarm endpoint hivemind)/v1/tasks" -d '{"task": ":", "artifacts": ["../task.sh"]}'
                        swarm task download linked 2>&1 || true
                        """);
        for (var part : List.of("a symbolic link leads 'out/file' out of the folder",
                "'../task.sh' is not inside the step's folder", "there are no artifacts of linked")) {
            assertTrue(said.contains(part), said);
        }
    }

    @Test
    void itemsOfAnArrayWriteFilesThatTheLastStepGets() {
        var said = typed("""
                task gathered 'artifacts: [out], task: "cat out/*", subtasks: [{name: list, task: "echo [1, 2.50]"},
                  {name: each, itemsFrom: list, task: "mkdir out; echo $ITEM > out/$ITEM"}]'
                task nothing 'subtasks: [{name: list, task: ":"}, {name: each, itemsFrom: list, task: exit 1}]'
                task too-many 'subtasks: [{name: list, task: seq 10001}, {name: each, itemsFrom: list, task: ":"}]'
                """);
        assertTrue(said.startsWith("Completed: 1\n2.50: completed\nCompleted: []: completed\nFailed"), said);
        assertTrue(said.contains("the result of list lists more than 10000 items"), said);
    }

    @Test
    void aTaskFromHttpIsListedAndRetriedButNotByAnAgent() {
        var said = typed(
                """
                        url=$(swarm endpoint hivemind)/v1/tasks id=$(cat /proc/sys/kernel/random/uuid)
                        curl -sSf -o /dev/null -H "Authorization: Bearer $(swarm token)" "$url?wait=60s" -d '{"requestId": "'$id'", "name": "over-http", "failFast": false,
                          "retries": {"limit": 0}, "subtasks": [{"name": "a", "items": ["x", "y"], "task": "[ $ITEM = x -o -n \\"$SWARM_PARAM_OK\\" ] && echo $SWARM_ATTEMPT"}]}'
                        swarm task list --phase failed | awk 'length > 82 { exit 1 } /^over-http/ { print $3 }'
                        for request in "?submitter=all" "/$id.1/items"; do
                          curl -sS -o /dev/null -w '%{http_code}\\n' -H "Authorization: Bearer $(swarm token --agent "$(kubectl get swarmagents -o 'jsonpath={.items[0].metadata.name}')")" "$url$request"
                        done
                        swarm task retry "$id.1" --param ok=1 --wait
                        """);
        assertEquals("client\n403\n404\n[\"1\", \"2\"]\n", said);
    }

    @Test
    void aCancelledTaskGoesOnWithItsUnfinishedSteps() {
        var said = typed(
                """
                        kubectl apply -f - >/dev/null <<'END'
                        ---
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: stopped}, spec: {subtasks: [
                          {name: a, task: 'echo a$SWARM_PARAM_GO'},
                          {name: b, dependsOn: [a], items: [x], task: '[ "$SWARM_PARAM_GO" ] || sleep 99; echo $SWARM_RESULT_A $ITEM$SWARM_PARAM_GO'}]}}
                        END
                        kubectl wait --for=jsonpath='{.status.subtasks[0].phase}'=Completed swarmtask/stopped --timeout=2m >/dev/null
                        swarm task cancel stopped >/dev/null
                        swarm task retry stopped --param go=2 --wait
                        """);
        assertTrue(said.contains("a x2"), said);
    }

    @Tag("thorough")
    @Test
    void onExitRunsAfterEveryKindOfEnd() {
        swarm.bash(
                TASK + """
                                        tell='echo "told $SWARM_PHASE $SWARM_REASON $SWARM_RESULT_A"'
                                        task exit-graph "onExit: '$tell', subtasks: [{name: a, task: echo vm-7}, {name: b, dependsOn: [a], task: exit 4}]"
                                        task exit-job "onExit: '$tell; exit 5', execution: job, artifacts: [out], task: touch out"
                                        task exit-late "onExit: '$tell', deadline: 3s, task: sleep 99"
                                        task exit-vote "onExit: '$tell', strategy: consensus, consensus: {candidates: 1, minBallots: 1}, task: echo agreed"
                                        for name in graph job late vote; do swarm task logs exit-$name --item onExit; done
                        kubectl get swarmtask exit-vote -o 'jsonpath=warnings: [{.status.warnings}]'
                                        cd "$(mktemp -d)"; swarm task download exit-job
                                task exit-again "onExit: test \\$SWARM_PARAM_OK, task: echo run \\$SWARM_ATTEMPT"; swarm task retry exit-again --param ok=1 --wait
                                        """)
                .ok()
                .inOrder("Failed: : subtask b failed", "Failed: : completed, but onExit failed", "Failed",
                        "deadline", "Completed: agreed",
                        "told Failed SubtaskFailed vm-7", "told Completed", "told Failed DeadlineExceeded",
                        "told Completed", "warnings: []", "exit-job/out", "Failed: run 1", "\nrun 1");
    }

    @Test
    void filesAndNumbersAreTakenAsPeopleMeanThem() {
        swarm.bash(
                TASK + """
                        cd "$(mktemp -d)"; echo 'print(6 * 7)' >job.py; printf '# mine\\napiVersion: v1\\n' >job.yaml
                        swarm task submit --wait job.py
                        swarm task submit job.yaml 2>&1 || true
                        task numbered "task: 'paste -s $PWD/order', subtasks: [{name: each, items: [$(seq -s , 12)], task: 'echo \\$ITEM >>$PWD/order'}]"
                        curl -sS -H "Authorization: Bearer $(swarm token)" "$(swarm endpoint hivemind)/v1/tasks?wait=60s" \\
                          -d '{"parameters": {"n": 5}, "subtasks": [{"name": "a", "items": [7], "task": "echo $((ITEM * SWARM_PARAM_N))00"}]}'
                        """)
                .ok()
                .inOrder("42", "apply -f job.yaml", "1\t2\t3\t4\t5\t6\t7\t8\t9\t10\t11\t12", "3500");
    }

    @Test
    void aCorrectedScriptRunsForTheFailedItemsWithTheSameFiles() {
        swarm.bash(
                """
                        cd "$(mktemp -d)"; echo 12 >total
                        manifest='--- {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: shares, labels: {team: me}},
                          spec: {failFast: false, retries: {limit: 0}, subtasks: [{name: each, items: [4, 0], task: "expr $(cat total) / $ITEM"}]}}'
                        swarm apply -f - --input total <<<"$manifest"; swarm apply -f - <<<"$manifest"
                        swarm task wait shares || swarm task submit --wait --name corrected --from shares --failed - <<<'echo "$(cat total) by $ITEM"'
                        swarm task delete -l team=me --older-than 1h 2>&1; swarm task delete -l team=me --phase failed; swarm task delete -l team=me
                        """)
                .ok()
                .inOrder("[\"12 by 0\"]", "No SwarmTask matches", "shares deleted", "corrected deleted");
    }

    @Test
    void aResultThatIsNotWholeComesWithAWarning() {
        var answer = swarm.bash("swarm task submit --wait - <<< 'head -c 3750000 /dev/urandom | base64' >/dev/null")
                .ok();
        assertTrue(answer.err().contains("this is not the whole result"), answer::toString);
    }

    @Test
    @Tag("thorough")
    void aScheduleGoesOnAfterDownAndUp(@TempDir Path folder) {
        var place = new Place("embedded", "thread");
        var runs = "kubectl get swarmtasks -o 'jsonpath={range .items[?(@.status.phase==\"Completed\")]}{.status.attempts}{end}'";
        try (var first = new LocalSwarm(place, folder).up("examples/memory-cluster.yaml")) {
            first.kubectlWithInput("""
                    apiVersion: swarm.claudeflow.io/v1alpha1
                    kind: SwarmTask
                    metadata: {name: often}
                    spec: {task: date, schedule: {cron: "* * * * *"}}
                    """, "apply", "-f", "-").ok();
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> first.bash(runs).out().equals("1"));
        }
        try (var second = new LocalSwarm(place, folder).up()) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> second.bash(runs).out().equals("11"));
        }
    }
}

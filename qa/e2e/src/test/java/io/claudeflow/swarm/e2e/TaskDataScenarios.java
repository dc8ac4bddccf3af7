package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.tables.xlsx.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A task ends as Completed only with the right result. The swarm has a small memory without persistence, which the tests empty and fill. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TaskDataScenarios {
    private static final String FUNCTIONS = """
            k() { kubectl -n task-data "$@"; }
            s() { swarm "$@" -n task-data; }
            create() {
              k apply -f - >/dev/null <<<"---
            {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: $1}, spec: {retries: {limit: 0}, $2}}"
            }
            ended() {
              k wait --for=jsonpath='{.status.finishedAt}' "swarmtask/$1" --timeout=2m >/dev/null
              k get swarmtask "$1" -o 'jsonpath={.status.phase}: {.status.message} {.status.warnings}{"\\n"}'
            }
            task() { create "$@"; ended "$1"; }
            files() (cd "$(mktemp -d)"; s task download "$1" --to . 2>&1; rm -r "$PWD")
            empty_memory() {
              k delete pod -l component=memory >/dev/null
              until s memory put test/alive yes >/dev/null 2>&1; do sleep 1; done
            }
            """;

    /** Runs a script that has the commands kubectl and swarm. */
    abstract Command.Answer bash(String script);

    /** Checks that the output has these parts, in this order. */
    private String prints(String script, String... parts) {
        return bash("set +e; exec 2>&1\n" + FUNCTIONS + script).inOrder(parts);
    }

    @BeforeAll
    void start() {
        prints("""
                kubectl create namespace task-data
                k apply -f - <<<'---
                {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: data},
                 spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1}, memory: {size: 16Mi, persistence: false}}}'
                k wait --for=condition=Ready swarmcluster/data --timeout=3m
                k wait --for=condition=MemoryReady swarmcluster/data --timeout=3m
                """,
                "condition met", "condition met");
    }

    @AfterAll
    void end() {
        bash("kubectl delete namespace task-data --wait=false").ok();
    }

    @Test
    void lostDataFailsItsReaderByNameAndARetryMakesItAgain() {
        prints("""
                task files 'artifacts: [out], task: "test $SWARM_PARAM_GO && ls out",
                  subtasks: [{name: each, items: [a, b, c, d], task: "mkdir out; echo made $ITEM | tee out/$ITEM"}]'
                create counted 'task: "wc -l < $SWARM_RESULTS/lines", subtasks: [{name: lines, task: seq 100000}, {name: wait, agentType: tester, task: ":"}]'
                k wait --for=jsonpath='{.status.subtasks[0].phase}'=Completed swarmtask/counted --timeout=2m
                empty_memory
                files files
                k apply -f - <<<'---
                {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmAgent, metadata: {name: late}, spec: {type: tester}}'
                ended counted
                s task retry counted --wait
                s task retry files --param go=yes --wait
                files files
                k delete swarmagent late
                """,
                "persistence", "the artifacts of item d are no longer in the shared memory; swarm task retry",
                "Failed: could not be started: the result of lines cannot be read from the shared memory", "\n100000\n",
                "\na\nb\nc\nd\n", "swarm: warning: ", "4 files");
    }

    @Test
    void filesOfAnEarlierRunDoNotReturn() {
        prints("""
                task names 'artifacts: ["*.csv", report.pdf], parameters: {names: ann bob eve}, task: "echo *.csv", subtasks: [
                  {name: list, task: "xargs -n 1 <<< $SWARM_PARAM_NAMES"}, {name: each, itemsFrom: list, task: "touch $ITEM.csv"}]'
                files names
                s task retry names --all --param names=ann --wait
                files names
                """,
                "Completed", "no step has produced report.pdf", "eve.csv\n3 files", "\nann.csv\n", "ann.csv\n1 file");
    }

    @Test
    void itemsThatWriteTheSameArtifactKeepBothFiles() {
        prints("""
                task same 'artifacts: [n.txt], task: "echo got $(cat n*.txt)", subtasks: [{name: each, items: [a, b], task: "echo $ITEM > n.txt"}]'
                k get swarmtask same -o 'jsonpath={.status.result}'
                files same
                """,
                "Completed", "got a b", "n~each.0.txt", "n~each.1.txt\n2 files");
    }

    @Test
    void maskedTextIsNeverWorkedOn() {
        prints("""
                k create secret generic login --from-literal=username=app
                secret='environment: [{name: NAME, valueFrom: {secretKeyRef: {name: login, key: username}}}]' list='{name: list, task: echo app.log}'
                task items "$secret, subtasks: [$list, "'{name: each, itemsFrom: list, task: "echo rm ./$ITEM"}]'
                task when "$secret, subtasks: [$list, "'{name: next, dependsOn: [list], when: "size(steps.list.result) > 1", task: ":"}]'
                task reads "$secret, subtasks: [$list], "'task: "echo rm $SWARM_RESULT_LIST"'
                task follows "$secret, subtasks: [$list], task: date"
                s task logs follows --item list
                k patch swarmtask items --type merge -p '{"spec": {"unmasked": ["NAME"]}}'
                s task retry items --wait
                """,
                "Failed: subtask each failed: itemsFrom: the result of list has *** in place of the value of the variable NAME",
                "spec.unmasked",
                "Failed: subtask next failed: when: the result of list has ***",
                "Failed: could not be started: the result of list has ***",
                "Completed: completed; 2 warnings", "\n***.log\n", "[\"rm ./app.log\"]");
    }

    @Test
    void aConditionSeesAllOfALongResult() {
        prints("""
                task middle 'subtasks: [{name: lines, task: seq 100001}, {name: next, dependsOn: [lines], when: "size(steps.lines.result) > 500000", task: echo ran}]'
                s task logs middle --item next
                """,
                "Completed", "\nran\n");
    }

    /** The filler can leave room for almost one more of its results, so the long result must be larger than those, also when it is compressed. */
    @Test
    void aFullMemoryFailsTheStepThatNeedsALongResult() {
        prints("""
                task filler 'failFast: false, subtasks: [{name: list, task: seq 40}, {name: each, itemsFrom: list, task: "head -c 360000 /dev/urandom | base64 > $SWARM_RESULT_FILE"}]' >/dev/null
                task full 'task: "wc -l < $SWARM_RESULTS/lines", subtasks: [{name: lines, task: "head -c 720000 /dev/urandom | base64 -w 96"}]'
                empty_memory
                s task retry full --wait
                """,
                "Failed: could not be started: the result of lines is cut", "the shared memory did not take it", "full",
                "\n10000\n");
    }

    @Tag("thorough")
    @Test
    void aFullMemoryLosesNoCorrectionAndNoEditOfAWorkbook(@TempDir Path folder) throws IOException {
        var there = "cd " + folder + "\n";
        prints(there
                + """
                        s task submit --wait --name totals --item a --item b --item c --output t.xlsx - <<<'echo "{\\"payer\\": \\"model-$ITEM\\"}"'
                        task bulk 'failFast: false, subtasks: [{name: list, task: seq 40}, {name: each, itemsFrom: list, task: "head -c 360000 /dev/urandom | base64 > $SWARM_RESULT_FILE"}]'
                        s task correct totals --item a payer=Ada
                        """,
                "the shared memory did not take it", "Stored: 1 corrected value");
        var workbook = new WorkbookEditor(folder.resolve("t.xlsx"));
        workbook.type(2, "payer", Value.of("Bob"));

        prints(there
                + """
                        # A memory that refuses the fillers still takes a few bytes, so this makes the entry with the corrections larger.
                        s task submit --wait --name large --item d - <<<'echo "{\\"note\\": \\"none\\"}"'
                        s task correct large --from - <<<"{\\"item\\": \\"d\\", \\"values\\": {\\"note\\": \\"$(head -c 300K /dev/urandom | base64 -w 0)\\"}}"
                        # Redis frees its buffers within seconds, so the filling goes on.
                        s task submit --name fill - <<'END'
                        put() { head -c $1 /dev/urandom | curl -fs -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" -X PUT --data-binary @- "$SWARM_MEMORY_URL/v1/memory/test/filler-$2" > /dev/null; }
                        while put 500K $((++n)); do :; done
                        while :; do put 20K $((++n)) || sleep 0.1; done
                        END
                        head -c 40K /dev/urandom > probe
                        until s memory get test/filler-1 > /dev/null && ! s memory put test/probe --file probe > /dev/null; do :; done
                        s task correct totals --item c payer=Eve || echo refused
                        s task items totals --output t.xlsx
                        s task items totals -o csv
                        """,
                "the memory is full", "your earlier corrections still apply", "refused",
                "not stored as corrections yet",
                "a,Completed,Ada,\nb,Completed,model-b,\nc,Completed,model-c,");
        assertEquals(List.of("Ada", "Bob"), List.of(workbook.cell(1, "payer"), workbook.cell(2, "payer")));

        prints(there + """
                s task cancel fill; ended fill
                for n in 1 2 3 4; do s memory delete test/filler-$n; done
                s task items totals --output t.xlsx
                s task items totals -o csv
                empty_memory
                s task items totals --output t.xlsx
                """, "Stored from the workbook: 1 corrected value", "a,Completed,Ada,\nb,Completed,Bob,",
                "corrected cells stay");
        assertEquals(List.of("Ada", "Bob"), List.of(workbook.cell(1, "payer"), workbook.cell(2, "payer")),
                "a memory that has lost its corrections takes none from the workbook");
    }

    @Test
    void aLogOutlivesItsAgentAndIsReportedOnceItIsGone() {
        var output = prints("""
                task loud 'task: "seq 5000 >&2; exit 3"'
                child=$(s task submit --wait - 2>/dev/null <<<'swarm-agent submit "echo from the child"')
                s task logs -f "$child"
                k delete pod -l component=agent
                s task logs loud | wc -l
                empty_memory
                s task logs loud
                """, "from the child\n", "\n5000\n", "the log is gone");
        assertFalse(output.contains("no output"), output);
    }
}

package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Swarms are deleted, or lose their volumes, and come back. */
@Tag("thorough")
class BackupIT {
    /** A graph whose second subtask waits for the file {@code go}; every run adds a line to the file {@code runs}. */
    private static final String GRAPH = """
            kubectl apply -f - > /dev/null <<END
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmTask
            metadata: {name: graph}
            spec:
              subtasks:
              - {name: first, task: 'echo first >> $folder/runs; echo 21'}
              - name: second
                dependsOn: [first]
                task: 'touch $folder/waits; until [ -e $folder/go ]; do sleep 0.1; done; echo \\$((2 * SWARM_RESULT_FIRST))'
              task: 'echo \\$SWARM_RESULT_SECOND'
            END
            until [ -e $folder/waits ]; do sleep 0.1; done
            """;
    private static final String FINISH = """
            touch $folder/go
            kubectl wait --for=condition=Complete swarmtask/graph --timeout=2m > /dev/null
            echo $(kubectl get swarmtask graph -o 'jsonpath={.status.result}') $(cat $folder/runs)
            """;
    private static final String FUNCTIONS = """
            delete() {
              kubectl patch swarmclusters $1 --type merge -p '{"spec": {"drainTimeout": "1s"}}'
              kubectl delete swarmcluster $1 --timeout=170s
              kubectl delete pods -l component=agent --grace-period=0 --force --wait=false --ignore-not-found 2>&1
              until [ -z "$(kubectl get pods -o name)" ]; do sleep 0.2; done
            } > /dev/null
            apply() { kubectl patch --local -f $1 --type merge -p "{\\"spec\\": $2}" -o yaml | kubectl apply -f - > /dev/null; }
            await() { kubectl wait --for=condition=$1 swarmclusters --all --timeout=170s > /dev/null; }
            said() { kubectl get swarmclusters -o "jsonpath={.items[0].status.conditions[?(@.type=='$1')].message}"; }
            """;

    @TempDir
    private Path folder = Path.of("");

    private LocalSwarm swarm() {
        return new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"));
    }

    private String run(LocalSwarm swarm, String script) {
        var answer = swarm.bash("folder=" + folder + "\n" + FUNCTIONS + script);
        assertEquals(0, answer.exit(),
                () -> answer + swarm.bash("kubectl get pods; kubectl get swarmclusters,swarmtasks -o yaml").out());
        return answer.out().strip();
    }

    @Test
    void theReadmesSwarmIsDeletedInTheMiddleOfAGraphAndRestored() {
        var contents = """
                await NeuralReady
                for key in motto secret; do swarm memory get team/$key; echo; done
                swarm knowledge search | tail -n +2
                swarm model show demand | grep -oE '\\b[0-9a-f]{12}\\b'
                echo "[$(seq -s , 48)]" | swarm model infer demand -
                """;
        try (var swarm = swarm().up("examples/hivemind-cluster.yaml")) {
            run(swarm,
                    """
                            await NeuralReady
                            swarm memory put team/motto 'many hands'
                            curl -sSf -X PUT -H "Authorization: Bearer $(swarm token)" -H 'Swarm-Encryption: true' -d hidden \\
                              "$(swarm endpoint memory)/v1/memory/team/secret"
                            swarm task submit --wait - <<< 'swarm-agent learn "The disk is full"'
                            swarm model push demand neural-service/src/main/resources/io/claudeflow/swarm/neural/adapter/download/pattern-v1.onnx \\
                              --type prediction
                            """
                            + GRAPH);
            var before = run(swarm, contents);
            assertTrue(before.contains("hidden") && before.contains("The disk is full"), before);

            run(swarm, "delete research-swarm");
            var restored = run(swarm, """
                    apply examples/hivemind-cluster.yaml '{"hiveMind": {"restoreFrom": "latest"}}'
                    await Restored; await Ready; said Restored
                    """);
            assertTrue(restored.matches(".*-final-.* and 1 model."), restored);
            assertEquals(before, run(swarm, contents));
            assertEquals("42 first", run(swarm, FINISH));

            swarm.stop();
            assertEquals(before, run(swarm.up(), contents));
        }
    }

    @Test
    void afterTheLossOfAllVolumesOfTheHiveMindTheLastLedgerAndTheCurrentMemoryComeBack() {
        try (var swarm = swarm().up()) {
            var id = run(swarm,
                    """
                            apply examples/memory-cluster.yaml '{"replicas": 2, "hiveMind": {"backupEnabled": true, "replicas": 3}}'
                            await Ready; await BackupReady
                            swarm task submit --name late - > /dev/null <<< "until [ -e $folder/saved ]; do sleep 0.1; done; echo late >> $folder/runs"
                            """
                            + GRAPH + "swarm backup create");
            run(swarm, """
                    touch $folder/saved
                    kubectl wait --for=condition=Complete swarmtask/late --timeout=2m
                    swarm memory put team/motto 'after the backup'
                    kubectl delete pvc,pods -l component=hivemind --wait=false
                    await Ready=False
                    """);
            deleteWithoutFinalBackup(swarm, "ledger");
            var waits = run(swarm, """
                    apply examples/memory-cluster.yaml '{"hiveMind": {"restoreFrom": "misspelled"}}'
                    until said Restored | grep 'no such file'; do sleep 0.2; done
                    """);
            assertTrue(waits.contains("backup misspelled"), waits);
            var restored = run(swarm, """
                    apply examples/memory-cluster.yaml '{"hiveMind": {"restoreFrom": "latest"}}'
                    await Restored; await Ready; said Restored; swarm memory get team/motto
                    """);
            assertTrue(restored.contains("Its ledger is that of " + id) && restored.endsWith(".after the backup"),
                    restored);
            assertEquals("42 first late", run(swarm, FINISH));
        }
    }

    /** Waits until the final backup lacks that part. The loss of the backup pod then ends the deletion as its deadline would. */
    private void deleteWithoutFinalBackup(LocalSwarm swarm, String part) {
        run(swarm, "part=" + part + "\n" + """
                kubectl patch swarmclusters notes --type merge -p '{"spec": {"drainTimeout": "1s"}}'
                kubectl delete swarmcluster notes --wait=false
                kubectl wait "--for=jsonpath={.status.backups.unsaved[0]}=$part" swarmcluster/notes --timeout=150s
                kubectl delete statefulset notes-backup
                until [ -z "$(kubectl get swarmclusters,pods -o name)" ]; do sleep 0.2; done
                """);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aMemoryThatTheFinalBackupLacksKeepsItsVolumesForTheNextSwarm(int copies) {
        var start = """
                apply examples/memory-cluster.yaml '{"memory": {"replication": %d}, "hiveMind": {"backupEnabled": true, "restoreFrom": "latest"}}'
                await Ready; await BackupReady; await MemoryReady
                """
                .formatted(copies);
        try (var swarm = swarm().up()) {
            run(swarm, start);
            run(swarm, """
                    swarm memory put team/motto saved
                    swarm backup create
                    swarm memory put team/motto 'only on the volume'
                    swarm task submit - <<< "touch $folder/waits; until [ -e $folder/go ]; do sleep 0.1; done"
                    until [ -e $folder/waits ]; do sleep 0.1; done
                    kubectl delete swarmcluster notes --wait=false
                    kubectl delete deployment notes-memory-gateway
                    until [ -z "$(kubectl get pods -l component=memory-gateway -o name)" ]; do sleep 0.2; done
                    touch $folder/go
                    """);
            deleteWithoutFinalBackup(swarm, "memory");

            assertEquals(copies + " memory\n1 memory-gateway", run(swarm,
                    "kubectl get pvc -l swarm.claudeflow.io/unsaved --no-headers -o custom-columns=:metadata.labels.component | uniq -c | sed 's/^ *//'"));
            assertEquals("only on the volume", run(swarm, start + """
                    until [ -z "$(kubectl get pvc,secrets -l swarm.claudeflow.io/unsaved -o name)" ]; do sleep 0.2; done
                    swarm memory get team/motto
                    """));
        }
    }

    @Test
    void aRestoreOutlivesTheLossOfEachPod() {
        try (var swarm = swarm().up()) {
            run(swarm,
                    """
                            apply examples/memory-cluster.yaml '{"hiveMind": {"backupEnabled": true}}'
                            await Ready; await BackupReady
                            for n in $(seq 40); do head -c 500000 /dev/urandom > $folder/$n; swarm memory put team/$n -f $folder/$n; done
                            """
                            + GRAPH);
            for (var component : List.of("backup", "hivemind", "memory", "memory-gateway", "operator")) {
                run(swarm, "kill=" + component + "\n" + """
                        kubectl annotate swarmcluster notes --overwrite swarm.claudeflow.io/backup=$kill
                        kubectl delete pods -l component=$kill --grace-period=0 --force --wait=false | grep deleted
                        swarm backup create
                        delete notes
                        """);
                run(swarm, "kill=" + component + "\n"
                        + """
                                apply examples/memory-cluster.yaml '{"hiveMind": {"backupEnabled": true, "restoreFrom": "latest"}}'
                                until kubectl get swarmcluster notes -o yaml | grep -qE 'activity: restoring|has brought back'; do sleep 0.1; done
                                kubectl delete pods -l component=$kill --grace-period=0 --force --wait=false | grep deleted
                                await Restored; await Ready
                                """);
            }
            assertEquals("42 first",
                    run(swarm, "for n in $(seq 40); do swarm memory get team/$n | cmp - $folder/$n; done\n" + FINISH));
        }
    }

    @Test
    void aSwarmOfTheSameNameGoesOnFromRetainedVolumes() {
        var spec = """
                apply examples/memory-cluster.yaml '{"hiveMind": {"replicas": 3, "retainVolumes": %s, "databaseSize": "%s"}}'
                await Ready
                """;
        try (var swarm = swarm().up()) {
            run(swarm, spec.formatted(false, "1Gi") + GRAPH + spec.formatted(true, "2Gi")
                    + """
                            claims='{range .items[*]}{.status.capacity.storage}{.metadata.ownerReferences} {end}'
                            until [ "$(kubectl get pvc -l component=hivemind -o "jsonpath=$claims")" = '2Gi 2Gi 2Gi ' ]; do sleep 0.2; done
                            delete notes
                            """);
            assertEquals("42 first", run(swarm, spec.formatted(true, "2Gi") + FINISH));
        }
    }

    @Test
    void backupsAreScheduledAndPruned() {
        try (var swarm = swarm().up()) {
            run(swarm,
                    """
                            apply examples/minimal-cluster.yaml '{"hiveMind": {"backupEnabled": true, "backupInterval": "10s", "backup": {"keep": 1}}}'
                            until first=$(swarm backup list | grep -m 1 -o '^[^ ]*scheduled[^ ]*'); do sleep 1; done
                            asked=$(swarm backup create)
                            while swarm backup list | grep $first; do sleep 1; done
                            swarm backup list | grep $asked
                            swarm backup list | grep scheduled
                            """);
        }
    }
}

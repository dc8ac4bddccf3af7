package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.function.Function;
import java.util.regex.Pattern;

/** A table whose documents are more than the room of its swarm: of its folder if it has one, else of its memory. */
final class LargeTableScenario {
    private static final Pattern INVOICE = Pattern.compile("Invoice (\\d+)");

    private final ScriptedProvider provider;
    private final Terminal terminal;

    /** @param bash runs a script that has the commands kubectl and swarm */
    LargeTableScenario(ScriptedProvider provider, Function<String, Command.Answer> bash, Path folder) {
        this.provider = provider;
        terminal = new Terminal(bash).in(folder.toString()).with("""
                k() { kubectl -n large-table "$@"; }
                extract() { swarm extract -n large-table --fields number:integer --report r.json "$@"; }
                """);
    }

    void run() {
        provider.model = turn -> "SAY {\"number\": "
                + INVOICE.matcher(turn.prompt()).results().findFirst().orElseThrow().group(1) + "}";
        terminal.ok(
                """
                        kubectl create namespace large-table
                        k create secret generic llm-key --from-literal=apiKey=%s
                        k apply -f - <<<"---
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: small},
                         spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1}, artifacts: {size: 48Mi},
                          memory: {replication: 1, size: 64Mi}, neural: {enabled: false}, agentTemplate: {llm: %s}}}"
                        for condition in Ready LlmReady MemoryReady; do k wait --for=condition=$condition swarmcluster/small --timeout=5m; done
                        """
                        .formatted(ScriptedProvider.KEY, provider.llm()));
        try {
            theDocumentsOfEndedPartsGiveWay();
            aChoiceByPhaseSparesAnUnfinishedTable();
            aLackOfRoomStopsTheTable();
        } finally {
            terminal.ok("kubectl delete namespace large-table --wait=false");
        }
    }

    /** The large files are damaged, which costs no time. One of them can never fit. */
    private void theDocumentsOfEndedPartsGiveWay() {
        terminal.exitsWith(1,
                """
                        mkdir in
                        for n in $(seq 10 35); do echo "Invoice $n" >in/$n.txt; { echo %PDF-1.7; head -c 3300000 /dev/urandom; } >in/$n.pdf; done
                        head -c 60000000 /dev/urandom >in/20-huge.pdf; cp in/10.txt in/copy-of-10.txt
                        extract in -o t.jsonl
                        """)
                .says("The table with 54 rows", "27 of 54 items have no answer");
        assertEquals("595", terminal.value("jq -s 'map(.number) | add' t.jsonl"));
        assertEquals("26", terminal.value("grep -c 'is damaged' t.jsonl"));
        assertEquals(26, provider.served.size(), "the duplicate in the last part is not paid for");
    }

    private void aChoiceByPhaseSparesAnUnfinishedTable() {
        terminal.ok(
                """
                        for part in 1 2; do
                          k apply -f - <<<"---
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, spec: {task: 'true', suspend: $([ $part = 2 ] && echo true || echo false)},
                         metadata: {name: open-$part, labels: {swarm.claudeflow.io/table: open}, annotations: {swarm.claudeflow.io/part: $part/2}}}"
                        done
                        k wait --for=jsonpath={.status.phase}=Completed --timeout=1m swarmtask/open-1
                        swarm task delete -n large-table --phase Completed --dry-run
                        """)
                .says("open-1 stays, because its table has not ended")
                .doesNotSay("open-1 deleted");
        terminal.ok("swarm task delete -n large-table --selector swarm.claudeflow.io/table=open")
                .says("open-1 deleted", "open-2 deleted");
    }

    /** The inputs of tasks that are no jobs do not give way. */
    private void aLackOfRoomStopsTheTable() {
        terminal.exitsWith(1,
                """
                        for n in $(seq 20); do
                          head -c 5000000 /dev/urandom >filler
                          swarm task submit -n large-table --label filler=yes --no-borrow --input filler -- true || break
                        done
                        mkdir more; echo 'Invoice 1' >more/a.txt; head -c 7000000 /dev/urandom >more/b.pdf; echo 'Invoice 2' >more/c.txt
                        extract more --items-per-task 1 -o more.jsonl
                        """)
                .says("the swarm has no room");
        assertEquals("NoRoom 1 null null", terminal.value("jq -r '.reason, .rows[].cells.number' r.json | xargs"));
    }
}

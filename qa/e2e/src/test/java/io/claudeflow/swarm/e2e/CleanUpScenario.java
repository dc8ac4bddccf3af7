package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Jobs in a swarm with little room: in its folder if it has one, else in its memory, and in its ledger. */
final class CleanUpScenario {
    private static final Pattern INVOICE = Pattern.compile("Invoice (\\d+)");
    private static final String GONE = "its inputs were deleted to make room";
    private static final String EXTRACT = "s extract in --fields 'number:integer, note' --no-sources";

    private final ScriptedProvider provider;
    private final Terminal terminal;

    /** @param bash runs a script that has the commands kubectl and swarm */
    CleanUpScenario(ScriptedProvider provider, Function<String, Command.Answer> bash, Path folder) {
        this.provider = provider;
        terminal = new Terminal(bash).in(folder.toString()).with("""
                k() { kubectl -n clean-up "$@"; }
                s() { swarm "$@" -n clean-up; }
                job() { "$@" 2>&1 >/dev/null | tee /dev/stderr | sed -n 's/^task: //p'; }
                """);
    }

    /** The notes of one table take more than half of the ledger's share for ended tasks, and the first is a long result. */
    private static String reply(ScriptedProvider.Turn turn) {
        var invoice = INVOICE.matcher(turn.prompt());
        if (!invoice.find()) {
            return ExampleModel.reply(turn);
        }
        int number = Integer.parseInt(invoice.group(1));
        return "SAY {\"number\": %d, \"note\": \"%s\"}".formatted(number, "n".repeat(number == 1 ? 70_000 : 30_000));
    }

    void run() {
        provider.model = CleanUpScenario::reply;
        terminal.ok(
                """
                        kubectl create namespace clean-up
                        k create secret generic llm-key --from-literal=apiKey=%s
                        k apply -f - <<<"---
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: small},
                         spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1, databaseSize: 32Mi}, artifacts: {size: 32Mi},
                          memory: {replication: 1, size: 64Mi}, neural: {enabled: false}, agentTemplate: {llm: %s}}}"
                        mkdir in shop; cp '%s'/examples/shop/*.py shop
                        for n in $(seq 30); do echo "Invoice $n" >in/$n.txt; done
                        for condition in Ready LlmReady MemoryReady; do k wait --for=condition=$condition swarmcluster/small --timeout=5m; done
                        """
                        .formatted(ScriptedProvider.KEY, provider.llm(), LocalSwarm.REPOSITORY));
        try {
            jobsOutliveTheirInputs();
        } finally {
            terminal.ok("kubectl delete namespace clean-up --wait=false");
        }
    }

    private void jobsOutliveTheirInputs() {
        var shop = terminal.in("shop");
        var marked = terminal
                .value("job s extract in/3.txt --prompt Marked. --fields 'number:integer, note' -o marked.jsonl");
        var table = terminal.value("job " + EXTRACT + " -o first.jsonl");
        var patch = shop.value("job s fix 'python3 -m unittest' --candidates 1");
        var kept = shop.value("echo kept >note; job s fix true");
        terminal.ok("s task keep " + kept);
        assertEquals("2592000",
                terminal.value("k get swarmtask -o jsonpath={..ttlSecondsAfterFinished} " + patch + " " + kept));

        shop.ok("for run in 1 2 3 4 5; do head -c 12000000 /dev/urandom >large; s fix true; done; rm large");

        int calls = provider.served.size();
        terminal.exitsWith(2, "s task retry " + table + " --item in/2.txt").says(GONE, "swarm extract");
        terminal.exitsWith(2, "s task continue " + patch + " More.")
                .says(GONE, "swarm task diff --namespace clean-up " + patch);
        terminal.exitsWith(2, "s task submit --from " + patch).says(GONE, "swarm fix");
        assertEquals(calls, provider.served.size());
        assertEquals(List.of(true, false), List.of(isCollected(table), isCollected(patch)));
        shop.ok("s task diff --apply " + patch + "; python3 -m unittest");
        assertTrue(isCollected(patch));
        shop.ok("s task submit --wait --from " + kept);

        terminal.ok(EXTRACT + " --prompt Again. -o second.jsonl");
        Awaitility.await("the ledger has dropped the first table")
                .untilAsserted(() -> terminal
                        .run("""
                                url=$(s endpoint hivemind) where=()
                                # Only pods can resolve the name of a Service.
                                [[ $url != *.svc:* ]] || where=(k exec small-hivemind-0 --) url=${url%%%%//*}//localhost:${url##*:}
                                "${where[@]}" curl -sSk -H "Authorization: Bearer $(s token)" "$url/v1/tasks/$(k get swarmtask %s -o jsonpath={.metadata.uid})/conversations"
                                """
                                .formatted(table))
                        .says("there is no task"));
        terminal.ok("s task items " + table + " -o later.jsonl; cmp first.jsonl later.jsonl").doesNotSay("warning");
        terminal.ok("s task items " + marked
                + " -o later.jsonl; cmp marked.jsonl later.jsonl; grep -q sources later.jsonl");
        terminal.ok("s task correct " + table + " --item in/2.txt number=4711");

        terminal.ok("k patch swarmtask " + table + " --type merge -p '{\"spec\": {\"ttlSecondsAfterFinished\": 0}}'");
        terminal.ok("k wait --for=delete --timeout=1m swarmtask/" + table);
        terminal.ok(EXTRACT + " -o third.jsonl; grep -c 4711 third.jsonl").says("30 reused");

        terminal.ok("s memory list swarm.texts").says("item-text");
        terminal.ok("s task delete --selector swarm.claudeflow.io/job=extract");
        Awaitility.await("the texts have gone with their tasks")
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> terminal.ok("s memory list swarm.texts").doesNotSay("item-text"));
    }

    private boolean isCollected(String task) {
        return terminal.value("k get swarmtask -o jsonpath={.metadata.annotations} " + task + "; echo .")
                .contains("swarm.claudeflow.io/collected");
    }
}

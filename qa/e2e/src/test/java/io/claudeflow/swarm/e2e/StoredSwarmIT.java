package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Data directories of local swarms as the releases 7bfbc09, dd4c9eb, c98a341c, 2bc9ff61, fdf905eb and 2f9eba43 left them after {@code swarm down}, opened at
 * another path. They have the folders {@code journal}, {@code volumes} and {@code borrowed}, and not the certificates, which would expire. Deadlines of decisions
 * do not: they count the ledger's time, which stands still while a swarm is down.
 */
class StoredSwarmIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Its Sentinels have once chosen another primary, so that Redis too has written paths into its configuration. */
    @Tag("thorough")
    @Test
    void decisionsOf7bfbc09StayOpenWhileThePodsOfTheirVotersAreReplaced(@TempDir Path folder)
            throws URISyntaxException {
        try (var swarm = start("swarm-7bfbc09.zip", folder)) {
            replaceAgents(swarm, 3, true);

            assertWhole(swarm, "ad2ca1b3-56d0-452d-aa1d-383f6691ac3f", "3d366388-0d2f-4bf3-a80c-24a347062b8a");
        }
    }

    /**
     * It has a pushed and a trained model, and a running task whose 256 items have ended with 64 KiB each: one record of its snapshot is
     * larger than that release could read.
     */
    @Tag("thorough")
    @Test
    void aSwarmOfDd4c9ebKeepsItsModelsAndFinishesItsWideTask(@TempDir Path folder) throws URISyntaxException {
        try (var swarm = start("swarm-dd4c9eb.zip", folder)) {
            swarm.kubectl("wait", "--for=condition=Complete", "swarmtask/wide", "--timeout=170s").ok();
            replaceAgents(swarm, 3, false);

            var wide = swarm.object("swarmtask", "wide", "default").path("status");
            assertEquals("resumed", wide.path("result").asText());
            assertEquals("256/256", wide.path("subtasks").path(0).path("done").asText());
            assertWhole(swarm, "cdc265d8-5a04-4410-9648-7accd26851b3", "0c308882-e1b2-4484-b93c-33bf9d31b186");
            var models = swarm.bash("""
                    echo '[[1, 2], [4, 5]]' | swarm model infer dot -
                    echo "[$(seq -s , 48)]" | swarm model infer prediction-v1 -
                    """).ok().out();
            assertTrue(models.contains("[-1.0,-2.0,-4.0,-5.0]"), models);
            assertTrue(models.contains("\"model_name\":\"prediction-v1\",\"model_version\":\"2\""), models);
        }
    }

    /** It has uploads, changes, the pin of a ConfigMap that is deleted, and a candidate that waits for approval with a saved folder. */
    @Tag("thorough")
    @Test
    void aSwarmOfC98a341cKeepsItsFilesAndFinishesItsVote(@TempDir Path folder) throws URISyntaxException, IOException {
        try (var provider = new ScriptedProvider(); var swarm = start("swarm-c98a341c.zip", folder)) {
            replaceAgents(swarm, 2, false);

            provider.model = turn -> turn.outputs().isEmpty()
                    ? ScriptedProvider.shell("date")
                    : "SAY " + turn.outputs().getLast();
            swarm.bash("""
                    exec 2>&1; KEY=%s swarm llm use scripted --endpoint %s --key-env KEY --wait-timeout 2m
                    kubectl wait --for=condition=Ready swarmcluster/kept --timeout=2m
                    swarm task diff voted; swarm task retry pinned --all --wait
                    swarm task approve paused; swarm task wait paused; swarm task diff paused | tail -n 1
                    """.formatted(ScriptedProvider.KEY, provider.endpoint()))
                    .inOrder("-wrong\n+right", "runs again", "wrong\nbrief", "900 long", "is complete",
                            "+900");
        }
    }

    /**
     * It has uploaded rows of which one has failed, the kept results of the others, and a vote with a baseline whose check is wrong. Its clock
     * was set 50 years ahead, so that its logs and kept results do not expire. Its journal names no registry, so its Redis is replaced.
     */
    @Tag("fault")
    @Test
    void aSwarmOf2bc9ff61KeepsItsRowsResultsAndPatches(@TempDir Path folder) throws URISyntaxException {
        try (var swarm = start("swarm-2bc9ff61.zip", folder)) {
            replaceAgents(swarm, 3, true);

            swarm.bash("""
                    exec 2>&1; cd '%s'
                    swarm task logs rows
                    swarm task retry checked --wait --check 'grep -q right shop/answer'; swarm task diff checked
                    swarm task submit --wait --from rows --name again || true
                    echo 'echo "$ITEM" | grep -o Ulm' > city.sh
                    swarm task retry rows --wait -f city.sh; swarm task items rows -o csv
                    """.formatted(folder))
                    .ok()
                    .inOrder("01067", "-wrong\n+right", "2 reused, 1 run", "Dresden,01067,01067", "Köln,50667,50667",
                            "Ulm,,Ulm");
        }
    }

    /**
     * It has a task with a borrowed variable, a vote whose three rounds have failed its check, one that waits for approval in its second round, and a
     * document of which two parts were read before the budget was spent. Its clock and its journal were treated like those of 2bc9ff61.
     */
    @Tag("fault")
    @Test
    void aSwarmOfFdf905ebKeepsItsBorrowedListRepairsAndParts(@TempDir Path folder)
            throws URISyntaxException, IOException {
        try (var provider = new ScriptedProvider(); var swarm = start("swarm-fdf905eb.zip", folder)) {
            provider.model = StoredSwarmIT::addRoundOrRepeatFacts;
            replaceAgents(swarm, 3, true);

            swarm.bash("""
                    exec 2>&1; KEY=%s swarm llm use scripted --endpoint %s --key-env KEY --wait-timeout 2m
                    kubectl wait --for=condition=Ready swarmcluster/kept --timeout=2m
                    swarm task logs borrows; swarm task retry borrows --all --wait
                    swarm task retry repairs --wait --repairs 1; swarm task diff repairs
                    swarm task approve paused; swarm task wait paused; swarm task diff paused
                    swarm task retry long --wait --tokens 9999
                    """.formatted(ScriptedProvider.KEY, provider.endpoint()))
                    .ok()
                    .inOrder("MANY HANDS", "runs again", "MANY HANDS", "repairs is complete",
                            "+round 1\n+round 2\n+round 3\n+round 4\n", "paused is complete", "+round 1\n+round 2\n",
                            "Facts: FACTfirst FACTmiddle FACTlast");
            assertFalse(provider.served.stream().anyMatch(turn -> turn.prompt().contains("FACTfirst\n1\n2\n")),
                    "the first part was read again");
        }
    }

    /**
     * It has votes on patches with each kind of end, one that waits for approval in the round that asks for a test, and two tables of
     * {@code swarm extract}: one of documents, and one of the rows of a workbook. Its clock and its journal were treated like those of 2bc9ff61.
     */
    @Tag("fault")
    @Test
    void aSwarmOf2f9eba43KeepsItsProofsSourcesAndAnswers(@TempDir Path folder) throws URISyntaxException, IOException {
        try (var provider = new ScriptedProvider(); var swarm = start("swarm-2f9eba43.zip", folder)) {
            provider.model = turn -> turn.outputs().isEmpty() ? ScriptedProvider.shell("date") : "SAY Done.";
            replaceAgents(swarm, 3, true);
            // This comes first, because the kept answers belong to the stored provider, and not to one at another address.
            assertTablesAreKept(swarm, folder);

            swarm.bash("""
                    KEY=%s swarm llm use scripted --endpoint %s --key-env KEY --wait-timeout 2m
                    kubectl wait --for=condition=Ready swarmcluster/kept --timeout=2m
                    """.formatted(ScriptedProvider.KEY, provider.endpoint())).ok();
            provider.served.clear();
            swarm.bash("""
                    exec 2>&1; swarm task diff fix-tsxwk; swarm task diff tie
                    swarm task approve waiting; swarm task wait waiting; swarm task diff waiting
                    """)
                    .ok()
                    .inOrder("+    return price * quantity", "+# Variant 3", "+    return price * quantity",
                            "+++ b/tests/test_total.sh");
            assertEquals(1, provider.served.size(), "the open vote needs only the model's last answer");
            assertEquals("""
                    cheat Completed candidate/0 ChangesTests
                    fix-swgff Completed <none> <none>
                    fix-tsxwk Completed candidate/1 CheckFailedBefore
                    judged Completed candidate/2 CheckFailedBefore
                    missing Failed <none> <none>
                    repaired Completed candidate/0 CheckFailedBefore
                    required Failed <none> <none>
                    silent Completed candidate/0 CheckFailedBefore
                    tested Completed candidate/0 TestsFailWithoutFix
                    tie Completed candidate/1 CheckFailedBefore
                    untested Completed candidate/0 NoTest
                    waiting Completed candidate/0 TestsFailWithoutFix
                    weak Completed candidate/0 TestsPassWithoutFix
                    """, swarm
                    .bash("""
                            kubectl get swarmtasks --no-headers \\
                              -o custom-columns=:metadata.name,:status.phase,:status.decision.winner,:status.proof.reason | grep -v ^extract- | tr -s ' '
                            """)
                    .ok()
                    .out());
        }
    }

    /**
     * Its process was killed. The snapshot has only the task "early", and the log beyond it has a finished task, a task at work, and a decision
     * in which one of two agents has voted.
     */
    @Test
    void aKilledSwarmOf418e6f7bContinuesItsTaskAndItsVote(@TempDir Path folder) throws URISyntaxException {
        try (var swarm = start("swarm-418e6f7b-killed.zip", folder)) {
            assertEquals("""
                    early 42
                    late 43
                    working attempt 2
                    many hands
                    Closed Approved 2/2
                    """, swarm
                    .bash("""
                            set -e
                            kubectl wait --for=jsonpath='{.status.release}' swarmcluster/kept --timeout=100s > /dev/null
                            kubectl wait --for=condition=Complete swarmtask/working --timeout=100s > /dev/null
                            kubectl get swarmtasks --no-headers -o custom-columns=:metadata.name,:status.result | tr -s ' '
                            echo "$(swarm memory get team/motto)"
                            swarm decision vote "$(swarm decision list | awk 'NR > 1 { print $1 }')" for --agent kept-specialist-1 > /dev/null
                            swarm decision list | awk 'NR > 1 { print $2, $3, $4 }'
                            """)
                    .ok()
                    .out());
        }
    }

    /** Reads the two tables of 2f9eba43, and repeats the command that has made the first one. */
    private static void assertTablesAreKept(LocalSwarm swarm, Path folder) throws IOException {
        var invoices = Files.createDirectories(folder.resolve("office/invoices"));
        Files.writeString(invoices.resolve("alder.txt"), "INVOICE 1\nBill to: Alder Books\nTotal: 120.50\n");
        Files.writeString(invoices.resolve("birch.txt"), "INVOICE 2\nBill to: Birch Cafe\nTotal: 95.90\n");
        Files.writeString(invoices.resolve("cedar.txt"), "INVOICE 3\nBill to: Cedar Labs\nTotal: 2068.61\n");
        for (var command : List.of("task items extract-927wc -o csv",
                "extract invoices --fields 'payer, amount:number'")) {
            swarm.bash("cd '%s'; swarm %s".formatted(invoices.getParent(), command))
                    .ok()
                    .inOrder("invoices/alder.txt,Completed,Alder Books,120.5,,\n",
                            "invoices/birch.txt,Completed,Birch Cafe,99.5,,",
                            "invoices/cedar.txt,Completed,Cedar Labs,2068.61,,\n");
        }
        assertEquals(
                """
                        0 3 3
                        3 0 <none>
                        """, swarm
                        .bash("""
                                kubectl get swarmtasks --no-headers -o custom-columns=:metadata.name,:status.reuse.reused,:status.reuse.ran,:status.usage.calls \\
                                  | awk '/^extract-/ && $1 != "extract-cq58w" { print $2, $3, $4 }' | sort
                                """)
                        .ok()
                        .out(),
                "the items that were reused and run, and the calls, of the stored task and of the new one");
        var names = swarm.bash("kubectl get swarmtasks -o name | grep -o 'extract-.*' | grep -v cq58w").ok().out();
        for (var name : names.lines().toList()) {
            swarm.bash("swarm task items " + name + " -o json | tr -d ' \\n'")
                    .ok()
                    .inOrder("\"/amount\":{\"found\":true,\"line\":3,\"before\":\"Total:\",\"match\":\"120.50\"",
                            "\"status\":\"toCheck\"", "\"/amount\":{\"found\":false}");
        }
        // The workbook shows these numbers rounded, so only the stored cells have their decimals.
        swarm.bash("swarm task items extract-cq58w -o csv")
                .ok()
                .inOrder("Alder Books in Ulm,1234.56,Ulm,", "Birch Cafe in Kiel,7000.25,Bonn,,");
    }

    /** Repeats the words of a document that begin with FACT. For any other prompt, it adds one line to a file in each round. */
    private static String addRoundOrRepeatFacts(ScriptedProvider.Turn turn) {
        if (turn.prompt().contains("FACT")) {
            return Pattern.compile("FACT\\w+")
                    .matcher(turn.prompt())
                    .results()
                    .map(MatchResult::group)
                    .distinct()
                    .collect(Collectors.joining(" ", "SAY Facts: ", ""));
        }
        int round = turn.request().toString().split("has failed the check", -1).length;
        return turn.outputs().size() < round
                ? ScriptedProvider.shell("echo round " + round + " >> rounds")
                : "SAY Done.";
    }

    /**
     * Deletes the pods of all agents at once, as an upgrade does that changes them. Then waits until they are connected again, and every
     * StatefulSet has its pods of this release.
     */
    private static void replaceAgents(LocalSwarm swarm, int agents, boolean newMemory) {
        // kubectl 1.34 may wait for ever for a pod that is created again with the same name (Kubernetes issue 135562).
        swarm.kubectl("delete", "pods", "--selector=component=agent", "--wait=false", "--ignore-not-found").ok();
        Awaitility.await("the pods of this release")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    for (var pod : swarm.get("/api/v1/namespaces/default/pods").path("items")) {
                        var name = pod.path("metadata").path("name").asText();
                        var component = pod.path("metadata").path("labels").path("component").asText();
                        var container = pod.path("status").path("containerStatuses").path(0);
                        assertTrue(container.path("ready").asBoolean(), name + " is not ready");
                        assertFalse(pod.path("metadata").has("deletionTimestamp"), name + " is ending");
                        // A pod from the stored directory was restarted with the node.
                        if (component.equals("agent") || newMemory && component.equals("memory")) {
                            assertEquals(0, container.path("restartCount").asInt(), name + " is not replaced");
                        }
                    }
                    for (var set : swarm.get("/apis/apps/v1/namespaces/default/statefulsets").path("items")) {
                        var wanted = set.path("spec").path("replicas");
                        assertEquals(wanted, set.path("status").path("updatedReplicas"));
                        assertEquals(wanted, set.path("status").path("readyReplicas"));
                    }
                    var status = swarm.object("swarmcluster", "kept", "default").path("status");
                    assertEquals("Ready", status.path("phase").asText());
                    assertEquals(agents, status.path("agents").path("connected").asInt());
                });
    }

    /**
     * Checks what both releases were given: a finished and a suspended task, three entries, and two open decisions.
     *
     * @param tied      the decision in which one agent is for and one against, and the third one has not voted
     * @param untouched the decision without a ballot
     */
    private static void assertWhole(LocalSwarm swarm, String tied, String untouched) {
        assertEquals("42", swarm.object("swarmtask", "answer", "default").path("status").path("result").asText());
        var out = swarm.bash("""
                kubectl patch swarmtask later --type merge -p '{"spec": {"suspend": false}}' > /dev/null
                for key in n1 n2 motto; do echo "$(swarm memory get team/$key)"; done
                swarm decision vote %1$s for --agent kept-specialist-2 > /dev/null
                for n in 0 1; do swarm decision vote %2$s hash --agent kept-specialist-$n > /dev/null; done
                swarm decision list | awk 'NR > 1 { print $1, $2, $3, $4 }'
                kubectl wait --for=condition=Complete swarmtask/later --timeout=120s > /dev/null
                kubectl get swarmtask later -o 'jsonpath={.status.result}'
                """.formatted(tied, untouched)).ok().out();
        assertEquals("""
                value 1
                value 2
                many hands
                %2$s Closed Selected 2/3
                %1$s Closed Approved 3/3
                ["aa", "bb"]""".formatted(tied, untouched), out);
    }

    /** Written by 7bfbc09. Of two SwarmClusters one keeps its memory in one Redis, the other one in two that Sentinels watch. */
    @Tag("thorough")
    @Test
    void anOlderReleasesSwarmGoesOnWithAllThatItKept(@TempDir Path folder) throws URISyntaxException {
        try (var swarm = start("swarm.zip", folder)) {
            Awaitility.await("the pods of this release")
                    .atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> swarm
                            .bash("""
                                    kubectl get statefulset pair-memory -o 'jsonpath={.status.updatedReplicas} {.status.readyReplicas}'
                                    """)
                            .out()
                            .equals("2 2"));
            assertEquals("42", swarm.bash("kubectl get swarmtask answer -o 'jsonpath={.status.result}'").out());
            assertEquals("value 1;value 20;{\"n\": 1};value 1;value 20;many hands;", swarm.bash("""
                    get() { swarm memory get --cluster "$1" "team/$2"; printf ';'; }
                    for key in n1 n20 tagged; do get alone $key; done
                    for key in n1 n20 motto; do get pair $key; done
                    """).ok().out().replace("\n", ""));
        }
    }

    /** Written by etcd 3.6: an entry that was overwritten, a compressed one, and one that was deleted. */
    @Tag("thorough")
    @Test
    void anOlderReleasesEtcdKeepsItsEntries(@TempDir Path folder) throws URISyntaxException {
        assumeTrue(Place.realBinaries().isPresent(), "KUBEBUILDER_ASSETS names no folder with etcd");
        try (var swarm = start("swarm-etcd.zip", folder)) {
            // The stored pods serve for a moment, and then the only etcd is replaced. They have been restarted once, with the node.
            Awaitility.await("etcd and the gateway of this release")
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> swarm.kubectl("get", "pods", "--selector=component in (memory, memory-gateway)", "-o",
                            "jsonpath={range .items[*].status.containerStatuses[0]}{.ready} {.restartCount};{end}")
                            .out(), "true 0;true 0;"::equals);
            Awaitility.await("an entry")
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> swarm.bash("swarm memory get team/n1").out().strip(), "value 2"::equals);
            assertEquals("many hands ".repeat(400).strip(),
                    swarm.bash("swarm memory get team/long").ok().out().strip());
            assertEquals("KEY long n1",
                    swarm.bash("echo $(swarm memory list team | cut -d ' ' -f 1)").ok().out().strip());
        }
    }

    private static LocalSwarm start(String golden, Path folder) throws URISyntaxException {
        var archive = Path
                .of(Objects.requireNonNull(StoredSwarmIT.class.getResource("/golden/" + golden), golden).toURI());
        var data = folder.resolve("data");
        assertEquals(0, ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "--extract", "--file", archive.toString(), "--dir", data.toString()));
        return new LocalSwarm(new Place("embedded", "thread"), data).up();
    }
}

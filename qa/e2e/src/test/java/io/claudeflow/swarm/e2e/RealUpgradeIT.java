package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.RealCluster.bash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;

/** The first swarm of the user guide with real pods, from an older release to this one. */
@EnabledIfEnvironmentVariable(named = "SWARM_TEST_RELEASED", matches = ".+", disabledReason = "SWARM_TEST_RELEASED names no checkout of an older release (CONTRIBUTING.md)")
@Isolated("replaces the operator")
class RealUpgradeIT {
    private static final String INSTALL = "./deploy/deploy-hivemind-operator.sh";
    private static final String READY = "$KUBECTL -n upgrade wait --for=condition=Ready swarmcluster/research-swarm --timeout=5m";
    private static final List<String> ENTRIES = List.of("team/plan", "team/reviews", "research/findings/2026");

    @AfterEach
    void cleanUp() {
        bash("$KUBECTL delete namespace upgrade").ok();
    }

    @Test
    void anUpgradeUnderLoadLosesNothingAndRunsNoScriptTwice() throws IOException {
        bash("$KUBECTL delete swarmclusters --all --all-namespaces; cd \"$SWARM_TEST_RELEASED\" && " + INSTALL).ok();
        inNamespace("""
                set -e
                kubectl create namespace upgrade
                kubectl apply -f - <<'END'
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmCluster
                metadata: {name: research-swarm}
                spec:
                  topology: mesh
                  replicas: 2
                  agentTemplate: {maxConcurrentTasks: 4}
                  hiveMind: {replicas: 3}
                  neural: {enabled: false}
                  memory: {size: 64Mi, replication: 1, persistence: true}
                END
                """ + READY).ok();
        try (var load = new UpgradeLoad(RealUpgradeIT::inNamespace, RealCluster.host())) {
            load.submitLongTasks();
            await("the Job and both voters").until(load::started, scripts -> scripts.size() == 3);
            load.startShortTasks();
            await("some short tasks").until(load::started, scripts -> scripts.size() >= 6);

            bash(INSTALL).ok();
            await("one new agent, while the old one with the open vote keeps its pod").during(Duration.ofSeconds(5))
                    .until(RealUpgradeIT::agentStates, List.of("Connected", "OtherRelease")::equals);
            load.release();
            await("two new agents").until(RealUpgradeIT::agentStates, List.of("Connected", "Connected")::equals);
            load.stopShortTasks();
            await("the end of all tasks").until(
                    () -> tasks(":status.message").filter(line -> !line.matches("\\S+ (Completed|Failed) .*")).toList(),
                    List::isEmpty);

            System.out.println("upgrade under load: " + load.tasks.size() + " tasks, longest pause "
                    + load.longestPause().toSeconds() + " s");
            assertNothingIsLost(load);
        }
        bash(READY).ok();
    }

    private static void assertNothingIsLost(UpgradeLoad load) {
        assertEquals(load.tasks.stream().map(name -> name + " Completed done").sorted().toList(),
                tasks(":status.result").sorted().toList());
        var started = load.started();
        assertEquals(started.stream().distinct().toList(), started, "no script has run twice");
        var vote = inNamespace("kubectl get swarmtask open-vote -o 'jsonpath={.status.decisionId}'").ok().out();
        RealCluster.swarm("decision", "explain", "-n", "upgrade", vote).ok().inOrder("2 of 2 voters voted");
        assertEquals(load.entries.stream().sorted().toList(),
                memory("research-swarm", "list", "load").lines()
                        .skip(1)
                        .map(line -> line.substring(0, line.indexOf(' ')))
                        .sorted()
                        .toList());
    }

    private static ConditionFactory await(String what) {
        return Awaitility.await(what).atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(2));
    }

    private static Command.Answer inNamespace(String script) {
        return bash("kubectl() { timeout 120 \"$KUBECTL\" -n upgrade \"$@\"; }\n" + script);
    }

    /** The name, the phase and one more column of each task. */
    private static Stream<String> tasks(String column) {
        return inNamespace(
                "kubectl get swarmtasks --no-headers -o custom-columns=:metadata.name,:status.phase," + column)
                .ok()
                .out()
                .lines()
                .map(line -> line.strip().replaceAll(" +", " "));
    }

    /** The reasons of the agents' condition Ready, in alphabetical order. */
    private static List<String> agentStates() {
        return inNamespace("kubectl get swarmagents --no-headers"
                + " -o 'custom-columns=:status.conditions[?(@.type==\"Ready\")].reason'").ok()
                .out()
                .lines()
                .map(String::strip)
                .sorted()
                .toList();
    }

    @Test
    void aConversationThatWaitsForApprovalGoesOn() throws IOException {
        try (var provider = RealCluster.provider()) {
            bash("$KUBECTL delete swarmclusters --all --all-namespaces; cd \"$SWARM_TEST_RELEASED\" && " + INSTALL)
                    .ok();
            bash("""
                    set -e
                    kubectl create namespace upgrade
                    kubectl -n upgrade create secret generic llm-key --from-literal=apiKey=%s
                    kubectl -n upgrade apply -f - <<'END'
                    apiVersion: swarm.claudeflow.io/v1alpha1
                    kind: SwarmCluster
                    metadata: {name: research-swarm}
                    spec: {topology: mesh, replicas: 1, memory: {replication: 1, persistence: true}, network: {egress: closed}, agentTemplate: {llm: %s}}
                    %sEND
                    $KUBECTL -n upgrade wait --for=condition=InputRequired swarmtask/careful --timeout=5m
                    """
                    .formatted(ScriptedProvider.KEY, provider.llm(), LlmSwarm.task("careful",
                            "executor: llm, tools: [shell], approve: [shell]",
                            ScriptedProvider.call("shell", Map.of("command", "echo $((6 * 7))")) + "\nSAY LAST")))
                    .ok();

            bash(INSTALL).ok();
            bash("while kubectl -n upgrade get pods -o 'jsonpath={..image}' | grep -q :0.0.1; do sleep 3; done").ok();
            bash(READY).ok();
            RealCluster.swarm("task", "approve", "-n", "upgrade", "careful").ok();

            assertEquals("42 2", bash("$KUBECTL -n upgrade wait --for=condition=Complete swarmtask/careful --timeout=3m"
                    + " -o 'jsonpath={.status.result} {.status.usage.calls}'").ok().out());
            assertEquals(2, provider.served.size());
        }
    }

    @Test
    void noPodIsReplacedTwiceAndTheTasksGoOn() {
        bash("$KUBECTL delete swarmclusters --all --all-namespaces; cd \"$SWARM_TEST_RELEASED\" && " + INSTALL).ok();
        bash("kubectl create namespace upgrade && kubectl -n upgrade apply -f examples/hivemind-cluster.yaml -f examples/word-count-task.yaml && "
                + READY + " && kubectl -n upgrade wait --for=condition=Complete swarmtask/word-count").ok();
        var before = pods();
        var seen = new HashSet<>(before);

        bash(INSTALL).ok();
        Awaitility.await("only new images")
                .atMost(Duration.ofMinutes(12))
                .pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(45))
                .until(() -> {
                    seen.addAll(pods());
                    return !bash("kubectl -n upgrade get pods -o 'jsonpath={..image}'").ok().out().contains(":0.0.1");
                });
        bash(READY).ok();
        seen.addAll(pods());

        var created = byComponent(seen);
        System.out.println("pods before: " + byComponent(before) + "; pods in all: " + created);
        byComponent(before).forEach(
                (component, count) -> assertTrue(created.getOrDefault(component, 0L) <= 2 * count, created::toString));
        assertEquals("words=9\n",
                bash("kubectl -n upgrade get swarmtask word-count -o 'jsonpath={.status.result}{\"\\n\"}'").ok().out());
        bash("""
                kubectl -n upgrade create -f - <<<'{"apiVersion": "swarm.claudeflow.io/v1alpha1", "kind": "SwarmTask", "metadata": {"name": "again"}, "spec": {"task": "echo hello"}}'
                kubectl -n upgrade wait --for=condition=Complete swarmtask/again
                """)
                .ok();
        assertEquals("hello",
                RealCluster.swarm("task", "retry", "-n", "upgrade", "again", "--all", "--wait").ok().out().strip());
    }

    @Test
    void aMemoryWithoutVolumesKeepsItsEntries() {
        bash("$KUBECTL delete swarmclusters --all --all-namespaces; cd \"$SWARM_TEST_RELEASED\" && " + INSTALL).ok();
        bash("kubectl create namespace upgrade").ok();
        var copies = Map.of("single", 1, "triple", 3);
        copies.forEach((name, count) -> {
            bash("""
                    set -e
                    kubectl -n upgrade apply -f - <<'END'
                    apiVersion: swarm.claudeflow.io/v1alpha1
                    kind: SwarmCluster
                    metadata: {name: %1$s}
                    spec: {topology: mesh, replicas: 0, hiveMind: {replicas: 1}, neural: {enabled: false}, memory: {size: 64Mi, replication: %2$d}}
                    END
                    $KUBECTL -n upgrade wait --for=condition=Ready swarmcluster/%1$s --timeout=5m
                    """
                    .formatted(name, count)).ok();
            var refusal = RealCluster.swarm("memory", "list", "team", "-n", "upgrade", "--cluster", name);
            assertTrue(refusal.err().contains("use the command of the swarm's release"), refusal::toString);
            // With the annotation of a local swarm, this command writes the entries all the same.
            RealCluster.bashWithSwarm("kubectl -n upgrade annotate swarmcluster " + name
                    + " swarm.claudeflow.io/release=$(swarm version | grep -o '^swarm [^,]*' | cut -c 7-)").ok();
            ENTRIES.forEach(key -> memory(name, "put", key, "value of " + key));
        });
        assertEquals("", bash("kubectl -n upgrade get pvc -l component=memory -o name").ok().out(),
                "the older release gives the memory no volumes");

        bash(INSTALL).ok();
        bash("while kubectl -n upgrade get pods -o 'jsonpath={..image}' | grep -q :0.0.1; do sleep 3; done").ok();
        // A change of the size changes the template of the servers, as a later release with a newer Redis would.
        bash("""
                set -e
                kubectl -n upgrade patch swarmcluster single --type=merge -p '{"spec": {"memory": {"size": "80Mi"}}}'
                $KUBECTL -n upgrade wait --for=condition=MemoryOptionsReady=False swarmcluster/single --timeout=3m
                $KUBECTL -n upgrade wait --for=condition=MemoryPersistent=False swarmclusters --all --timeout=3m
                $KUBECTL -n upgrade wait --for=jsonpath='{.status.readyReplicas}'=3 statefulset/triple-memory --timeout=5m
                $KUBECTL -n upgrade wait --for=condition=Ready swarmclusters --all --timeout=5m
                """)
                .ok();

        copies.keySet()
                .forEach(name -> ENTRIES
                        .forEach(key -> assertEquals("value of " + key, memory(name, "get", key), name)));
    }

    private static String memory(String swarm, String... arguments) {
        return RealCluster
                .swarm(Stream.of(List.of("memory"), List.of(arguments), List.of("-n", "upgrade", "--cluster", swarm))
                        .flatMap(List::stream)
                        .toArray(String[]::new))
                .ok()
                .out()
                .strip();
    }

    /** The component and the UID of each pod. */
    private static List<String> pods() {
        return bash(
                "kubectl -n upgrade get pods --no-headers -o custom-columns=:metadata.labels.component,:metadata.uid")
                .ok()
                .out()
                .lines()
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    private static Map<String, Long> byComponent(Collection<String> pods) {
        return pods.stream()
                .collect(Collectors.groupingBy(pod -> pod.substring(0, pod.indexOf(' ')), TreeMap::new,
                        Collectors.counting()));
    }
}

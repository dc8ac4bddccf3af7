package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.RealCluster.PATIENCE;
import static io.claudeflow.swarm.e2e.RealCluster.bash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Real pods on a real Kubernetes that holds nothing yet and has this release's images: the user documentation is gone through as its reader
 * would, tasks are done, and pods are taken away.
 */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Isolated("installs and removes what the other one uses")
class RealClusterIT {
    private static final Pattern FENCE = Pattern.compile("^ *```bash\\n(.*?)^ *```",
            Pattern.MULTILINE | Pattern.DOTALL);
    private static final Map<String, String> NAMES = Map.of("<agent-pod>", "research-swarm-coder-0", "<redis-service>",
            "research-swarm-memory", "<name>", "research-swarm");
    /** What the commands answer that go on until they are stopped. */
    private static final int STOPPED = 124;
    /** A Lease of 15 s that was renewed 2 s ago expires no sooner than this; a new holder before then means that it was released. */
    private static final Duration LEASE = Duration.ofSeconds(13);

    private static final Set<String> REFUSED = Set.of("kubectl get swarmclusters,swarmagents -w",
            "kubectl port-forward -n monitoring svc/grafana 3000:3000");

    /** Every command of the user documentation, in its order, and what its answer says in the end. */
    private static final Map<String, String> COMMANDS = commands();

    private static Map<String, String> commands() {
        var answers = new LinkedHashMap<String, String>();
        answers.put("./deploy/deploy-hivemind-operator.sh", "The operator runs");
        answers.put("kubectl apply -f examples/hivemind-cluster.yaml", "research-swarm (created|unchanged)");
        // kubectl watches one kind at a time; swarm get watches several.
        answers.put("kubectl get swarmclusters,swarmagents -w", "you may only specify a single resource type");
        answers.put("kubectl get pods -l component=hivemind", "research-swarm-hivemind-2 +1/1 +Running");
        answers.put("kubectl logs <agent-pod> | grep -i hivemind", "connected to the hivemind");
        answers.put("kubectl describe hpa", "task_queue_depth: 0, target 10 per agent");
        answers.put("kubectl top nodes", "[0-9]+%");
        answers.put("kubectl top pods", "research-swarm-hivemind-0 +[0-9]+m");
        answers.put("kubectl get pods -l component=memory", "research-swarm-memory-0 +2/2 +Running");
        answers.put("kubectl exec -it <agent-pod> -- redis-cli -h <redis-service> ping", "PONG");
        answers.put("kubectl get swarmclusters,swarmagents,swarmtasks,swarmmemories",
                "swarmagent.*research-swarm-coder-0");
        answers.put("kubectl describe swarmcluster <name>", "Events:(?s).*The hive-mind has a quorum");
        answers.put("kubectl -n swarm-system logs deployment/swarm-operator -f", "service started");
        answers.put("kubectl port-forward -n swarm-system svc/swarm-operator 8080:8080", "Forwarding from");
        answers.put("curl http://localhost:8080/metrics", "swarm_");
        // It needs --with-monitoring, and an image of Grafana.
        answers.put("kubectl port-forward -n monitoring svc/grafana 3000:3000", "\"monitoring\" not found");
        return answers;
    }

    @Test
    @Order(1)
    void theReadmeInstallsIt() {
        var commands = ShellBlock.under("README.md", "On a cluster").lines().toList();
        assertEquals(3, commands.size(), commands::toString);
        bash("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted").ok();
        var begun = Instant.now();
        for (var command : commands) {
            // What waits is not to be stopped after some seconds.
            bash(command.replace("kubectl wait", "$KUBECTL wait")
                    + "\n[ $? = 0 ] || { kubectl get swc,pods -o wide; exit 1; }").ok();
            System.out.println(Duration.between(begun, Instant.now()).toMillis() + " ms: " + command);
        }
    }

    @Test
    @Order(2)
    void everyCommandOfTheDocumentationAnswers() throws IOException {
        assertEquals(List.copyOf(COMMANDS.keySet()), documented());
        for (var command : COMMANDS.entrySet()) {
            var typed = command.getKey();
            for (var name : NAMES.entrySet()) {
                typed = typed.replace(name.getKey(), name.getValue());
            }
            // The line before it goes on in another window.
            var script = typed.startsWith("curl")
                    ? "$KUBECTL port-forward -n swarm-system svc/swarm-operator 8080:8080 & trap 'kill $!' EXIT; sleep 2; "
                            + typed
                    : typed;
            var wanted = Pattern.compile(command.getValue());
            Awaitility.await(typed).atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                var answer = bash(script);
                assertTrue(wanted.matcher(answer.out() + answer.err()).find(), answer::toString);
                assertTrue(REFUSED.contains(command.getKey()) || answer.exit() == 0 || answer.exit() == STOPPED,
                        answer::toString);
            });
        }
    }

    private static List<String> documented() throws IOException {
        try (var document = RealClusterIT.class.getResourceAsStream("/user-documentation.md")) {
            var text = new String(Objects.requireNonNull(document).readAllBytes(), StandardCharsets.UTF_8);
            var lines = new ArrayList<String>();
            FENCE.matcher(text)
                    .results()
                    .flatMap(block -> block.group(1).lines())
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .forEach(lines::add);
            return lines;
        }
    }

    @Test
    @Order(3)
    void everyResourceOfTheDocumentationIsTaken() {
        DocumentationBlocks.apply(RealCluster::bash, true);
    }

    @Test
    @Order(4)
    void tasksAreDoneByAgentsAndJobsWhilePodsAreTakenAway() {
        // The tasks of this test and the next ones would add agents, but theSwarmFollowsItsLoad has to begin with three.
        new LoadWave(RealCluster::bash).patch("{maxAgents: 3}");
        bash("""
                task() { printf 'apiVersion: swarm.claudeflow.io/v1alpha1\\nkind: SwarmTask\\nmetadata: {name: %s}\\nspec: %s\\n---\\n' "$@"; }
                {
                  for n in $(seq 20); do task "short-$n" "{task: \\"sleep 1; echo $n\\", retries: {limit: 5}}"; done
                  task on-a-volume '{task: "echo kept > /data/x; cat /data/x", persistentVolumes: [{name: data, size: 1Gi, mountPath: /data}]}'
                } | kubectl apply -f -
                """)
                .ok();
        bash("""
                leader=$(kubectl get swarmcluster research-swarm -o 'jsonpath={.status.mesh.leader}')
                kubectl delete pod --wait=false "$leader" research-swarm-coder-0 research-swarm-memory-0
                kubectl -n swarm-system delete pod --wait=false -l app.kubernetes.io/name=swarm-operator
                """).ok();
        Awaitility.await("tasks")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertEquals("Completed ".repeat(21).strip(),
                        bash("kubectl get swarmtasks -o 'jsonpath={.items[*].status.phase}'").ok().out()));
        assertEquals("kept", bash("kubectl get swarmtask on-a-volume -o 'jsonpath={.status.result}'").ok().out());
    }

    @Test
    @Order(5)
    void scriptsAndPeopleReachTheMemoryAndTheModelsByTls() {
        bash("""
                kubectl apply -f - <<'END'
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmTask
                metadata: {name: remembers}
                spec:
                  task: |
                    curl -sS --fail-with-body -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" -X PUT "$SWARM_MEMORY_URL/v1/memory/team/note" -d kept
                    curl -sSf -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" "$SWARM_NEURAL_URL/v1/patterns" -d '{"series": [1,2,3,4,5,6,7,8]}' |
                      grep -q '"trend":1.0' && echo "$SWARM_MEMORY_URL"
                END
                $KUBECTL wait --for=condition=NeuralReady swarmcluster/research-swarm
                $KUBECTL wait --for=condition=Complete swarmtask/remembers --timeout=2m
                """)
                .ok();
        var result = bash("kubectl get swarmtask remembers -o 'jsonpath={.status.result}'").ok().out();
        assertEquals("https://research-swarm-memory-gateway.default.svc:7446", result);
        var typed = ShellBlock.under("docs/operating/network-policies-and-tls.md", "Certificates")
                .replace("kubectl port", "$KUBECTL port");
        var list = bash("trap 'kill %1' EXIT; cd \"$(mktemp -d)\"\n" + typed).ok().out();
        assertTrue(list.contains("\"key\":\"note\""), list);
        assertEquals("kept", RealCluster.swarm("memory", "get", "team/note").ok().out());
        assertTrue(RealCluster.swarm("model", "show", "pattern-recognition-v1").ok().out().contains("FP32[-1, 48]"));
        assertTrue(RealCluster.swarm("topology").ok().out().contains("research-swarm-coder-0"));
        assertTrue(RealCluster.swarm("events", "--type", "task.completed").ok().out().contains("remembers"));
    }

    @Test
    @Order(10)
    void aModelsShellReadsNoToken() throws IOException {
        HiddenTokenScenario.run();
    }

    @Test
    @Order(6)
    void theConsoleReachesTheServices() {
        RealCluster.bashWithSwarm(RunningConsole.reading("topology tasks/remembers findings scaling"))
                .ok()
                .inOrder("research-swarm-coder-0", "Completed");
    }

    @Test
    @Order(5)
    void theEverydayTasksWork() {
        var swarm = "export HOME=$(mktemp -d); swarm() { '" + String.join("' '", Launch.client()) + "' \"$@\"; }\n";
        for (var block : ShellBlock.of("docs/guides/everyday-tasks.md")) {
            var answer = bash(swarm + block.text().replace("kubectl wait", "$KUBECTL wait")).ok();
            assertTrue(block.isAnsweredBy(answer.out()), answer::toString);
        }
        bash("kubectl delete swarmtask disk").ok();
    }

    /** {@code need_clients} of .ci/programs installs the official clients. */
    @ParameterizedTest
    @MethodSource("io.claudeflow.swarm.e2e.BusClientsScenario#rounds")
    @Order(6)
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_CLIENTS", matches = ".+")
    void busClientsConnectByTls(int round) {
        BusClientsScenario.run(round);
    }

    /** Each pod tries all ports of all others; an answer is one too when nobody listens there. */
    @Test
    @Order(7)
    void everyDoorIsOpenToThoseAloneForWhomItIs() {
        var anybody = "agent:9090 hivemind:9090 memory:9090 memory-gateway:9090 neural:9090 autoscaler:9090 backup:9090 operator:8080 ";
        var neighbour = anybody + "hivemind:7443 memory-gateway:7446 neural:7447 autoscaler:7448 ";
        var bus = neighbour
                + "hivemind:15701 hivemind:5701 memory:15701 memory:5701 memory-gateway:15701 memory-gateway:5701"
                + " neural:15701 neural:5701 autoscaler:15701 autoscaler:5701 operator:15701 operator:5701"
                + " backup:15701 backup:5701 ";
        var doors = Map.of("outsider", anybody, "neighbour", neighbour, "job", neighbour, "agent",
                neighbour + "memory:6379", "hivemind",
                bus + "hivemind:7444 hivemind:7445", "memory-gateway", bus + "memory:6379", "memory",
                bus + "memory:6379 memory:26379");
        bash("""
                image=$(kubectl get pod research-swarm-coder-0 -o 'jsonpath={.spec.containers[0].image}')
                restricted='runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}'
                pod() {
                  printf 'apiVersion: v1\\nkind: Pod\\nmetadata: {name: %s, namespace: %s, labels: {%s}}\\nspec:\\n  securityContext: {%s}\\n  containers:\\n' "$1" "$2" "$3" "$restricted"
                  printf '  - {name: it, image: "%s", command: [sleep, "600"], securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}\\n---\\n' "$image"
                }
                kubectl create namespace elsewhere
                { pod neighbour default; pod job default 'component: job, swarm.claudeflow.io/cluster: research-swarm'; pod outsider elsewhere; } | kubectl apply -f -
                $KUBECTL wait --for=condition=Ready pod/neighbour pod/job --timeout=1m
                $KUBECTL wait -n elsewhere --for=condition=Ready pod/outsider --timeout=1m
                """)
                .ok();
        Awaitility.await("policies").atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            for (var door : doors.entrySet()) {
                assertEquals(new TreeSet<>(List.of(door.getValue().strip().split(" "))),
                        RealCluster.openTo("default", "research-swarm", door.getKey()), door.getKey());
            }
        });
        bash("kubectl delete pod neighbour job --now; kubectl delete namespace elsewhere --wait=false").ok();
    }

    @Test
    @Order(8)
    void theSwarmFollowsItsLoad() {
        var wave = new LoadWave(RealCluster::bash);
        // More JVMs that start at once would starve the running agents of a node with two cores.
        wave.riseAndFall(Integer.getInteger("autoscaling.agents", 5),
                "{policies: [{type: Pods, value: 4, periodSeconds: 15}]}");
        wave.standIn();
        wave.measure();
    }

    @Test
    @Order(9)
    void aBackupGoesToTheDiskAndFoundsASwarm() {
        var id = RealCluster.swarm("backup", "create").ok().out().strip();
        bash("id=" + id + "\n" + """
                kubectl patch --local -f examples/hivemind-cluster.yaml --type merge -o yaml \\
                  -p '{"spec": {"hiveMind": {"restoreFrom": "saved"}}}' > "${folder:=$(mktemp -d)}/cluster.yaml"
                cd "$folder"
                $KUBECTL exec research-swarm-backup-0 -- cat /backups/$id.zip > saved.zip
                $KUBECTL delete swarmcluster research-swarm --timeout=4m
                until [ -z "$(kubectl get pods -l component,component!=job -o name)" ]; do sleep 1; done
                $KUBECTL delete pvc data-research-swarm-backup-0
                kubectl apply -f cluster.yaml
                until kubectl get swarmcluster research-swarm -o yaml | grep -q 'backup saved'; do sleep 1; done
                $KUBECTL exec -i research-swarm-backup-0 -- sh -c 'cat > /backups/saved.zip' < saved.zip
                """).ok();
        bash("for condition in Restored Ready; do $KUBECTL wait --for=condition=$condition swarmcluster/research-swarm --timeout=4m; done")
                .ok();
        assertEquals("kept", RealCluster.swarm("memory", "get", "team/note").ok().out());
    }

    @Test
    @Order(9)
    void aBackupBringsItsSwarmTasksToAnotherNamespace(@TempDir Path folder) {
        // The node needs room for another swarm.
        bash("kubectl get swarmclusters -o name | xargs -r $KUBECTL patch --type merge -p 'spec: {replicas: 1, autoscaling: {enabled: false}}'")
                .ok();
        var scenario = new RestoreScenario();
        var file = folder.resolve("saved.zip");
        var id = scenario.save(RealCluster::bashWithSwarm);
        bash("$KUBECTL -n %1$s exec %1$s-backup-0 -- cat /backups/%2$s.zip > %3$s && $KUBECTL delete namespace %1$s --wait=false"
                .formatted(RestoreScenario.OLD, id, file)).ok();
        scenario.beginRestore(RealCluster::bashWithSwarm);
        bash("$KUBECTL -n %1$s exec -i %1$s-backup-0 -- sh -c 'cat > /backups/saved.zip' < %2$s"
                .formatted(RestoreScenario.NEW, file)).ok();
        scenario.verify(RealCluster::bashWithSwarm);
        bash("$KUBECTL delete namespace " + RestoreScenario.NEW).ok();
    }

    @Test
    @Order(11)
    void everythingGoesThatWasInstalled() {
        var list = "kubectl get swarmtasks -o custom-columns=:metadata.name,:metadata.deletionTimestamp";
        var tasks = bash(list).ok().out();
        var tried = bash("./deploy/deploy-hivemind-operator.sh --uninstall --purge --dry-run").ok();
        assertTrue(tried.out().contains("swarmtasks of namespace default deleted (dry run)"), tried::toString);
        assertEquals(tasks, bash(list).ok().out());

        var gone = bash("./deploy/deploy-hivemind-operator.sh --uninstall --purge").ok();
        assertTrue(gone.out().matches("(?s).*default +research-swarm.*"), gone::toString);
        assertEquals("persistentvolumeclaim/data-research-swarm-backup-0\nsecret/research-swarm-memory-key\n",
                bash("kubectl get pods,pvc,secrets -l swarm.claudeflow.io/cluster -o name").ok().out());
        assertTrue(bash("kubectl get crds").ok().out().lines().noneMatch(line -> line.contains("claudeflow")));
    }

    /** As when a node is drained. */
    @Test
    @Order(12)
    void anotherOfThreeOperatorsTakesOverWithinSeconds() {
        bash("./deploy/deploy-hivemind-operator.sh --ha").ok();
        assertEquals("3",
                bash("kubectl -n swarm-system get deployment/swarm-operator -o 'jsonpath={.status.readyReplicas}'")
                        .ok()
                        .out());
        var holder = "kubectl -n swarm-system get lease swarm-operator -o 'jsonpath={.spec.holderIdentity}'";
        Awaitility.await("a holder of the Lease").until(() -> !bash(holder).out().isEmpty());
        var before = bash(holder).ok().out();
        var begun = Instant.now();
        bash("kubectl -n swarm-system delete pod --wait=false " + before).ok();
        Awaitility.await("another holder of the Lease").atMost(LEASE).until(() -> {
            var now = bash(holder).out();
            return !now.isEmpty() && !now.equals(before);
        });
        System.out.println("another operator after " + Duration.between(begun, Instant.now()).toMillis() + " ms");
        bash("./deploy/deploy-hivemind-operator.sh --ha --uninstall --purge").ok();
    }

    /** It has no right anywhere else. */
    @Test
    @Order(13)
    void anOperatorOfOneNamespaceLeavesSwarmsThatGoOnWithoutIt() {
        bash("./deploy/deploy-hivemind-operator.sh --namespace team").ok();
        var checked = bash("./deploy/deploy-hivemind-operator.sh --namespace team --dry-run").ok();
        assertTrue(checked.out().contains("deployment.apps/swarm-operator serverside-applied (server dry run)"),
                checked::toString);
        assertEquals("", bash("kubectl get clusterroles -o name | grep swarm").out());
        bash("""
                for memory in etcd hazelcast; do
                  cat <<END
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmCluster
                metadata: {name: $memory}
                spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1}, memory: {type: $memory}, network: {egress: closed}}
                ---
                END
                done | kubectl -n team apply -f -
                $KUBECTL -n team wait --for=condition=Ready swarmcluster --all --timeout=4m
                """)
                .ok();
        TeamSwarms.remembers("etcd");
        TeamSwarms.remembers("hazelcast");
        Awaitility.await("policies").atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            TeamSwarms.closed("etcd", "memory:2379", "hazelcast");
            TeamSwarms.closed("hazelcast", "memory:5702", "etcd");
        });
        var left = bash("./deploy/deploy-hivemind-operator.sh --namespace team --uninstall").ok();
        assertTrue(left.out().contains("SwarmClusters stay"), left::toString);
        TeamSwarms.remembers("etcd");
        bash("""
                ./deploy/deploy-hivemind-operator.sh --namespace team
                ./deploy/deploy-hivemind-operator.sh --namespace team --uninstall --purge
                """).ok();
        assertEquals("", bash("kubectl -n team get pods,pvc -l swarm.claudeflow.io/cluster -o name").ok().out());
        bash("kubectl delete namespace team").ok();
    }
}

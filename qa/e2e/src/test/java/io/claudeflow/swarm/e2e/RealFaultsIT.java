package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.RealCluster.bash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Everything that docs/operating/fault-tolerance.md has, and more of it by chance, on a real cluster that runs on this machine, while 100 tasks run: none is lost,
 * and each has one result, that of its last attempt. What the page says of a fault is seen each time. Meanwhile certificates are good for two
 * minutes. {@code -Dfaults.seed} plays a run again, {@code -Dfaults.minutes} goes on with faults and tasks for so long.
 */
@EnabledIfEnvironmentVariable(named = "SWARM_TEST_RESTART", matches = ".+", disabledReason = "SWARM_TEST_RESTART says not how to restart the API server of a cluster on this machine (CONTRIBUTING.md)")
@Isolated("takes away what the other one uses")
class RealFaultsIT {
    private static final int TASKS = 100;
    private static final int FAULTS = 10;
    private static final Duration TIME = Duration.ofMinutes(Integer.getInteger("faults.minutes", 0));
    /** For what fails to show. */
    private static final Duration SHOWN = Duration.ofSeconds(5);
    private static final Duration BACK = Duration.ofMinutes(2);

    /** The operator of the swarm, the newest one if there are several. */
    private static final String OPERATOR = "operator() { kubectl get pods -l component=operator"
            + " --sort-by=.metadata.creationTimestamp -o 'jsonpath={.items[-1:].metadata.name}'; }\n";

    private static Path small;
    /** Kinds with reasons, one line for whatever the API server told. */
    private static Path seen;

    private int submitted;

    /** What fails, in the words of the page, and what is done to that end. */
    private enum Fault {
        LEADER_POD("the pod of the hive-mind's leader is deleted", "kubectl delete pod --wait=false \"$(leader)\""), //
        LEADER_PROCESS("the process of the hive-mind's leader is killed",
                "until strike \"$(leader)\"; do sleep 1; done"), //
        AGENT_POD("the pod of an agent is deleted", "kubectl delete pod --wait=false worker-0"), //
        AGENT_PROCESS("the process of an agent is killed", "until strike worker-1; do sleep 1; done"), //
        OPERATOR_POD("the pod of the swarm's operator is deleted", "kubectl delete pod --wait=false \"$(operator)\""), //
        OPERATOR_PROCESS("the process of the swarm's operator is killed",
                "until strike \"$(operator)\"; do sleep 1; done"), //
        VOLUME("the volume of a hive-mind's replica is full",
                "head -c 1G /dev/zero > \"$SMALL/filler\"; sleep 10; rm \"$SMALL/filler\""), //
        ROLE("the Role of the swarm's operator is deleted", "kubectl delete role faults-mesh-operator"), //
        API_SERVER("the API server is away for five seconds", "$SWARM_TEST_RESTART");

        private static final String BEFORE = """
                leader() { kubectl get swarmcluster faults -o 'jsonpath={.status.mesh.leader}'; }
                strike() { # the first process of a pod's container, seen from outside; fails where there is none
                  local none=1
                  for process in /proc/[0-9]*; do
                    if tr '\\0' '\\n' 2>/dev/null < "$process/environ" | grep -qx "POD_NAME=$1" && grep -q '^NSpid:.*[[:space:]]1$' "$process/status"; then
                      kill -9 "${process#/proc/}" && none=0
                    fi
                  done 2>/dev/null
                  return $none
                }
                SMALL=%s
                """;

        private final String words;
        private final String script;

        Fault(String words, String script) {
            this.words = words;
            this.script = script;
        }

        void happen() {
            var answer = bash(OPERATOR + BEFORE.formatted(small) + script);
            assertTrue(answer.exit() == 0 || this == VOLUME, answer::toString);
        }
    }

    /** One replica of the hive-mind has a volume so small that it can be filled. */
    @BeforeAll
    static void install(@TempDir Path folder) throws IOException {
        small = Files.createDirectories(folder.resolve("small"));
        bash("""
                set -e
                truncate -s 300M %1$s.image
                mkfs.ext4 -q %1$s.image
                mount -o loop %1$s.image %1$s
                chmod 777 %1$s
                ./deploy/deploy-hivemind-operator.sh --set OPERATOR_CERTIFICATE_LIFE=2m
                kubectl apply -f - <<'END'
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: small}
                spec: {capacity: {storage: 300Mi}, accessModes: [ReadWriteOnce], hostPath: {path: %1$s}, storageClassName: small}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-faults-hivemind-2, labels: {component: hivemind, swarm.claudeflow.io/cluster: faults}}
                spec: {accessModes: [ReadWriteOnce], storageClassName: small, volumeName: small, resources: {requests: {storage: 300Mi}}}
                ---
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: SwarmCluster
                metadata: {name: faults}
                spec: {topology: mesh, replicas: 0, hiveMind: {replicas: 3}}
                END
                for n in 0 1 2; do
                  printf 'apiVersion: swarm.claudeflow.io/v1alpha1\\nkind: SwarmAgent\\nmetadata: {name: worker-%%s}\\nspec: {type: coder, maxConcurrentTasks: 50}\\n---\\n' $n
                done | kubectl apply -f -
                """
                .formatted(small)).ok();
        back();
        seen = folder.resolve("seen");
        bash("""
                watching() { # what happens from now on, also while the API server is away
                  setsid bash -c 'while sleep 0.2; do "$@"; done' - "$KUBECTL" get "$1" --watch-only --no-headers -o "custom-columns=$2" \\
                    >> %1$s 2> /dev/null < /dev/null & echo $! >> %1$s.groups
                }
                watching swarmclusters ':kind,:status.conditions[*].reason'
                watching swarmagents ':kind,:status.conditions[*].reason'
                watching events ':involvedObject.kind,:reason'
                """
                .formatted(seen)).ok();
    }

    @AfterAll
    static void remove() {
        bash("""
                while read -r group; do kill -- "-$group"; done < %2$s.groups
                ./deploy/deploy-hivemind-operator.sh --uninstall --purge
                kubectl delete swarmagent --all
                kubectl delete pvc data-faults-hivemind-2 --wait=false
                kubectl delete pv small --wait=false
                umount --lazy %1$s
                """.formatted(small, seen));
    }

    /** Three replicas vote, three agents work, and the operators know of it, and follow what comes. */
    private static void back() {
        Awaitility.await("a swarm that is whole")
                .pollDelay(SHOWN)
                .atMost(BACK)
                .pollInterval(1, TimeUnit.SECONDS)
                .untilAsserted(() -> assertEquals(
                        "200 True faults-hivemind-0,faults-hivemind-1,faults-hivemind-2 Connected Connected Connected",
                        bash(OPERATOR
                                + """
                                        kubectl exec "$(operator)" -- curl -s -o /dev/null -w '%{http_code} ' localhost:8080/readyz
                                        kubectl get swarmcluster faults -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status} '
                                        kubectl get swarmcluster faults -o 'jsonpath={.status.mesh.voters[*]} ' | tr ' ' , | sed 's/,$/ /'
                                        kubectl get swarmagents -o 'jsonpath={.items[*].status.phase}'
                                        """)
                                .out()));
    }

    /** As many as are needed for so many to run. */
    private void submit() {
        int missing = (int) (TASKS - submitted + completed());
        if (missing == 0) {
            return;
        }
        bash("""
                for n in $(seq %d %d); do
                  printf 'apiVersion: swarm.claudeflow.io/v1alpha1\\nkind: SwarmTask\\nmetadata: {name: task-%%s}\\n' $n
                  printf 'spec: {task: "sleep %%s; echo %%s of attempt $SWARM_ATTEMPT", retries: {limit: 10}}\\n---\\n' $((RANDOM %% 30 + 30)) $n
                done | $KUBECTL apply -f -
                """
                .formatted(submitted, submitted + missing - 1)).ok();
        submitted += missing;
    }

    @Test
    void noTaskIsLostAndNoneHasTwoResults() throws IOException {
        long seed = Long.getLong("faults.seed", System.nanoTime());
        var random = new Random(seed);
        var faults = new ArrayList<>(EnumSet.allOf(Fault.class));
        while (faults.size() < FAULTS) {
            faults.add(Fault.values()[random.nextInt(Fault.values().length)]);
        }
        Collections.shuffle(faults, random);
        System.out.println("faults.seed=" + seed + " " + faults);
        var end = Instant.now().plus(TIME);
        int happened = 0;
        while (happened < faults.size() || Instant.now().isBefore(end)) {
            submit();
            var fault = faults.get(happened++ % faults.size());
            var begun = Instant.now();
            long before = Files.size(seen);
            fault.happen();
            back();
            System.out.println(fault + ": whole again " + Duration.between(begun, Instant.now()).toSeconds()
                    + " s after it began");
            Awaitility.await(fault + " as the page has it").untilAsserted(() -> shownSince(before, fault));
        }
        System.out.println(happened + " faults, " + submitted + " tasks, "
                + bash("kubectl logs -n swarm-system deployment/swarm-operator | grep -c 'certificate issued'").out()
                        .strip()
                + " certificates since the operator was started last");
        Awaitility.await("all tasks")
                .atMost(Duration.ofMinutes(4))
                .pollInterval(2, TimeUnit.SECONDS)
                .untilAsserted(() -> assertEquals(submitted, completed()));
        for (var task : tasks()) {
            var said = task.split(" ", 4);
            assertEquals(said[0].substring("task-".length()) + " of attempt " + said[2], said[3]);
        }
    }

    private static long completed() {
        return tasks().stream().filter(task -> task.contains(" Completed ")).count();
    }

    /** Name, phase, attempts and result of each. */
    private static List<String> tasks() {
        return bash("$KUBECTL get swarmtasks --no-headers -o "
                + "custom-columns=:metadata.name,:status.phase,:status.attempts,:status.result").ok()
                .out()
                .lines()
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    /** The page's row: what fails, a condition's reason, an Event's reason, whose they are. */
    private static void shownSince(long before, Fault fault) throws IOException {
        var lines = new String(Files.readAllBytes(seen), StandardCharsets.UTF_8).substring((int) before)
                .lines()
                .toList();
        var row = Files.readString(LocalSwarm.REPOSITORY.resolve("docs/operating/fault-tolerance.md"))
                .lines()
                .filter(line -> line.startsWith("| " + fault.words + " |"))
                .findFirst()
                .orElseThrow()
                .split(" *\\| *", -1);
        // Of conditions there are always several.
        var condition = "(?=.*,)(\\w+,)*" + row[2].replace("`", "") + "(,\\w+)*";
        for (var reason : List.of(row[2].startsWith("none") ? "" : condition, row[3].replaceAll("none|`", ""))) {
            var wanted = Pattern.compile(row[4] + " +" + reason);
            assertTrue(reason.isEmpty() || lines.stream().anyMatch(line -> wanted.matcher(line).matches()),
                    () -> fault + " did not show " + wanted + " in " + Set.copyOf(lines));
        }
    }
}

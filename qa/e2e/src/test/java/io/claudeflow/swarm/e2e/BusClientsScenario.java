package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.RealCluster.bash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;

/** The example clients connect to the hive-mind of the README's swarm on a real cluster, right after its replicas were replaced. */
final class BusClientsScenario {
    /** The replicas are replaced one at a time, and each has two minutes to become ready. */
    private static final String AWAIT_ROLLOUT = """
            progress() {
              kubectl get statefulset research-swarm-hivemind \\
                -o 'jsonpath={.metadata.generation} {.status.observedGeneration} {.status.updatedReplicas} {.status.readyReplicas}'
            }
            last=
            until [[ $last =~ ^([0-9]+)\\ ([0-9]+)\\ 3\\ 3$ && ${BASH_REMATCH[1]} = "${BASH_REMATCH[2]}" ]]; do
              now=$(progress)
              [ "$now" = "$last" ] || SECONDS=0
              [ $SECONDS -lt 120 ] || { kubectl get pods -l component=hivemind -o wide; exit 1; }
              last=$now
              sleep 1
            done
            $KUBECTL wait --for=condition=Ready swarmcluster/research-swarm --timeout=2m
            """;

    private BusClientsScenario() {}

    /** One, unless {@code -Drepeat} asks for more. */
    static IntStream rounds() {
        return IntStream.rangeClosed(1, Integer.getInteger("repeat", 1));
    }

    static void run(int round) {
        bash("set -e\n"
                + (round > 1
                        ? "kubectl rollout restart statefulset research-swarm-hivemind\n"
                        : """
                                kubectl patch swarmcluster research-swarm --type merge -p '{"spec": {"network": {"tcpBridge": true}}}'
                                until [[ $(kubectl get statefulset research-swarm-hivemind -o yaml) = *HIVEMIND_TCP_BRIDGE* ]]; do sleep 1; done
                                """)
                + AWAIT_ROLLOUT).ok();
        var typed = ShellBlock.under("docs/reference/events.md", "From outside a cluster")
                .replace("kubectl port", "$KUBECTL port");
        var said = bash("""
                folder=$(mktemp -d)
                trap 'kill %%1; rm -r "$folder"' EXIT
                cp examples/clients/*.* "$folder" && cd "$folder" && ln -s "$SWARM_TEST_CLIENTS/node_modules" .
                PATH=%s/bin:$PATH
                """.formatted(System.getProperty("java.home")) + typed).ok();
        assertEquals(2, said.out().lines().filter("result: 42"::equals).count(), said::toString);
        assertTrue(said.out().contains("\"result\":\"42"), said::toString);
    }
}

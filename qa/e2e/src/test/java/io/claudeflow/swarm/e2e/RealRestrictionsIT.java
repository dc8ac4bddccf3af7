package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.RealCluster.bash;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;

/** The first swarm of the user guide with real pods, in a namespace with all restrictions of docs/operating/company-clusters.md at once. */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@Isolated("taints the nodes")
class RealRestrictionsIT {
    @AfterAll
    static void cleanUp() {
        bash("kubectl taint nodes --all dedicated-; kubectl delete namespace team").ok();
    }

    @Test
    void aSwarmWorksUnderLoadWithinItsLimits() {
        bash("""
                set -e
                ./deploy/deploy-hivemind-operator.sh
                # The swarms of other tests would leave no room on the node.
                $KUBECTL delete swarmclusters --all --all-namespaces
                kubectl taint nodes --all dedicated=ai:NoSchedule
                kubectl create namespace team
                kubectl label namespace team pod-security.kubernetes.io/enforce=restricted
                kubectl -n team create quota limits --hard=limits.cpu=40,limits.memory=40Gi
                kubectl -n team create -f - <<'END'
                apiVersion: v1
                kind: LimitRange
                metadata: {name: defaults}
                spec:
                  limits: [{type: Container, default: {memory: 256Mi}}]
                END
                """).ok();
        bash(ShellBlock.under("docs/operating/company-clusters.md", "An example")
                .replace("kubectl wait", "$KUBECTL wait")
                + "[ $? = 0 ] || { kubectl -n team describe swarmcluster; kubectl -n team get pods; exit 1; }").ok();

        assertEquals("4711 4711",
                bash("""
                        set -e
                        kubectl -n team apply -f - >&2 <<'END'
                        apiVersion: swarm.claudeflow.io/v1alpha1
                        kind: SwarmTask
                        metadata: {name: in-a-job}
                        spec:
                          task: git init -q /data/repository && touch ~/.profile && id -u
                          persistentVolumes: [{name: data, size: 1Gi, mountPath: /data}]
                        ---
                        apiVersion: swarm.claudeflow.io/v1alpha1
                        kind: SwarmTask
                        metadata: {name: load}
                        spec:
                          task: |
                            set -e
                            many() { # COUNT CURL OPTION...: {} is the number of the request
                              seq "$1" | xargs -P 16 -I {} curl -sSf -m 60 --retry 9 -o /dev/null -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" "${@:2}"
                              echo "$SECONDS s: $*" >&2
                            }
                            head -c 1000000 /dev/urandom > value
                            many 400 -X PUT --data-binary @value "$SWARM_MEMORY_URL/v1/memory/load/{}"
                            many 400 "$SWARM_MEMORY_URL/v1/memory/load/{}"
                            jq -cn '{inputs: [{name: "NAME", datatype: "FP32", shape: [4096, 48], data: [range(4096 * 48) | sin]}]}' > rows
                            model=$SWARM_NEURAL_URL/v2/models/pattern-recognition-v1
                            sed -i "s/NAME/$(curl -sSf -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" "$model" | jq -r '.inputs[0].name')/" rows
                            many 100 --data-binary @rows "$model/infer"
                            id -u
                        END
                        $KUBECTL -n team wait --for=condition=Complete swarmtask --all --timeout=10m >&2 || { kubectl -n team logs -l component=agent --tail 20 >&2; kubectl -n team get pods,swarmtasks >&2; exit 1; }
                        kubectl -n team get swarmtasks -o 'jsonpath={.items[*].status.result}'
                        """)
                        .ok()
                        .out());

        var peaks = bash(
                """
                        kubectl -n team get pods -l component!=job -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.containers[*].name}{"\\n"}{end}' |
                          while read -r pod containers; do
                            for container in $containers; do
                              echo "$pod $container" $(kubectl -n team exec "$pod" -c "$container" -- grep -E 'VmHWM|RssAnon' /proc/1/status)
                            done
                          done
                        """)
                .ok();
        System.out.println(peaks.out());
        var restarts = bash(
                "kubectl -n team get pods -o 'jsonpath={.items[*].status.containerStatuses[*].restartCount}'").ok();
        assertTrue(restarts.out().matches("0( 0)+"), restarts::toString);
    }
}

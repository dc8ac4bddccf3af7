package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.config.Environment;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On a local swarm, what the tests in qa/mesh show on a cluster: scaled gateways, and what agents get from the SwarmCluster. */
@Tag("thorough")
@OnSharedSwarm
class ServiceSettingsIT {
    private static final String SPEC = """
            topology: mesh
            hiveMind: {replicas: 1}
            memory: {type: redis, agentQuota: 1Mi}
            autoscaling: {minAgents: 1, maxAgents: 2, topologyRatios: {coder: 60, analyst: 40}}
            agentTemplate:
              capabilities: [git]
              types: {analyst: {capabilities: [statistics], specialization: [machine learning], cognitivePattern: critical}}
            componentPods: {agent: {env: [{name: HTTP_PROXY, value: 'http://ada:secret@127.0.0.1:1'}]}}
            kubernetesAccess: {agents: true}
            """;
    private static final String FUNCTIONS = """
            set -e
            k() { kubectl -n settings "$@"; }
            run() { swarm task submit -n settings --wait "${@:2}" -- bash -c "$1"; }
            """;

    private final LocalSwarm swarm;

    ServiceSettingsIT(LocalSwarm swarm) {
        this.swarm = swarm;
    }

    private String bash(String script) {
        return swarm.bash(FUNCTIONS + script).ok().out().strip();
    }

    @Test
    void theSettingsTakeEffect() {
        try (var cluster = new LlmSwarm(swarm, "settings").apply(SPEC)) {
            bash("k wait --for=condition=Ready swarmcluster/llm --timeout=2m");
            assertAll(this::scaledGatewaysStayAndShareAQuota, this::otherScalingIsUndone,
                    this::scriptsGetTheProxyAndTheToken,
                    () -> tasksFindAgentsByTheirTemplate(cluster));
        }
    }

    private void scaledGatewaysStayAndShareAQuota() {
        bash("""
                k scale deployment/llm-memory-gateway --replicas=3
                k patch swarmcluster llm --type=merge -p '{"spec": {"memory": {"cachePolicy": "LFU"}}}'
                """);
        Awaitility.await()
                .untilAsserted(() -> assertEquals("LFU true LFU true LFU true",
                        bash("""
                                k get pods -l component=memory-gateway --no-headers \\
                                  -o 'custom-columns=:spec.containers[0].env[?(@.name=="MEMORY_CACHE_POLICY")].value,:status.containerStatuses[0].ready' | xargs
                                """)));
        assertEquals("201 201 507",
                bash("""
                        token=$(swarm token -n settings --agent llm-coder-0)
                        for pod in $(k get pods -l component=memory-gateway -o 'jsonpath={.items[*].status.podIP}'); do
                          head -c 400000 /dev/urandom | curl -s -o /dev/null -w '%{http_code} ' -H "Authorization: Bearer $token" -T - $pod:7446/v1/memory/a/$pod
                        done
                        """));
    }

    private void otherScalingIsUndone() {
        bash("k scale statefulset/llm-memory --replicas=2");
        Awaitility.await()
                .until(() -> bash("k get events"),
                        events -> events.contains("has set it to 1. spec.memory.replication"));
    }

    private void scriptsGetTheProxyAndTheToken() {
        assertEquals("http://***@127.0.0.1:1 401",
                bash("run 'echo $http_proxy $(curl -s -o /dev/null -w %{http_code} $SWARM_MEMORY_URL/v1/memory/a)'"));
        assertEquals("swarmcluster.swarm.claudeflow.io/llm",
                bash("run '" + Place.kubectl() + " get swarmclusters -o name'"));
        var count = "run 'ls ~/.kube/config $" + Environment.MOUNT_ROOT
                + "/var/run/secrets/kubernetes.io/serviceaccount/token | wc -l'";
        assertEquals(List.of("2", "0"), List.of(bash(count), bash(count + " --sandbox")));
    }

    /** The swarm has no analyst until the first of these tasks needs one. */
    private void tasksFindAgentsByTheirTemplate(LlmSwarm cluster) {
        assertEquals("analyst", bash("run 'echo $AGENT_TYPE' --capability git --capability statistics"));
        assertEquals("analyst", bash("run 'echo $AGENT_TYPE' --specialization 'machine learning'"));
        assertEquals("analyst",
                LlmSwarm.result(cluster.run("critic",
                        "agentSelector: {matchLabels: {swarm.claudeflow.io/cognitive-pattern: critical}}",
                        "echo $AGENT_TYPE")));
    }
}

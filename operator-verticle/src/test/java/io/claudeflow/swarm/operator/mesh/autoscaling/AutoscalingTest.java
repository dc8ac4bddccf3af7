package io.claudeflow.swarm.operator.mesh.autoscaling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.MeshOperators;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import io.claudeflow.swarm.operator.shared.spec.AgentTypeAllocation;
import io.claudeflow.swarm.operator.shared.spec.WarmAgents;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AutoscalingTest {
    private static final Instant NOW = Instant.parse("2030-04-01T10:00:00Z");

    private static SwarmCluster cluster(String autoscaling, String status) {
        return KubernetesClients.JSON.unmarshal("""
                metadata: {name: c, namespace: n, uid: u, generation: 7}
                spec: {topology: mesh, replicas: 4, autoscaling: {%s}}
                status: {%s}
                """.formatted(autoscaling, status), SwarmCluster.class);
    }

    private static ScalingState state(String autoscaling, String status) {
        return ScalingState.of(cluster(autoscaling, "autoscaling: {" + status + "}"), NOW).orElseThrow();
    }

    private static List<SwarmAgent> agents(SwarmCluster cluster) {
        return Golden.all(
                ClusterObjects.desired(cluster, ObservedResources.NOTHING, Golden.IMAGES, new MeshOperators(1, null))
                        .agents(),
                SwarmAgent.class);
    }

    @ParameterizedTest
    @CsvSource({"cpu, x, 80, UTILIZATION, 80", "cpu, x, 80%, UTILIZATION, 80", "cpu, x, 500m, USAGE, 0.5",
        "memory, x, 1Ki, USAGE, 1024", "custom, x, 2k, AVERAGE_VALUE, 2000",
        "custom, x, 1.5s, VALUE, 1.5", "custom, x, 5m, AVERAGE_VALUE, 0.005", "custom, task_latency, 5m, VALUE, 300",
        "custom, task_error_rate, 5%, VALUE, 0.05"})
    void targetsHaveUnits(String type, String name, String target, ScalingPolicy.Target kind, double value) {
        var metric = ScalingPolicies
                .of(state("metrics: [{type: %s, name: %s, target: '%s'}]".formatted(type, name, target), "").spec())
                .metrics()
                .getFirst();

        assertEquals(List.of(kind, value), List.of(metric.kind(), metric.target()));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', value = {"its own change | replicas: 4, generation: 7 | false",
        "killed before it wrote the size | replicas: 9, generation: 8 | false",
        "a person's change | replicas: 9, generation: 6 | true",
        "nine minutes later | replicas: 4, manualAt: 2030-04-01T09:51:00Z | true",
        "ten minutes later | replicas: 4, manualAt: 2030-04-01T09:50:00Z | false",
        "the clock was set back | replicas: 4, manualAt: 2031-01-01T00:00:00Z | false"})
    void aSizeThatWasSetByHandHolds(String when, String scale, boolean held) {
        assertEquals(held, state("", "scale: {" + scale + "}").held(), when);
    }

    @ParameterizedTest
    @CsvSource({"2030-04-01T08:00:00Z, 116", "2030-03-31T08:00:00Z, 80", "2030-04-02T00:00:00Z, 100"})
    void costsAddUpWithinAMonthAndNeverRunBackwards(String updated, double spent) {
        var state = state("topologyRatios: {a: 50, b: 50}, cost: {prices: {default: 1, b: 3}}",
                "scale: {replicas: 4}, costThisMonth: 100, updatedAt: " + updated);

        assertEquals(spent, Objects.requireNonNull(state.budget()).spent());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 9})
    void theBudgetsPricesAreTheSameAtEverySize(int size) {
        var cluster = cluster(
                "minAgents: 2, maxAgents: 10, topologyRatios: {a: 50, b: 50}, cost: {prices: {a: 1, b: 3}}", "");

        assertEquals(new Fleet.Budget(0, null, 4, 2, 710),
                new ScalingState(cluster, Objects.requireNonNull(cluster.getSpec().autoscaling()), size, NOW).budget());
    }

    @Test
    void theSizeFollowsTheDrainedAgentsOnlyAsFarAsTheRatiosHold() {
        var cluster = cluster("topologyRatios: {a: 50, b: 50}", "");
        var plan = new ScalePlan(cluster.getSpec(), agents(cluster));

        var surplus = plan.surplus(2, Comparator.comparing(agent -> agent.getMetadata().getName().equals("c-b-0")));

        assertEquals(Map.of("a", List.of(1, 3), "b", List.of(2, 4)), plan.firstSizes(4));
        assertEquals(List.of("c-a-1", "c-b-0"), surplus.stream().map(agent -> agent.getMetadata().getName()).toList());
        assertEquals(List.of(4, 3, 2),
                Stream.of(surplus.subList(0, 1), surplus.subList(1, 2), surplus)
                        .map(drained -> plan.reachable(4, 2, drained))
                        .toList());
    }

    @Test
    void warmAgentsComeOnTopOfTheReplicasAndArePaidFor() {
        var state = state("maxAgents: 12, warm: 10%, cost: {prices: {default: 1, warm: 3}}",
                "scale: {replicas: 4}, costThisMonth: 0, updatedAt: 2030-04-01T09:00:00Z");

        assertEquals(Map.of(AgentKind.COUNTED, 4L, AgentKind.WARM, 2L),
                agents(state.cluster()).stream().collect(Collectors.groupingBy(AgentKind::of, Collectors.counting())));
        assertEquals(10, Objects.requireNonNull(state.budget()).spent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"c: {} | 1 | [a, b]", "a: {image: x} | 1 | [b]",
        "a: {image: x}, warm: {image: x} | 1 | [a]",
        "a: {image: x}, b: {env: [{name: KEY, value: k}]} | 0 | []"})
    void warmAgentsActOnlyAsTypesWithTheSamePod(String settings, int count, String types) {
        var warm = WarmAgents.of(KubernetesClients.JSON.unmarshal(
                """
                        metadata: {name: c}
                        spec: {topology: star, autoscaling: {warm: 1, topologyRatios: {a: 50, b: 40, coordinator: 10}}, agentTemplate: {types: {%s}}}
                        """
                        .formatted(settings),
                SwarmCluster.class));

        assertEquals(List.of(count, types), List.of(warm.count(), warm.types().toString()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{} | [a] | 500m 1Gi", "{cpu: 10m} | [a, b] | 10m 1Gi",
        "{cpu: 10m, memory: 128Mi} | [a, b, c] | 10m 128Mi", "{gpu: 1} | [d] | 500m 1Gi"})
    void warmAgentsMayRequestLessThanTheirTypesButNeedTheirGpus(String resources, String types, String requests) {
        var cluster = KubernetesClients.JSON.unmarshal(
                """
                        metadata: {name: c, namespace: n, uid: u}
                        spec:
                          topology: mesh
                          resourceProfile: production
                          autoscaling: {warm: 1, warmResources: %s, topologyRatios: {a: 25, b: 25, c: 25, d: 25}}
                          agentTemplate: {types: {b: {resources: {cpu: 2}}, c: {resources: {memory: 4Gi}}, d: {resources: {gpu: 1}}}}
                        """
                        .formatted(resources),
                SwarmCluster.class);

        assertEquals(types, WarmAgents.of(cluster).types().toString());
        assertEquals(List.of(requests), agents(cluster).stream()
                .filter(agent -> AgentKind.of(agent) == AgentKind.WARM)
                .map(agent -> Objects.requireNonNull(agent.getSpec().resources()))
                .map(asked -> asked.cpu() + " " + asked.memory())
                .toList());
    }

    @Test
    void aShareOfTheAgentsPrefersOrNeedsSpotNodes() {
        var spot = "cost: {spot: {share: 0.5, nodeSelector: {capacity: spot}, fallback: %s}}";

        assertEquals(List.of(false, true, false, true),
                agents(cluster(spot.formatted(true), "")).stream()
                        .map(agent -> agent.getSpec().affinity() != null)
                        .toList());
        assertEquals(List.of(0, 1, 0, 1),
                agents(cluster(spot.formatted(false), "")).stream()
                        .map(agent -> agent.getSpec().nodeSelector().size())
                        .toList());
    }

    @Test
    void aMillionAllocationsAreWithinOneAgentOfTheRatiosOnceEachTypeIsDueOne() {
        var random = new SplittableRandom(1);
        for (int run = 0; run < 500; run++) {
            var ratios = new TreeMap<>(
                    Map.of("a", random.nextInt(1, 34), "b", random.nextInt(1, 34), "c", random.nextInt(1, 34)));
            ratios.put("d", 100 - ratios.values().stream().mapToInt(ratio -> ratio).sum());
            var spec = cluster("topologyRatios: " + ratios.toString().replace("=", ": "), "").getSpec();
            IntStream.iterate(Math.ceilDiv(100, Collections.min(ratios.values())), size -> size + 1)
                    .limit(2_000)
                    .forEach(size -> {
                        var counts = AgentTypeAllocation.of(spec, size);
                        ratios.forEach((type, ratio) -> assertEquals(ratio * size / 100.0, counts.getOrDefault(type, 0),
                                0.999));
                    });
        }
    }

    @Test
    void aTargetInThousandthsThatLooksLikeMinutesGetsAWarning() {
        assertEquals("the target 5m means 0.005; for minutes, write 300s",
                state("metrics: [{type: custom, name: x, target: 5m}]", "").policy().metrics().getFirst().warning());
    }

    @Test
    void aManifestWithoutReplicasKeepsTheAutoscalersSize() {
        var cluster = KubernetesClients.JSON.unmarshal("""
                metadata: {name: c, namespace: n, uid: u, generation: 7}
                spec: {topology: mesh, autoscaling: {minAgents: 2}}
                status: {autoscaling: {scale: {replicas: 8}}}
                """, SwarmCluster.class);
        assertEquals(8, agents(cluster).size());
    }
}

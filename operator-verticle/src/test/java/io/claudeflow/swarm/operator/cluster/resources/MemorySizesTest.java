package io.claudeflow.swarm.operator.cluster.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.cluster.rollout.OutdatedPods;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows from {@code spec.memory.size} fits together for every size. */
class MemorySizesTest {
    @ParameterizedTest
    @ValueSource(strings = {"16Mi", "31Mi", "512Mi", "0.5Gi", "700M", "1Gi", "64Gi"})
    void noRequestIsAboveItsLimit(String size) {
        for (var profile : List.of("", "resourceProfile: production, ")) {
            for (var backend : List.of("redis", "etcd", "hazelcast")) {
                var spec = profile + "memory: {type: " + backend + ", replication: 3, size: " + size + "}";
                var resources = server(spec).getResources();
                assertFalse(resources.getLimits().isEmpty(), spec);
                resources.getLimits()
                        .forEach((name, limit) -> assertTrue(
                                resources.getRequests().getOrDefault(name, limit).compareTo(limit) <= 0,
                                spec + ": " + resources));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1Gi", "64Gi"})
    void aRequestWithinTheLimitIsThatOfTheProfile(String size) {
        assertEquals(new Quantity("2Gi"), server("resourceProfile: production, memory: {size: " + size + "}")
                .getResources()
                .getRequests()
                .get("memory"));
    }

    /** A rewrite needs the old file and the new one at once, and the writes in the meantime come on top. */
    @ParameterizedTest
    @ValueSource(longs = {16, 64, 1_024})
    void aRewriteLeavesRoomOnAVolumeOfThreeTimesTheSize(long mebibytes) {
        var arguments = server("memory: {persistence: true, size: %dMi, storage: %dMi}".formatted(mebibytes,
                3 * mebibytes)).getArgs();
        long size = number(arguments, "--maxmemory", 0);
        assertEquals(mebibytes << 20, size);
        long old = Math.max(number(arguments, "--auto-aof-rewrite-min-size", 64L << 20),
                size + size * number(arguments, "--auto-aof-rewrite-percentage", 100) / 100);
        assertTrue(old + size + size / 2 <= 3 * size, arguments.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            memory: {}                                       | 1 | false
            memory: {type: etcd}                             | 1 | false
            hiveMind: {enabled: true}, memory: {size: 2Gi}   | 1 | false
            memory: {type: hazelcast}                        | 0 | false
            memory: {persistence: false}                     | 0 | true
            memory: {type: etcd, persistence: false}         | 0 | true
            """)
    void aNewMemoryHasAVolumeOrKeepsItsOnlyPod(String spec, int volumes, boolean podStays) {
        var set = statefulSet(spec);
        assertEquals(volumes, set.getSpec().getVolumeClaimTemplates().size());
        assertEquals(podStays, OutdatedPods.leftToOperator(set));
    }

    private static long number(List<String> arguments, String name, long redisDefault) {
        return arguments.contains(name) ? Long.parseLong(arguments.get(arguments.indexOf(name) + 1)) : redisDefault;
    }

    private static Container server(String spec) {
        return statefulSet(spec).getSpec().getTemplate().getSpec().getContainers().getFirst();
    }

    private static StatefulSet statefulSet(String spec) {
        var cluster = Serialization.unmarshal("""
                metadata: {name: notes, namespace: lab, uid: 11111111-1111-1111-1111-111111111111}
                spec: {topology: mesh, %s}
                """.formatted(spec), SwarmCluster.class);
        var objects = ClusterObjects.desired(cluster, ObservedResources.NOTHING, Golden.IMAGES,
                new MeshOperators(1, null));
        return Golden.all(objects.mesh(), StatefulSet.class)
                .stream()
                .filter(set -> set.getMetadata().getName().equals("notes-memory"))
                .findFirst()
                .orElseThrow();
    }
}

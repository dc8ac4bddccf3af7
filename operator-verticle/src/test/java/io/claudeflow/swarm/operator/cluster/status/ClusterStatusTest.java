package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjectsTest;
import io.claudeflow.swarm.operator.cluster.resources.MeshOperators;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Golden tests for the cluster operator's part of a SwarmCluster's status. */
class ClusterStatusTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    @TestFactory
    Stream<DynamicTest> said() {
        return Golden.cases("cluster-status", "ready", in -> {
            var cluster = Golden.one(in, SwarmCluster.class);
            var observed = ClusterObjectsTest.observed(in);
            var objects = ClusterObjects.desired(cluster, observed, Golden.IMAGES, new MeshOperators(1, null));
            var problems = Golden.all(in, Pod.class)
                    .stream()
                    .flatMap(pod -> PodProblem.of(pod, List.of(), List.of()).stream())
                    .toList();
            return List.of(ClusterStatus.of(cluster, observed, objects, List.of(), problems, List.of(), NOW));
        });
    }
}

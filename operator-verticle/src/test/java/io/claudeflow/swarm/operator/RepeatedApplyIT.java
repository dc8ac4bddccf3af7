package io.claudeflow.swarm.operator;

import static org.awaitility.Awaitility.await;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a GitOps tool does: it applies the same manifests again and again. */
@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
@ExtendWith(VertxExtension.class)
class RepeatedApplyIT {
    @Test
    void tenAppliesCauseNoWriteByEitherOperator(Vertx vertx, @TempDir Path folder) throws Exception {
        var kube = KubeFixture.get();
        var namespace = kube.namespace();
        var clusterOperator = kube.startForNamespace(folder, vertx, namespace, Map.of());
        try (var swarm = new SwarmFixture(kube, folder, namespace)) {
            swarm.ready();
            var task = kube.example("word-count-task.yaml", swarm.namespace).getFirst();
            await().until(() -> !swarm.hivemind.tasks().isEmpty());
            swarm.hivemind.finish(swarm.hivemind.tasks().iterator().next(), 0, "1");
            var stored = kube.admin.resources(SwarmTask.class)
                    .inNamespace(swarm.namespace)
                    .withName(task.getMetadata().getName());
            await().until(() -> stored.get().getStatus() != null && stored.get().getStatus().finishedAt() != null);
            LongSupplier writes = () -> clusterOperator.apiWrites() + swarm.operator.apiWrites();
            var last = new AtomicLong(-1);
            await().during(Duration.ofSeconds(2)).until(() -> last.getAndSet(writes.getAsLong()) == writes.getAsLong());

            for (int round = 0; round < 10; round++) {
                kube.example("hivemind-cluster.yaml", swarm.namespace);
                kube.example("word-count-task.yaml", swarm.namespace);
            }

            await().during(Duration.ofSeconds(2))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> writes.getAsLong() == last.get());
        } finally {
            KubeFixture.stop(clusterOperator);
        }
    }
}

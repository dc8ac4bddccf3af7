package io.claudeflow.swarm.operator.shared.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.operator.TestSwarm;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.PrimaryUpdateAndCacheUtils;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * What the Java Operator SDK's own status writer does where {@link StatusWriter} is used. If this test fails after an upgrade, the SDK may be
 * able to replace that class and {@link ReadAfterWriteCache}.
 */
class SdkStatusTest {
    /** Writes the status of a task whose spec a user changes in the meantime. */
    private record ChangedMeanwhile(TestSwarm swarm, CompletableFuture<SwarmTask> written)
            implements
                Reconciler<SwarmTask> {
        @Override
        public UpdateControl<SwarmTask> reconcile(SwarmTask task, Context<SwarmTask> context) {
            if (!written.isDone()) {
                swarm.apply(SwarmTask.class, "t", "{task: other}");
                var patch = new SwarmTask();
                patch.setMetadata(new ObjectMetaBuilder().withName("t").withNamespace(swarm.namespace).build());
                patch.setStatus(
                        SwarmTaskStatus.builder().observedGeneration(task.getMetadata().getGeneration()).build());
                written.complete(PrimaryUpdateAndCacheUtils.ssaPatchStatusAndCacheResource(task, patch, context));
            }
            return UpdateControl.noUpdate();
        }
    }

    @Test
    void itsWriterRepeatsAStatusAlthoughTheSpecHasChanged() throws Exception {
        try (var swarm = new TestSwarm("{topology: mesh}")) {
            swarm.apply(SwarmTask.class, "t", "{task: echo}");
            var written = new CompletableFuture<SwarmTask>();
            var controllers = new Controllers(swarm.client, "sdk", swarm.namespace, swarm.threads,
                    written::completeExceptionally).add(new ChangedMeanwhile(swarm, written));
            controllers.start();
            var task = written.get(20, TimeUnit.SECONDS);
            controllers.stop();
            assertEquals(2, task.getMetadata().getGeneration());
            assertEquals(1, task.getStatus().observedGeneration());
        }
    }
}

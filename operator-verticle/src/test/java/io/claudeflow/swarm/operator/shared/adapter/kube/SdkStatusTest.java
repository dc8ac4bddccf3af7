package io.claudeflow.swarm.operator.shared.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.operator.TestSwarm;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.PrimaryUpdateAndCacheUtils;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.ManagedInformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.TemporaryResourceCache;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * What the Java Operator SDK's own status writer and cache do where {@link StatusWriter} and {@link ReadAfterWriteCache} are used. If one of
 * these tests fails after an upgrade, the SDK may be able to replace them.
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

    @Test
    void itsCacheForgetsAnAnswerWhenTheWatchDeliversAnOlderVersion() {
        var informer = new Informer(version(1), false);
        informer.answers.putResource(version(3), "1");
        informer.delivers(version(2));
        assertEquals(version(2), informer.get(new ResourceID("t", "lab")).orElseThrow());
    }

    @Test
    void itsCacheFailsForADeletedObjectIfItComparesVersions() {
        var informer = new Informer(null, true);
        assertThrows(NullPointerException.class, () -> informer.answers.putResource(version(3), "1"));
    }

    private static SwarmTask version(int number) {
        var task = new SwarmTask();
        task.setMetadata(new ObjectMetaBuilder().withName("t")
                .withNamespace("lab")
                .withUid("uid")
                .withResourceVersion(String.valueOf(number))
                .build());
        return task;
    }

    /** The SDK's informer without a watch. */
    private static final class Informer
            extends
                ManagedInformerEventSource<SwarmTask, SwarmTask, InformerEventSourceConfiguration<SwarmTask>> {
        final TemporaryResourceCache<SwarmTask> answers;
        private @Nullable SwarmTask watched;

        Informer(@Nullable SwarmTask watched, boolean comparesVersions) {
            super("test", null, InformerEventSourceConfiguration.from(SwarmTask.class, SwarmTask.class).build(),
                    comparesVersions);
            this.watched = watched;
            this.answers = new TemporaryResourceCache<>(this, comparesVersions);
        }

        void delivers(SwarmTask next) {
            watched = next;
            answers.onAddOrUpdateEvent(next);
        }

        @Override
        public Optional<SwarmTask> get(ResourceID id) {
            return answers.getResourceFromCache(id).or(() -> Optional.ofNullable(watched));
        }

        @Override
        public Set<SwarmTask> getSecondaryResources(SwarmTask primary) {
            return Set.of();
        }
    }
}

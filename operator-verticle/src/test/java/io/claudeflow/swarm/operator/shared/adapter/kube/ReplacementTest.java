package io.claudeflow.swarm.operator.shared.adapter.kube;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.operator.TestSwarm;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An object is deleted and created again while its reconciler is busy. The first has the clusterRef a, the second b. */
class ReplacementTest {
    private static final String NAME = "replaced";

    /** Records its calls, holds the first one that equals {@code busyWith}, and fails that call a number of times. */
    private static final class Recorder implements Reconciler<SwarmTask> {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final CountDownLatch otherTaskSeen = new CountDownLatch(1);
        private final String busyWith;
        private final int failures;

        Recorder(String busyWith, int failures) {
            this.busyWith = busyWith;
            this.failures = failures;
        }

        @Override
        public UpdateControl<SwarmTask> reconcile(SwarmTask task, Context<SwarmTask> context)
                throws InterruptedException {
            if (!task.getMetadata().getName().equals(NAME)) {
                otherTaskSeen.countDown();
                return UpdateControl.noUpdate();
            }
            var call = (context.isPrimaryResourceDeleted() ? "deleted " : "exists ") + task.getSpec().clusterRef();
            boolean held = call.equals(busyWith) && !calls.contains(call);
            calls.add(call);
            if (held) {
                otherTaskSeen.await();
            }
            if (call.equals(busyWith) && Collections.frequency(calls, call) <= failures) {
                throw new IllegalStateException("this attempt fails");
            }
            return UpdateControl.noUpdate();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exists a  | 0 | false | exists a, deleted a, exists b
            deleted a | 0 | false | exists a, deleted a, exists b
            deleted a | 2 | false | exists a, deleted a, deleted a, exists b, deleted a, exists b
            exists a  | 0 | true  | exists a, deleted a, deleted b
            deleted a | 1 | true  | exists a, deleted a, deleted a, deleted b
            """)
    void everyDeletionAndTheNewObjectAreReconciled(String busyWith, int failures, boolean deletedAgain,
            String expected) {
        try (var swarm = new TestSwarm("{topology: mesh}")) {
            var recorder = new Recorder(busyWith, failures);
            var controllers = new Controllers(swarm.client, "test", swarm.namespace, swarm.threads,
                    lost -> recorder.calls.add(lost.toString())).add(recorder);
            controllers.start();
            try {
                var first = swarm.apply(SwarmTask.class, NAME, "{task: echo, clusterRef: a}");
                await().until(() -> recorder.calls.contains("exists a"));
                swarm.client.resource(first).delete();
                await().until(() -> recorder.calls.contains(busyWith));
                var second = swarm.apply(SwarmTask.class, NAME, "{task: echo, clusterRef: b}");
                if (deletedAgain) {
                    swarm.client.resource(second).delete();
                }
                // Events arrive in order, so the controller has all earlier ones when this task ends the wait.
                swarm.apply(SwarmTask.class, "other", "{task: echo}");

                // A retry may cause one more reconciliation of an object that exists.
                await().untilAsserted(() -> assertTrue(
                        String.join(", ", recorder.calls).matches(expected + (deletedAgain ? "" : "(, exists b)*")),
                        recorder.calls::toString));
            } finally {
                controllers.stop();
            }
        }
    }
}

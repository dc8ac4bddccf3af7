package io.claudeflow.swarm.operator.cluster.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutdatedPodsTest {
    private static final StatefulSet SET = Serialization.unmarshal("""
            metadata: {name: notes-memory, generation: 2}
            spec: {template: {spec: {containers: [{name: memory}, {name: supervisor}]}}}
            status: {observedGeneration: 2, replicas: 3, updateRevision: right}
            """, StatefulSet.class);

    private static Pod pod(String revision, String container) {
        return Serialization.unmarshal("""
                metadata: {name: notes-memory-0, labels: {controller-revision-hash: %s}}
                spec: {containers: [{name: memory}, {name: supervisor}]}
                status:
                  containerStatuses:
                  - {name: memory, %s}
                  - {name: supervisor, restartCount: 0, state: {running: {}}}
                """.formatted(revision, container), Pod.class);
    }

    @Test
    void onlyOneThatNeverRanAndNeverWillIsMadeAnew() {
        assertTrue(OutdatedPods.neverRan(SET,
                pod("wrong", "restartCount: 0, state: {waiting: {reason: ErrImagePull}}")));
        assertFalse(OutdatedPods.neverRan(SET,
                pod("right", "restartCount: 0, state: {waiting: {reason: ErrImagePull}}")));
        assertFalse(OutdatedPods.neverRan(SET,
                pod("wrong", "restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}")));
        assertFalse(OutdatedPods.neverRan(SET,
                pod("wrong", "restartCount: 0, state: {waiting: {reason: ContainerCreating}}")));
        assertFalse(OutdatedPods.neverRan(SET, pod("wrong", "restartCount: 0, state: {running: {}}")));
    }

    @Test
    void theOnlyCopyWithoutAVolumeIsReplacedOnlyIfItsServerDoesNotRun() {
        var single = new StatefulSetBuilder(SET).editSpec()
                .withReplicas(1)
                .withNewUpdateStrategy()
                .withType(OutdatedPods.ON_DELETE)
                .endUpdateStrategy()
                .endSpec()
                .build();
        var running = List.of(pod("wrong", "restartCount: 0, state: {running: {}}"));
        var crashing = List.of(pod("wrong", "restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}"));

        assertEquals(List.of(), OutdatedPods.next(single, running, Instant.MAX));
        assertFalse(OutdatedPods.remain(single, running));
        assertEquals(crashing, OutdatedPods.next(single, crashing, Instant.MAX));
    }
}

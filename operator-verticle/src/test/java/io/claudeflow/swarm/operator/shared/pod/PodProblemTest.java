package io.claudeflow.swarm.operator.shared.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.operator.Golden;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Golden tests for pods as kubelets and schedulers leave them, and the problem reported for each. */
class PodProblemTest {
    private static final Instant CREATED = Instant.parse("2026-01-02T03:04:05Z");

    @TestFactory
    Stream<DynamicTest> said() {
        return Golden.cases("pod", in -> {
            var events = Golden.all(in, Event.class);
            var found = switch (in.getFirst()) {
                case StatefulSet set -> PodProblem.of(set, events);
                case Deployment deployment -> PodProblem.of(deployment);
                default ->
                    PodProblem.of(Golden.one(in, Pod.class), Golden.all(in, PersistentVolumeClaim.class), events);
            };
            found.ifPresent(problem -> assertTrue(problem.from().isBefore(CREATED.plusSeconds(30)), "named in time"));
            return found.stream()
                    .map(problem -> new TreeMap<>(Map.of("sentence", problem.sentence(), "waits", problem.from()
                            .isAfter(CREATED))))
                    .toList();
        });
    }

    @Test
    void whatMayPassIsToldLaterAndWhatIsOverNoMore() {
        var problem = new PodProblem("memory", "Pod notes-memory-0", "cause", "Advice.", CREATED,
                CREATED.plusSeconds(60));
        assertEquals(Optional.of(CREATED), problem.next(CREATED.minusSeconds(1)));
        assertEquals("false true false", Stream.of(-1, 1, 60)
                .map(seconds -> String.valueOf(problem.holds(CREATED.plus(Duration.ofSeconds(seconds)))))
                .reduce((one, other) -> one + " " + other)
                .orElseThrow());
        assertEquals(Optional.of(CREATED.plusSeconds(60)), problem.next(CREATED));
        assertEquals(Optional.empty(), problem.next(CREATED.plusSeconds(60)));
    }
}

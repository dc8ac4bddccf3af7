package io.claudeflow.swarm.operator.cluster.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each pod is written as its revision and its state, by ordinal. Pods with lower ordinals are younger, as after a rollout. */
class RolloutOrderTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final String RUNS = "ready: true, restartCount: 0, state: {running: {}}";
    private static final String WAITS = "ready: false, restartCount: 0, state: {running: {}}";
    private static final String CRASHES = "restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}";
    private static final String NO_IMAGE = "restartCount: 0, state: {waiting: {reason: ErrImagePull}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            old:ready old:ready old:ready               | 2     | 2
            old:ready old:ready new:ready               | 1     | 1
            new:ready new:ready new:ready               | ''    | ''
            old:ready old:ready new:starting            | ''    | ''
            old:starting old:ready                      | ''    | ''
            new:starting old:ready                      | ''    | ''
            new:stuck old:ready                         | ''    | ''
            old:starting old:ready new:ready            | ''    | ''
            missing old:ready old:ready                 | ''    | ''
            old:ending old:ready old:ready              | ''    | ''
            old:ready old:starting                      | 1     | 1
            old:starting old:starting                   | ''    | ''
            old:stuck old:starting                      | ''    | ''
            old:ready old:stuck old:ready               | 1     | 1
            old:ready old:ready new:noImage             | ''    | ''
            old:noImage old:noImage old:noImage         | 2 1 0 | 2 1 0
            old:noSupervisor old:noSupervisor           | 1 0   | 1 0
            old:noInjected old:starting                 | ''    | ''
            old:noNode old:noNode new:starting          | 1 0   | 1 0
            old:crashes old:ready old:crashes           | 2 0   | 2 0
            new:crashes old:ready                       | ''    | ''
            old:supervisorCrashes old:supervisorCrashes | 1     | 1
            old:stuck old:stuck                         | 0     | 0
            old:stuck new:stuck                         | ''    | 0
            old:serverStuck old:serverStuck             | ''    | 0
            """)
    void thePodsThatAreReplacedNext(String pods, String withoutVolumes, String withVolumes) {
        int replicas = pods.split(" ").length;
        assertEquals(withoutVolumes, next(set(replicas, "OnDelete", "[]", 2), pods));
        assertEquals(withVolumes, next(set(replicas, "OnDelete", "[{}]", 2), pods));
    }

    @Test
    void nothingIsReplacedBeforeTheControllerHasSeenTheTemplate() {
        assertEquals("", next(set(2, "OnDelete", "[]", 1), "old:ready old:ready"));
    }

    @Test
    void aRollingUpdateIsLeftToKubernetes() {
        assertEquals("", next(set(1, "RollingUpdate", "[]", 2), "old:ready"));
    }

    private static String next(StatefulSet set, String written) {
        var words = List.of(written.split(" "));
        var pods = IntStream.range(0, words.size())
                .filter(ordinal -> !words.get(ordinal).equals("missing"))
                .mapToObj(ordinal -> pod(ordinal, words.get(ordinal).substring(0, 3), words.get(ordinal).substring(4)))
                .toList();
        return OutdatedPods.next(set, pods, NOW.minusSeconds(120))
                .stream()
                .map(pod -> pod.getMetadata().getName().substring("memory-".length()))
                .collect(Collectors.joining(" "));
    }

    private static StatefulSet set(int replicas, String strategy, String claims, int observed) {
        return Serialization.unmarshal("""
                metadata: {name: memory, generation: 2}
                spec:
                  replicas: %d
                  updateStrategy: {type: %s}
                  volumeClaimTemplates: %s
                  template: {spec: {containers: [{name: memory}, {name: supervisor}]}}
                status: {observedGeneration: %d, updateRevision: new}
                """.formatted(replicas, strategy, claims, observed), StatefulSet.class);
    }

    private static Pod pod(int ordinal, String revision, String state) {
        var server = switch (state) {
            case "noImage" -> NO_IMAGE;
            case "crashes" -> CRASHES;
            case "serverStuck" -> WAITS;
            default -> RUNS;
        };
        var supervisor = switch (state) {
            case "noSupervisor" -> NO_IMAGE;
            case "supervisorCrashes" -> CRASHES;
            default -> WAITS;
        };
        var pod = Serialization.unmarshal("""
                metadata: {name: memory-%d, creationTimestamp: "%s", labels: {controller-revision-hash: %s}}
                spec: {containers: [{name: memory}, {name: supervisor}, {name: proxy}]}
                status:
                  conditions:
                  - {type: PodScheduled, status: "%s"}
                  - {type: Ready, status: "%s", lastTransitionTime: "%s"}
                  containerStatuses: [{name: memory, %s}, {name: supervisor, %s}, {name: proxy, %s}]
                """.formatted(ordinal, NOW.minusSeconds(1_000L + ordinal), revision,
                state.equals("noNode") ? "False" : "True",
                state.equals("ready") || state.equals("ending") ? "True" : "False",
                NOW.minusSeconds(state.equals("stuck") || state.equals("serverStuck") ? 121 : 119), server, supervisor,
                state.equals("noInjected") ? NO_IMAGE : RUNS), Pod.class);
        if (state.equals("ending")) {
            pod.getMetadata().setDeletionTimestamp(NOW.toString());
        }
        return pod;
    }
}

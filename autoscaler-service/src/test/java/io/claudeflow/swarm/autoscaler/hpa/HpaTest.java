package io.claudeflow.swarm.autoscaler.hpa;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases follow replica_calculator.go and horizontal.go of Kubernetes. */
class HpaTest {
    @ParameterizedTest
    @CsvSource({"8, 0, 0, 10", "8.79, 0, 0, 10", "8.89, 0, 0, 10", "8.9, 0, 0, 12", "10, 0, 0, 13", "10, 3, 0, 13",
        "10, 10, 0, 20", "10, 1, 0, 13",
        "6, 2, 0, 8", "7.1, 0, 0, 9", "7.19, 0, 0, 9", "7.2, 0, 0, 10", "2, 0, 2, 5", "7, 0, 9, 19", "10, 0, 5, 15"})
    void tenMeasuredAgentsAtATargetOfEightyPercent(double used, int unready, int missing, int expected) {
        var usage = new Fleet.Usage(used, new Fleet.Group(10, 10), new Fleet.Group(unready, unready),
                new Fleet.Group(missing, missing));

        assertEquals(expected, new ReplicaCalculator(10 + unready + missing, 0.1, 0.1).utilization(usage, 80));
    }

    private static List<Integer> sizes(ScalingPolicy.@Nullable Behavior behavior, int first,
            int... timeAndRecommendation) {
        var stabilizer = new Stabilizer(timeAndRecommendation[0], first);
        var sizes = new ArrayList<>(List.of(first));
        for (int at = 0; at < timeAndRecommendation.length; at += 2) {
            sizes.add(stabilizer.limitRate(stabilizer.stabilize(timeAndRecommendation[at], sizes.getLast(),
                    timeAndRecommendation[at + 1], behavior), behavior));
        }
        return sizes;
    }

    @Test
    void theDefaultBehaviorDoublesEveryFifteenSecondsAndWaitsFiveMinutes() {
        assertEquals(List.of(4, 8, 8, 8, 16, 32, 32, 10, 10, 10),
                sizes(ScalingPolicy.Behavior.DEFAULT, 4, 15, 50, 20, 50, 25, 50, 40, 50, 55, 50, 70, 10, 355, 10, 356,
                        10, 400, 2));
    }

    @Test
    void withoutBehaviorItGrowsTowardsTheHighestRecommendationOfTheWindow() {
        assertEquals(List.of(1, 4, 4, 8, 10, 2), sizes(null, 1, 0, 10, 1, 2, 15, 2, 30, 2, 330, 2));
    }

    @Test
    void minTakesTheSmallerStepAndDisabledNone() {
        var limits = List.of(new ScalingPolicy.RateLimit(true, 10, 60), new ScalingPolicy.RateLimit(false, 5, 60));
        var behavior = new ScalingPolicy.Behavior(
                new ScalingPolicy.Rules(0, 0.1, ScalingPolicy.Select.DISABLED, limits),
                new ScalingPolicy.Rules(0, 0.1, ScalingPolicy.Select.MIN, limits));

        assertEquals(List.of(32, 28, 28, 25, 25), sizes(behavior, 32, 0, 1, 59, 1, 60, 1, 200, 99));
    }
}

package io.claudeflow.swarm.autoscaler.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.autoscaler.Fixtures;
import io.claudeflow.swarm.autoscaler.forecast.Quantiles;
import io.claudeflow.swarm.autoscaler.metric.Reading;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvaluatorTest {
    private static final ScalingPolicy.Metric QUEUE = metric("task_queue_depth", 10);
    private static final ScalingPolicy.Rules AT_ONCE = new ScalingPolicy.Rules(0, 0.1, ScalingPolicy.Select.MAX,
            List.of());
    private static final ScalingPolicy.Behavior QUICK = new ScalingPolicy.Behavior(AT_ONCE, AT_ONCE);

    private final Evaluator evaluator = new Evaluator();

    private static ScalingPolicy.Metric metric(String name, double target) {
        return new ScalingPolicy.Metric(name, ScalingPolicy.Target.AVERAGE_VALUE, target, "");
    }

    private static ScalingPolicy policy(ScalingPolicy.Behavior behavior, ScalingPolicy.Metric... metrics) {
        return new ScalingPolicy(3, 20, List.of(metrics), "", 0, null, behavior);
    }

    private static Fleet fleet(int size, int ready) {
        return new Fleet(size, ready, 0, 1, Map.of(), Map.of(), false, null);
    }

    private static ScalingDecision decide(Evaluator by, int now, int queued, ScalingPolicy policy, Fleet fleet) {
        by.observe(now,
                Fixtures.loadSample(0, queued + 2, queued, 2, queued, 0, 0, List.of(), List.of(),
                        Map.of("analyst", 1)));
        return by.decide(now, policy, fleet);
    }

    private static String outcome(ScalingDecision decision) {
        return decision.desired() + " " + decision.limit();
    }

    @Test
    void aMissingMetricForbidsFewerAgentsButNotMore() {
        var policy = policy(QUICK, QUEUE, metric("mine", 1));

        assertEquals("8 METRIC_MISSING", outcome(decide(evaluator, 0, 0, policy, fleet(8, 8))));
        assertEquals("12 NONE", outcome(decide(evaluator, 1, 120, policy, fleet(8, 8))));
        evaluator.metrics().report(2, "mine", Reading.of(5));
        assertEquals("5 NONE", outcome(decide(evaluator, 2, 0, policy, fleet(8, 8))));
        assertEquals("8 METRIC_MISSING", outcome(evaluator.decide(20, policy, fleet(8, 8))), "the hive-mind is silent");
        assertEquals("8 METRIC_MISSING", outcome(decide(evaluator, 303, 0, policy, fleet(8, 8))),
                "the value has expired");
    }

    @Test
    void aStepGetsTheSizeThatHasItsAgentType() {
        var fleet = new Fleet(3, 3, 0, 1, Map.of(),
                Map.of("coder", List.of(2), "analyst", List.of(4, 9), "tester", List.of(5)), false, null);

        assertEquals("4 NONE", outcome(decide(evaluator, 0, 1, policy(QUICK, QUEUE), fleet)));
    }

    @ParameterizedTest
    @CsvSource({"analyst, 2, 9", "'', 5, 5", "analyst, 3, 3", "codr, 2, 3"})
    void aConsensusTaskGetsTheSizeThatHasItsVotersIfThereIsOne(String type, int voters, int size) {
        evaluator.observe(0, Fixtures.loadSample(0, 0, 0, 0, 1, 0, 0, List.of(), List.of(), Map.of(type, voters)));

        assertEquals(size,
                evaluator
                        .decide(0, policy(QUICK, QUEUE),
                                new Fleet(3, 3, 0, 1, Map.of(), Map.of("analyst", List.of(4, 9)), false, null))
                        .desired());
    }

    @Test
    void warmAgentsThatLeaveStepsWaitingReplaceNoOthers() {
        var policy = new ScalingPolicy(1, 100, List.of(), "", 10, new ScalingPolicy.Prediction(null, 0, 0, 0), QUICK);

        assertTrue(decide(evaluator, 0, 4, policy, fleet(2, 2)).desired() >= 6);
    }

    @Test
    void aFullSwarmWithAQueueGrowsAlsoAtATargetOfAHundredPercent() {
        var policy = policy(QUICK,
                new ScalingPolicy.Metric(ScalingPolicy.UTILIZATION, ScalingPolicy.Target.UTILIZATION, 100, ""));
        IntStream.range(0, 15).forEach(now -> decide(evaluator, now, 9, policy, fleet(3, 3)));

        assertEquals(4, evaluator.decide(15, policy, fleet(3, 3)).desired());
    }

    @Test
    void fullNodesAndALoweredMaximumAreExplained() {
        assertEquals(
                "task_queue_depth asks for 50 (500, target 10 per agent), but maxAgents allows no more; 4 of 30 are ready",
                decide(evaluator, 0, 500, policy(ScalingPolicy.Behavior.DEFAULT, QUEUE), fleet(30, 4)).message());
    }

    @ParameterizedTest
    @CsvSource({"0, 20 NONE", "580, 8 BUDGET", "2000, 3 BUDGET"})
    void growthSlowsAsTheBudgetRunsOut(double spent, String expected) {
        var fleet = new Fleet(3, 3, 0, 1, Map.of(), Map.of(), false, new Fleet.Budget(spent, 1_000.0, 3, 1, 100));

        assertEquals(expected, outcome(decide(evaluator, 0, 200, policy(QUICK, QUEUE), fleet)));
    }

    @ParameterizedTest
    @CsvSource({"NaN, reactive", "-5, reactive", "1e9, reactive", "25, reactive", "1.9, neural"})
    void anotherForecastIsFollowedOnlyIfItIsSaneAndBetter(double value, String source) {
        var policy = new ScalingPolicy(1, 100, List.of(), "", 0, new ScalingPolicy.Prediction(null, 0, 0, 0), QUICK);
        for (int now = 0; now < 100; now++) {
            evaluator.forecaster()
                    .offer("neural", new Quantiles(Quantiles.LEVELS.stream().mapToDouble(_ -> value).toArray()));
            assertTrue(decide(evaluator, now, 0, policy, fleet(3, 3)).desired() < 10);
        }

        assertEquals(source, Objects.requireNonNull(evaluator.decide(100, policy, fleet(3, 3)).forecast()).source());
    }

    @Test
    void twoAutoscalersThatRestartAndLoseDecisionsNeverShrinkWithinAWindowAfterGrowth() {
        var random = new SplittableRandom(1);
        var both = new Evaluator[]{new Evaluator(), new Evaluator()};
        int size = 3;
        int grown = 0;
        int shrinks = 0;
        for (int now = 0; now < 50_000; now++) {
            both[now % 2] = random.nextInt(2_000) == 0 ? new Evaluator() : both[now % 2];
            int queued = random.nextInt(200) == 0 ? random.nextInt(200) : 0;
            int desired = decide(both[now % 2], now, queued, policy(ScalingPolicy.Behavior.DEFAULT, QUEUE),
                    fleet(size, size)).desired();
            if (random.nextInt(5) > 0) {
                assertTrue(desired >= size || now - grown >= 299, "at " + now);
                shrinks += desired < size ? 1 : 0;
                grown = desired > size ? now : grown;
                size = desired;
            }
        }
        assertTrue(shrinks > 20);
    }

    @Test
    void aMillionDecisionsAreBoundedMonotoneInDemandAndHaveAReason() {
        var random = new SplittableRandom(1);
        var utilization = new ScalingPolicy.Metric(ScalingPolicy.UTILIZATION, ScalingPolicy.Target.UTILIZATION, 80, "");
        for (int run = 0; run < 25_000; run++) {
            int min = random.nextInt(10);
            var policy = new ScalingPolicy(min, min + random.nextInt(1, 60),
                    List.of(metric(QUEUE.name(), random.nextInt(1, 20)), utilization), "",
                    random.nextInt(3), null,
                    run % 3 == 0 ? null : run % 3 == 1 ? QUICK : ScalingPolicy.Behavior.DEFAULT);
            var calm = new Evaluator();
            var busy = new Evaluator();
            for (int step = 0; step < 20; step++) {
                int size = random.nextInt(70);
                var fleet = new Fleet(size, random.nextInt(size + 1), 0, 1, Map.of(), Map.of(), random.nextInt(20) == 0,
                        null);
                int queued = random.nextInt(300);
                var less = decide(calm, 30 * step, queued, policy, fleet);
                var more = decide(busy, 30 * step, queued + random.nextInt(50), policy, fleet);
                assertTrue(min <= less.desired() && less.desired() <= more.desired() && more.desired() <= policy.max(),
                        () -> less + "\n" + more);
                assertTrue(less.limit() != ScalingDecision.Limit.NONE
                        || less.message().contains("asks for " + less.desired() + " "), less::toString);
            }
        }
    }
}

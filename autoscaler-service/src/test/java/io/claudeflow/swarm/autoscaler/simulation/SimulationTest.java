package io.claudeflow.swarm.autoscaler.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimulationTest {
    /** Poisson arrivals at a rate by time, and exponential durations of 2 s. */
    private static Trace trace(int seconds, DoubleUnaryOperator rate) {
        var random = new SplittableRandom(1);
        return new Trace(Stream
                .iterate(0.0, time -> time < seconds,
                        time -> time + random.nextExponential() / rate.applyAsDouble(time))
                .map(time -> new Trace.Arrival(time, 2 * random.nextExponential()))
                .toList());
    }

    @Test
    void oneAgentAndAWarmOneAgreeWithErlangsFormula() {
        var fixed = new ScalingPolicy(1, 1, List.of(), "", 1, null, null);

        var result = new Simulation(trace(72_000, _ -> 0.5), fixed, 0, 1, 1, 0).own();

        assertEquals(Math.exp(-1) / 3, result.late(), 0.01);
        assertEquals(40, result.agentHours(), 0.02);
        // Both are busy for a third of the time, and the warm one alone for a twelfth.
        assertEquals(20 * (1 - 1 / 3.0 - 1 / 12.0), result.standbyHours(), 0.2);
    }

    @Test
    void underWavesTheForecastIsOnTimeAndCheaperThanAnHpa() {
        var rules = new ScalingPolicy.Rules(0, 0.1, ScalingPolicy.Select.MAX, List.of());
        var policy = new ScalingPolicy(3, 100, List.of(), "", 0,
                new ScalingPolicy.Prediction(null, 0, 0, 0.995), new ScalingPolicy.Behavior(rules, rules));

        var results = new Simulation(trace(4_000, time -> 22 + 18 * Math.sin(time / 100)), policy, 5, 4, 3, 1_500)
                .all();

        assertTrue(results.get(0).late() < 0.02 && results.get(0).agentHours() < 0.8 * results.get(1).agentHours(),
                results::toString);
    }

    @Test
    void theBestFixedSizeIsTheSmallestThatIsOnTime() {
        var steps = IntStream.range(0, 500).mapToObj(second -> new Trace.Arrival(second, 6.5)).toList();
        var results = new Simulation(Trace.of(steps),
                new ScalingPolicy(1, 50, List.of(), "", 0, new ScalingPolicy.Prediction(null, 0, 0, 0), null), 5, 1, 1,
                0).all();
        assertEquals(List.of("fixed 7", 0), List.of(results.getLast().policy(), results.getLast().starts()));
        assertTrue(results.getFirst().starts() >= 6);
    }

    @Test
    void oneSlowStepThatHasEndedAddsNoAgents() {
        var slow = new ScalingPolicy.Metric("avg_task_duration", ScalingPolicy.Target.VALUE, 30, "");
        var trace = Trace.of(List.of(new Trace.Arrival(0, 50), new Trace.Arrival(600, 1)));
        var result = new Simulation(trace, new ScalingPolicy(5, 100, List.of(slow), "", 0, null, null), 5, 1, 5, 0)
                .own();
        assertEquals(5, IntStream.of(result.sizes()).max().orElseThrow());
    }
}

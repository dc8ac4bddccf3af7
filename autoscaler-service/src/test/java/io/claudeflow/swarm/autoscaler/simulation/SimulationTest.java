package io.claudeflow.swarm.autoscaler.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
                new ScalingPolicy.Prediction(null, 0, 0, 0), new ScalingPolicy.Behavior(rules, rules));

        var results = new Simulation(trace(4_000, time -> 22 + 18 * Math.sin(time / 100)), policy, 5, 4, 3, 1_500)
                .all();

        assertTrue(results.get(0).late() < 0.02 && results.get(0).agentHours() < 0.8 * results.get(1).agentHours(),
                results::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"arrival,duration\n100,1.5\n102.5,3\n",
        "\"Arrival\";\"Duration\"\r\n102,5;3\r\n100;1,5\r\n;\r\n", "100\t1.5\n\n 102.5 , 3"})
    void aTraceIsReadAsSpreadsheetsSaveIt(String csv) {
        assertEquals(List.of(new Trace.Arrival(0, 1.5), new Trace.Arrival(2.5, 3)), Trace.parse(csv).steps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "duration,arrival\n1,2", "1,", "1,-2", "1,2d", "1,5,3", "0,1\n1e9,1"})
    void anythingElseIsRefused(String csv) {
        assertThrows(SwarmException.class, () -> Trace.parse(csv));
    }
}

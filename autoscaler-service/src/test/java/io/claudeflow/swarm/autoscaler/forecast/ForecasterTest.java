package io.claudeflow.swarm.autoscaler.forecast;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.autoscaler.Fixtures;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.LoadSample;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForecasterTest {
    private static final ScalingPolicy.Prediction DEFAULTS = new ScalingPolicy.Prediction(null, 0, 0, 0);

    private static Fleet fleet(int size, int ready) {
        return new Fleet(size, ready, 0, 1, Map.of(), Map.of(), false, null);
    }

    private static LoadSample load(double steps) {
        return Fixtures.loadSample(1, steps, 0, (int) steps, 0, 1, 0, List.of(),
                List.of(new LoadSample.Timing(3, 0, 3, null)),
                Map.of());
    }

    @Test
    void aRestoredForecasterContinuesWithTheSameForecast() {
        var first = new Forecaster();
        for (int now = 0; now < 2_000; now++) {
            first.observe(load(20 + 10 * Math.sin(now / 50.0)));
            var _ = first.forecast(DEFAULTS, fleet(now < 10 ? 3 : 4, now < 50 ? 3 : 4));
        }
        var second = new Forecaster();
        second.restore(first.learned(0), 0);
        var before = first.forecast(DEFAULTS, fleet(4, 4));
        var after = second.forecast(DEFAULTS, fleet(4, 4));
        assertEquals(List.of("regression", 40.0), List.of(after.source(), after.startSeconds()));
        assertEquals(before.high(), after.high(), 1);
    }

    @Test
    void quantileRegressionFindsTheQuantilesOfUniformNoise() {
        var random = new SplittableRandom(1);
        var features = IntStream.range(0, 3_000).mapToObj(at -> new double[]{at % 10}).toArray(double[][]::new);
        var model = new QuantileRegression(features,
                Stream.of(features).mapToDouble(row -> 2 * row[0] + random.nextDouble()).toArray());
        assertArrayEquals(Quantiles.LEVELS.stream().mapToDouble(level -> 10 + level).toArray(),
                new QuantileRegression(model.saved()).predict(new double[]{5}).values(), 0.1);
    }

    @Test
    void theReserveRisesWithLateStepsAndWithSlowStarts() {
        var punctual = new ErrorBudget();
        var late = new ErrorBudget();
        for (int now = 0; now < 1_000; now++) {
            punctual.observe(List.of(new LoadSample.Timing(1, 0, 1, null)));
            late.observe(List.of(new LoadSample.Timing(9, now % 20 == 0 ? 8 : 0, 1, null)));
        }
        assertTrue(late.nines(20) > punctual.nines(20) && punctual.nines(60) > punctual.nines(20));
    }

    @Test
    void theSlotsNeededAreThoseOfTheBusiestPart() {
        var history = new DemandHistory();
        IntStream.range(0, 30).forEach(now -> history.add(now >= 10 && now < 19 ? 10 : 0, 0));
        assertEquals(9, history.needed(0, 30), 1e-9);
    }
}

package io.claudeflow.swarm.neural.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.neural.DataType;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.inference.Predictor;
import io.claudeflow.swarm.neural.model.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeriesAlgorithmsTest {
    private static final Signature.TensorSpec ROWS = new Signature.TensorSpec("x", DataType.FP32,
            List.of(Signature.ANY, 4L));
    /** A model that is always far off. */
    private static final Predictor WRONG = new Predictor(new Signature(List.of(ROWS), List.of(ROWS)), inputs -> {
        var values = inputs.getFirst().floats();
        Arrays.fill(values, 1e6f);
        return List.of(Tensor.of("y", values));
    });

    private static double[] series(int length, IntToDoubleFunction value) {
        return IntStream.range(0, length).mapToDouble(value).toArray();
    }

    @Test
    void aBadModelGetsNoWeight() {
        var forecaster = new Forecaster(WRONG, series(50, at -> 3 * at), 2, null);
        assertEquals(Map.of("drift", 1.0), forecaster.weights());
        assertArrayEquals(new float[]{150, 153}, forecaster.quantiles(new double[]{0.5}).get(0.5));
    }

    @Test
    void quantilesOfAnySeriesAreFiniteAndInOrder() {
        var random = new SplittableRandom(1);
        for (int run = 0; run < 300; run++) {
            int length = random.nextInt(Forecaster.MIN_SERIES_LENGTH, 80);
            double scale = Math.pow(10, random.nextInt(-9, 15));
            int kinds = random.nextInt(1, 5);
            var bands = new Forecaster(WRONG, series(length, _ -> scale * random.nextInt(kinds)), random.nextInt(1, 40),
                    random.nextBoolean() ? null : random.nextInt(1, length)).quantiles(new double[]{0.1, 0.9})
                    .values()
                    .toArray(float[][]::new);
            for (int step = 0; step < bands[0].length; step++) {
                assertTrue(0 <= bands[0][step] && bands[0][step] <= bands[1][step] && Float.isFinite(bands[1][step]),
                        "run " + run);
            }
        }
    }

    @Test
    void aSpikeIsRemovedUnlessItRecursEachSeason() {
        var nightly = series(400, at -> at % 100 == 50 ? 90 : 1);
        assertEquals(100, Seasonality.period(nightly));
        assertArrayEquals(nightly, Outliers.removed(nightly, 100));
        assertArrayEquals(series(400, _ -> 1), Outliers.removed(nightly, Seasonality.NONE));
    }

    @Test
    void noiseHasNoSeason() {
        var random = new SplittableRandom(1);
        assertEquals(0,
                IntStream.range(0, 100)
                        .filter(_ -> Seasonality.period(series(200, _ -> random.nextGaussian())) != Seasonality.NONE)
                        .count());
    }

    @Test
    void pausesThatASeriesAlwaysHasAreNotStuck() {
        assertEquals(0, Arrays.stream(StuckValues.excess(series(500, at -> at % 50 < 30 ? 0 : at))).sum());
        assertTrue(StuckValues.excess(series(100, at -> Math.min(at, 60)))[60] > 1);
    }

    @Test
    void aBendIsAChangePoint() {
        assertEquals(100, ChangePoints.find(series(200, at -> Math.abs(at - 100))).getFirst(), 1);
    }

    @Test
    void aDayOfHoursIsFoundWhenItBeginsAgainWithoutABurst() {
        IntToDoubleFunction day = at -> 10 + 5 * Math.sin(at * Math.PI / 12);
        assertEquals(24, Seasonality.period(series(30, day)));
        assertEquals(Seasonality.NONE, Seasonality.period(series(30, at -> at == 12 ? 500 : day.applyAsDouble(at))));
        assertEquals(Seasonality.NONE, Seasonality.period(series(30, at -> at)));
    }

    @Test
    void aShortSeriesThatEndsWithAJumpMayStayThere() {
        var forecaster = new Forecaster(WRONG, series(30, at -> at == 29 ? 3_000 : 100 + at * 7 % 11), 12, 1);
        assertEquals("naive", forecaster.method());
        assertTrue(Objects.requireNonNull(forecaster.quantiles(new double[]{0.5}).get(0.5))[0] > 1_000);
    }
}

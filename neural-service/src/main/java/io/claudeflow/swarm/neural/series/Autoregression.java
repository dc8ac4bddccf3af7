package io.claudeflow.swarm.neural.series;

import io.claudeflow.swarm.neural.inference.Predictor;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;

/** Continues series with a model, which reads its own forecasts to go beyond its horizon. */
public final class Autoregression {
    private static final int ROWS = 256;

    private Autoregression() {}

    /** The {@code length} values before {@code origin}; the first value stands in for those before the series. */
    public static float[] window(double[] series, int origin, int length) {
        var window = new float[length];
        for (int at = 0; at < length; at++) {
            window[at] = (float) series[Math.max(0, origin - length + at)];
        }
        return window;
    }

    /**
     * Forecasts {@code count} series, some at a time.
     *
     * @param windows by their index, each as long as the model's input
     * @param forecasts gets the next {@code horizon} values of each, with its index
     */
    public static void forecast(Predictor model, int count, IntFunction<float[]> windows, int horizon,
            ObjIntConsumer<float[]> forecasts) {
        int in = model.inputs();
        int out = model.outputs();
        for (int first = 0; first < count; first += ROWS) {
            var rows = new float[Math.min(ROWS, count - first)][];
            for (int row = 0; row < rows.length; row++) {
                rows[row] = Arrays.copyOf(windows.apply(first + row), in + horizon + out);
            }
            var input = new float[rows.length * in];
            for (int done = 0; done < horizon; done += out) {
                for (int row = 0; row < rows.length; row++) {
                    System.arraycopy(rows[row], done, input, row * in, in);
                }
                var next = model.predict(input);
                for (int row = 0; row < rows.length; row++) {
                    System.arraycopy(next, row * out, rows[row], in + done, out);
                }
            }
            for (int row = 0; row < rows.length; row++) {
                forecasts.accept(Arrays.copyOfRange(rows[row], in, in + horizon), first + row);
            }
        }
    }
}

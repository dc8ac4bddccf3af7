package io.claudeflow.swarm.autoscaler.forecast;

import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Forecaster} has learned, small enough for a register of the ledger. This is a stored format.
 *
 * @param errors the recent error of each source
 * @param peak the highest demand so far
 * @param stepSeconds the mean duration of a step, or null if none has ended
 * @param regression null if none was fitted yet
 */
public record Learned(int format, Map<String, Double> errors, double peak, int startSeconds,
        @Nullable Double stepSeconds,
        ErrorBudget.Counts budget, History history, @Nullable Regression regression) {
    public static final int FORMAT = 1;

    /**
     * The recent demand at a coarse resolution.
     *
     * @param step the seconds that each value covers
     * @param demand mean values, the oldest first, as big-endian floats of 16 bits
     * @param arrivalRate steps per second in the last minute
     */
    public record History(int step, byte[] demand, double arrivalRate) {
        /** More values would not fit into a register. */
        private static final int MAX_VALUES = 400;
        /** The largest float of 16 bits. */
        private static final float LARGEST = 65_504;

        /** Keeps as much of the history as the features of that season read. */
        static History of(DemandHistory history, int season) {
            int seconds = Math.min(history.now() - history.oldest(), season + 2 * DemandHistory.LOOKBACK);
            int step = Math.max(1, Math.ceilDiv(seconds, MAX_VALUES));
            var values = ByteBuffer.allocate(seconds / step * Short.BYTES);
            for (int back = seconds / step - 1; back >= 0; back--) {
                values.putShort(Float
                        .floatToFloat16(Math.min(LARGEST, (float) history.mean(history.now() - back * step, step))));
            }
            return new History(step, values.array(), history.arrivalRate());
        }

        /** Adds the values, and repeats the last one for the time that was missed, so that a season keeps its phase. */
        void replay(DemandHistory into, long missedSeconds) {
            var values = ByteBuffer.wrap(demand).asShortBuffer();
            while (values.hasRemaining() && missedSeconds < DemandHistory.KEPT) {
                float value = Float.float16ToFloat(values.get());
                for (long left = step + (values.hasRemaining() ? 0 : missedSeconds); left > 0; left--) {
                    into.add(value, arrivalRate);
                }
            }
        }
    }

    /**
     * @param seconds the length of the history that it was fitted to
     * @param weights in the layout of {@link QuantileRegression#saved}
     */
    public record Regression(int seconds, int horizon, int season, byte[] weights) {}
}

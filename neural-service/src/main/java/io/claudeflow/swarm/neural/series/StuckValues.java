package io.claudeflow.swarm.neural.series;

/** Finds where a series that used to change keeps one value, as a frozen sensor does. */
final class StuckValues {
    /** The series must have changed this often before. */
    private static final int MIN_CHANGES = 16;
    /** A shorter run of equal values is never stuck. */
    private static final int MIN_RUN_LENGTH = 12;
    /** A run is stuck if it is this many times as long as the longest usual one before it. */
    private static final int LONGER = 3;

    private StuckValues() {}

    /** For the first index of each stuck run, how many times longer than allowed it is. All other elements are 0. */
    static double[] excess(double[] series) {
        var excess = new double[series.length];
        int longest = 0;
        for (int from = 0, changes = 0; from < series.length; changes++) {
            int to = from + 1;
            while (to < series.length && Double.compare(series[to], series[from]) == 0) {
                to++;
            }
            double times = (double) (to - from) / Math.max(MIN_RUN_LENGTH, LONGER * longest);
            if (changes >= MIN_CHANGES && times > 1) {
                excess[from] = times;
            }
            // A series that has paused once may do so again, but one long pause must not hide all shorter ones.
            longest = Math.max(longest, excess[from] > 0 ? Math.min(to - from, LONGER * longest) : to - from);
            from = to;
        }
        return excess;
    }
}

package io.claudeflow.swarm.neural.series;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The range that a signal has kept so far. A peak that stands alone, far beyond all others, does not count, so that one outlier cannot hide
 * the next.
 */
final class UsualRange {
    /** The number of peaks that are remembered in each direction. All but the last one can be left out. */
    private static final int PEAKS = 4;
    /** A peak stands alone if it exceeds the next one by this many times the width of the rest. */
    private static final double ALONE = 2;

    private final Peaks highs;
    /** The peaks of the negated signal. */
    private final Peaks lows;

    /** @param apart values that are at most this many steps after a peak belong to it */
    UsualRange(int apart) {
        highs = new Peaks(apart);
        lows = new Peaks(apart);
    }

    void add(double value) {
        highs.add(value);
        lows.add(-value);
    }

    double highest() {
        return highs.usual(-lows.least());
    }

    double lowest() {
        return -lows.usual(-highs.least());
    }

    private static final class Peaks {
        private final int apart;
        /** The highest peaks that are over, in descending order. */
        private final List<Double> past = new ArrayList<>();
        private double present = Double.NEGATIVE_INFINITY;
        private int age;

        Peaks(int apart) {
            this.apart = apart;
        }

        void add(double value) {
            if (++age > apart) {
                past.add(present);
                past.sort(Comparator.reverseOrder());
                past.subList(Math.min(PEAKS, past.size()), past.size()).clear();
                present = Double.NEGATIVE_INFINITY;
            }
            if (value > present) {
                present = value;
                age = 0;
            }
        }

        double least() {
            return past.isEmpty() ? present : past.getLast();
        }

        /** The highest peak that does not stand alone. The present one always counts, because it may be the start of a trend. */
        double usual(double otherEnd) {
            int at = 0;
            while (at + 1 < past.size()
                    && past.get(at) - past.get(at + 1) > ALONE * Math.abs(past.get(at + 1) - otherEnd)) {
                at++;
            }
            return past.isEmpty() ? present : Math.max(present, past.get(at));
        }
    }
}

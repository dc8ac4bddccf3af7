package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;

/** Checks of requests. Each throws Invalid with the field and its limit. */
public final class Limits {
    /** Models compute with 32 bits, in which the square of a larger number may be infinite. */
    private static final double LARGEST = 1e15;
    private static final int MAX_SERIES_LENGTH = 100_000;

    private Limits() {}

    public static SwarmException invalid(String field, String detail) {
        return new SwarmException(ErrorCode.INVALID, field + ": " + detail);
    }

    public static void count(String field, int count, int least, int most) {
        if (count < least || count > most) {
            throw invalid(field, "has " + count + " elements, allowed are " + least + " to " + most);
        }
    }

    public static void range(String field, double value, double least, double most) {
        if (!(value >= least && value <= most)) {
            throw invalid(field, "is " + plain(value) + ", allowed are " + plain(least) + " to " + plain(most));
        }
    }

    public static void series(String field, double[] values, int shortest) {
        count(field, values.length, shortest, MAX_SERIES_LENGTH);
        for (int at = 0; at < values.length; at++) {
            if (!(Math.abs(values[at]) <= LARGEST)) {
                range(field + "[" + at + "]", values[at], -LARGEST, LARGEST);
            }
        }
    }

    private static String plain(double value) {
        return value == (int) value ? String.valueOf((int) value) : String.valueOf(value);
    }
}

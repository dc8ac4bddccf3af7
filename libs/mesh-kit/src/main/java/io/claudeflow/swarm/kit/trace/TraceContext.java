package io.claudeflow.swarm.kit.trace;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The W3C trace context (https://www.w3.org/TR/trace-context/, version 00). Calls over bus, gRPC and HTTP carry it in the header
 * {@value #HEADER}. It is always passed as a parameter, never thread-local, because a call changes threads.
 *
 * @param traceId 32 lower-case hex digits, not all zero
 * @param spanId  16 lower-case hex digits, not all zero: the caller's span
 * @param sampled whether spans of this trace are exported
 */
public record TraceContext(String traceId, String spanId, boolean sampled) {
    public static final String HEADER = "traceparent";

    private static final int HEADER_LENGTH = 55;
    private static final int NO_DIGIT = 16;
    private static final int[] VALUES = IntStream.rangeClosed(0, 'f')
            .map(c -> HexFormat.isHexDigit(c) && !Character.isUpperCase(c) ? HexFormat.fromHexDigit(c) : NO_DIGIT)
            .toArray();

    public TraceContext {
        if (!isId(traceId, 32) || !isId(spanId, 16)) {
            throw new IllegalArgumentException("'" + traceId + "', '" + spanId
                    + "': traceId and spanId are 32 and 16 lower-case hex digits, not all zero");
        }
    }

    /** A new trace with a root span. */
    public static TraceContext root() {
        return new TraceContext(random() + random(), random(), true);
    }

    /** A new trace whose spans are not exported, for work that a service does all the time. */
    public static TraceContext unsampled() {
        return new TraceContext(random() + random(), random(), false);
    }

    /** A new span in the trace whose ID consists of a UUID's 32 digits (a SwarmTask's UID), so that a restart continues the trace. */
    public static TraceContext ofUid(String uid) {
        return new TraceContext(uid.replace("-", "").toLowerCase(java.util.Locale.ROOT), random(), true);
    }

    /** Reads a header, or starts a new trace when it is absent or malformed, as the specification asks. */
    public static TraceContext parse(@Nullable String header) {
        if (header == null || header.length() != HEADER_LENGTH || !header.startsWith("00-") || header.charAt(35) != '-'
                || header.charAt(52) != '-' || !isLowerHex(header.charAt(53)) || !isLowerHex(header.charAt(54))) {
            return root();
        }
        try {
            return new TraceContext(header.substring(3, 35), header.substring(36, 52),
                    HexFormat.fromHexDigit(header.charAt(54)) % 2 == 1);
        } catch (IllegalArgumentException malformed) {
            return root();
        }
    }

    /** A new span of the same trace. */
    public TraceContext child() {
        return new TraceContext(traceId, random(), sampled);
    }

    /** The header's value. */
    public String header() {
        return "00-" + traceId + "-" + spanId + (sampled ? "-01" : "-00");
    }

    /** Without streams and patterns, because every request on the bus comes through here twice. */
    private static boolean isId(String text, int digits) {
        if (text.length() != digits) {
            return false;
        }
        int highest = 0;
        for (int at = 0; at < digits; at++) {
            highest = Math.max(highest, value(text.charAt(at)));
        }
        return highest > 0 && highest < NO_DIGIT;
    }

    private static boolean isLowerHex(char c) {
        return value(c) < NO_DIGIT;
    }

    /** By a table, because the processor cannot predict whether the next one of random digits is a letter. */
    private static int value(char c) {
        return c < VALUES.length ? VALUES[c] : NO_DIGIT;
    }

    /** 16 digits, not all zero. IDs are no secrets. */
    private static String random() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong() | 1);
    }
}

package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Stands for a value in the record of a workbook, so that the record does not keep what a person has deleted. Values that are the
 * {@linkplain Value#sameAs same} have equal digests. This is a part of the stored format {@link Written}.
 *
 * @param bits the first 48 bits of the SHA-256 of the value's kind and text; 0: the value is empty
 */
record Digest(long bits) {
    static final Digest EMPTY = new Digest(0);
    private static final int DROPPED_BITS = 16;
    private static final int RADIX = 16;

    static Digest of(Value value) {
        var normal = value.normal();
        if (normal.isEmpty()) {
            return EMPTY;
        }
        var hash = Sha256.digest().digest((normal.kind() + " " + normal.text()).getBytes(StandardCharsets.UTF_8));
        return new Digest(ByteBuffer.wrap(hash).getLong() >>> DROPPED_BITS);
    }

    /** Reads the result of {@link #toString}. Throws NumberFormatException. */
    static Digest parse(String text) {
        return new Digest(Long.parseLong(text, RADIX));
    }

    boolean isEmpty() {
        return bits == 0;
    }

    boolean matches(Value value) {
        return equals(of(value));
    }

    @Override
    public String toString() {
        return Long.toString(bits, RADIX);
    }
}

package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Collects a result of any length: all of it up to the largest value of the shared memory, beyond that only {@linkplain HeadAndTail head
 * and tail}. Invalid UTF-8 becomes the replacement character. One thread.
 */
final class BoundedResult {
    private static final int MAX_BYTES = MemoryVariables.MAX_VALUE_BYTES;
    private static final int END = HeadAndTail.END;

    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private final MessageDigest digest = Sha256.digest();
    private byte[] tail = new byte[0];
    private int tailEnd;
    private long beyond;

    void append(byte[] bytes) {
        digest.update(bytes);
        int fits = Math.min(bytes.length, MAX_BYTES - head.size());
        head.write(bytes, 0, fits);
        beyond += bytes.length - fits;
        for (int i = Math.max(fits, bytes.length - END); i < bytes.length; i++) {
            if (tail.length == 0) {
                tail = new byte[END];
            }
            tail[tailEnd] = bytes[i];
            tailEnd = (tailEnd + 1) % END;
        }
    }

    /** The text without its last line end. Call it once. */
    InlineResult text() {
        var kept = new ByteArrayOutputStream();
        kept.writeBytes(head.toByteArray());
        if (beyond >= END) {
            kept.write(tail, tailEnd, END - tailEnd);
        }
        kept.write(tail, 0, tailEnd);
        return bound(kept.toByteArray(), head.size() + beyond, HexFormat.of().formatHex(digest.digest()));
    }

    /** Reads a result file that a script wrote. Blocking. */
    static InlineResult read(Path file) throws IOException {
        var result = new BoundedResult();
        try (var in = Files.newInputStream(file)) {
            for (var piece = in.readNBytes(MAX_BYTES); piece.length > 0; piece = in.readNBytes(MAX_BYTES)) {
                result.append(piece);
            }
        }
        return result.text();
    }

    private static InlineResult bound(byte[] kept, long total, String digest) {
        if (total == kept.length) {
            var text = new String(kept, StandardCharsets.UTF_8);
            var all = HeadAndTail.withoutLineEnd(text);
            if (HeadAndTail.length(all) <= MAX_BYTES) {
                return new InlineResult(all, false,
                        Arrays.equals(kept, text.getBytes(StandardCharsets.UTF_8)) ? "" : ResultFlaws.NOT_TEXT);
            }
        }
        return new InlineResult(HeadAndTail.unstored(kept, total, digest), true, ResultFlaws.TOO_LONG);
    }
}

package io.claudeflow.swarm.kit.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** SHA-256 of text in UTF-8, and of streams. */
public final class Sha256 {
    private Sha256() {}

    /** As 64 lower-case hexadecimal digits. */
    public static String hex(String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        return HexFormat.of().formatHex(digest(bytes.length).digest(bytes));
    }

    /** Reads a stream to its end, and closes it. */
    public static String hex(InputStream content) throws IOException {
        try (var in = new DigestInputStream(content, digest(content.available()))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }

    /** For content that comes in parts. */
    public static MessageDigest digest() {
        return digest(0);
    }

    /** The same for about that many bytes, which is much quicker if they are many. */
    public static MessageDigest digest(long bytes) {
        return NativeDigest.of("SHA-256", bytes);
    }
}

package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.util.HexFormat;

/** Computes a digest that only somebody who has the file can know. Others may know its plain SHA-256, so that one must not open what was read in it. */
public final class PrivateDigest {
    /** It is a part of the keys of kept recognitions. */
    private static final byte[] SALT = "picture\n".getBytes(StandardCharsets.UTF_8);

    private PrivateDigest() {}

    /** Blocks. */
    public static String of(FileVersion file) throws IOException {
        var sha = Sha256.digest(file.size());
        sha.update(SALT);
        file.copyTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha));
        return HexFormat.of().formatHex(sha.digest());
    }
}

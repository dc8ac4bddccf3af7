package io.claudeflow.swarm.memory.adapter.encoding;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * A key from the Secret, which encrypts the keys of values, never values themselves.
 *
 * @param id     derived from the key, so it does not depend on names; reveals nothing about the key
 * @param secret for AES-256
 */
record Key(String id, SecretKey secret) {
    /** The minimum number of random bytes for 256 bits of entropy. */
    static final int MIN_KEY_BYTES = 32;

    private static final int ID_BYTES = 8;
    private static final int AES_BYTES = 32;

    /**
     * Derives the key (HKDF, RFC 5869), so that the Secret may contain bytes as well as text.
     *
     * @param content at least {@value #MIN_KEY_BYTES} random bytes
     */
    static Key of(byte[] content) {
        try {
            var derivation = KDF.getInstance("HKDF-SHA256");
            return new Key(HexFormat.of().formatHex(derivation.deriveData(from(content, "id", ID_BYTES))),
                    derivation.deriveKey("AES", from(content, "wrap", AES_BYTES)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HKDFParameterSpec from(byte[] content, String purpose, int length) {
        return HKDFParameterSpec.ofExtract()
                .addIKM(content)
                .thenExpand(("swarm memory " + purpose).getBytes(StandardCharsets.UTF_8), length);
    }

    @Override
    public String toString() {
        return id;
    }
}

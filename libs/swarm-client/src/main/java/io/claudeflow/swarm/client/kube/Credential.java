package io.claudeflow.swarm.client.kube;

import java.time.Instant;

/**
 * What identifies the user to an API server.
 *
 * @param authorization the value of the header Authorization; empty: none
 * @param certificate the client's certificates in PEM; empty: none
 * @param key the key of the first certificate in PEM
 */
record Credential(String authorization, String certificate, String key, Instant expiry) {
    static final Credential ANONYMOUS = new Credential("", "", "", Instant.MAX);

    static String bearer(String token) {
        return token.isBlank() ? "" : "Bearer " + token.strip();
    }

    /** Shows no secret. */
    @Override
    public String toString() {
        return "Credential[expiry=" + expiry + "]";
    }
}

package io.claudeflow.swarm.mesh.token;

import io.claudeflow.swarm.mesh.hivemind.Trust;
import java.time.Instant;

/** Verifies tokens and identifies their owners. Fast, no I/O, any thread. */
public interface TokenVerifier {
    /** Checks signature, issuer, audience, expiry, namespace and ServiceAccount. */
    Verification verify(String token, Trust trust);

    /** The result of a verification. */
    sealed interface Verification {
        /** The token of an agent's pod. */
        record Agent(String podName, String podUid, Instant expires) implements Verification {}

        /** A user's token. */
        record User(String account, Instant expires) implements Verification {}

        /** The token has expired; its owner should read the renewed one. */
        record Expired(Instant at) implements Verification {}

        /** The token is not valid in this swarm. The reason never contains the token. */
        record Rejected(String reason) implements Verification {}

        /** The signing key is not trusted, but may be among newer keys. */
        record UnknownKey(String keyId) implements Verification {}
    }
}

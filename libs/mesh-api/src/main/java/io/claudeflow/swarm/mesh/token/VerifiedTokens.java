package io.claudeflow.swarm.mesh.token;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.mesh.token.TokenVerifier.Verification;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the last successfully verified tokens, by their hashes, because verifying a signature takes milliseconds and HTTP clients send
 * their token with each request. The expiry is not cached as a result, and has to be checked each time. Any thread.
 */
final class VerifiedTokens {
    static final int MAX_TOKENS = 1_024;

    private final Map<String, Owned> byDigest = new ConcurrentHashMap<>();
    /** The digests in the order of their verification. Readers take no lock, because they run on all event loops. */
    private final LinkedHashSet<String> order = new LinkedHashSet<>();

    private record Owned(Trust trust, Verification owner) {}

    /** The cached owner under the same trust; null when unknown. */
    @Nullable
    Verification owner(String token, Trust trust) {
        var known = byDigest.get(Sha256.hex(token));
        return known != null && known.trust().equals(trust) ? known.owner() : null;
    }

    synchronized void put(String token, Trust trust, Verification owner) {
        var digest = Sha256.hex(token);
        byDigest.put(digest, new Owned(trust, owner));
        order.addLast(digest);
        if (order.size() > MAX_TOKENS) {
            byDigest.remove(order.removeFirst());
        }
    }
}

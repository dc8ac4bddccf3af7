package io.claudeflow.swarm.mesh.token;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Credentials;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.mesh.token.TokenVerifier.Verification;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates callers by their tokens. Rejects everybody until the hive-mind has sent the trusted token issuers and the agents' pods, and
 * again when it has sent nothing for {@link #MEMORY}, because a pod may have been deleted since. Credentials are set on one Vert.x context,
 * and read on any thread.
 */
public final class CallerAuthenticator {
    /** The lifetime of an agent's token. A token that was revoked meanwhile without notice has expired by then. */
    static final Duration MEMORY = Duration.ofMinutes(10);

    private final String cluster;
    private final TokenVerifier verifier;
    private final InstantSource clock;
    private volatile @Nullable Admitted admitted;

    private record Admitted(Trust trust, Map<String, String> agentsByPod, Set<String> agents, Instant heard) {
        Admitted heard(Instant now) {
            return new Admitted(trust, agentsByPod, agents, now);
        }
    }

    /** @param cluster the SwarmCluster's name, which is the prefix of its own agents' names */
    public CallerAuthenticator(String cluster, TokenVerifier verifier, InstantSource clock) {
        this.cluster = cluster;
        this.verifier = verifier;
        this.clock = clock;
    }

    /** Replaces the credentials with those from the hive-mind. */
    public void heard(Credentials credentials) {
        var trust = credentials.trust();
        admitted = trust == null
                ? null
                : new Admitted(trust, credentials.pods(), Set.copyOf(credentials.pods().values()), clock.instant());
    }

    /** The hive-mind has confirmed that the last credentials are still valid. */
    public void confirmed() {
        var known = admitted;
        admitted = known == null ? null : known.heard(clock.instant());
    }

    /** Whether there are current credentials, so that callers can be authenticated. */
    public boolean known() {
        return present() != null;
    }

    private @Nullable Admitted present() {
        var known = admitted;
        return known == null || clock.instant().isAfter(known.heard().plus(MEMORY)) ? null : known;
    }

    /** The caller with that token. Throws Unauthenticated, Forbidden, or Unavailable while there are no current credentials. */
    public Caller of(String token) {
        var known = present();
        if (known == null) {
            throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the hive-mind has not sent the trusted token issuers yet; try again");
        }
        return switch (verifier.verify(token, known.trust())) {
            case Verification.User(var account, _) -> new Caller.Person(account);
            case Verification.Agent agent -> agent(known, agent);
            case Verification.Expired(var at) -> throw new SwarmException(ErrorCode.UNAUTHENTICATED,
                    "the token expired at " + at + ": come with a new one");
            case Verification.UnknownKey(var key) -> throw new SwarmException(ErrorCode.UNAVAILABLE,
                    "the token's key " + key + " is not trusted yet");
            case Verification.Rejected(var reason) -> throw new SwarmException(ErrorCode.UNAUTHENTICATED, reason);
        };
    }

    private Caller agent(Admitted known, Verification.Agent token) {
        var name = known.agentsByPod().get(token.podUid());
        if (name == null) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "pod " + token.podName() + " is not, or no longer, an agent of this swarm");
        }
        var prefix = cluster + "-";
        var brief = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
        return new Caller.Agent(name, known.agents().contains(brief) ? Set.of(name) : Set.of(name, brief));
    }
}

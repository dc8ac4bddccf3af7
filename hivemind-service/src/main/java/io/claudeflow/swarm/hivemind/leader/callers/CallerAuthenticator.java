package io.claudeflow.swarm.hivemind.leader.callers;

import io.claudeflow.swarm.hivemind.leader.dispatch.TopologyPlacement;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.token.TokenVerifier;
import io.claudeflow.swarm.mesh.token.TokenVerifier.Verification;

/** Identifies a caller by its token: a person, or an agent that is declared with the token's pod. */
public final class CallerAuthenticator {
    private final LedgerView view;
    private final TokenVerifier verifier;

    public CallerAuthenticator(LedgerView view, TokenVerifier verifier) {
        this.view = view;
        this.verifier = verifier;
    }

    /** Throws Unauthenticated, Forbidden, or Unavailable when the token cannot be verified yet. */
    public CallerIdentity of(String token) {
        var trust = view.trust();
        if (trust == null) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "no token issuer is trusted yet");
        }
        return switch (verifier.verify(token, trust)) {
            case Verification.User(var account, var expires) -> new CallerIdentity(account, null, null, expires);
            case Verification.Agent agent -> of(agent);
            case Verification.Expired(var at) ->
                throw new SwarmException(ErrorCode.UNAUTHENTICATED,
                        "the token expired at " + at + ": come with a new one");
            case Verification.UnknownKey(var key) ->
                throw new SwarmException(ErrorCode.UNAVAILABLE, "the token's key " + key + " is not trusted yet");
            case Verification.Rejected(var reason) -> throw new SwarmException(ErrorCode.UNAUTHENTICATED, reason);
        };
    }

    private CallerIdentity of(Verification.Agent token) {
        var agent = view.agentOfPod(token.podUid());
        if (agent == null) {
            throw new SwarmException(ErrorCode.FORBIDDEN,
                    "pod " + token.podName() + " is not declared as an agent");
        }
        return new CallerIdentity(TopologyPlacement.account(agent.name()), agent.uid(), token.podUid(),
                token.expires());
    }
}

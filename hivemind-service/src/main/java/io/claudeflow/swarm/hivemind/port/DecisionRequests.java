package io.claudeflow.swarm.hivemind.port;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.ActOnDecision.Act;
import io.claudeflow.swarm.hivemind.ledger.patch.DivisionSummary;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requests about decisions to the leader. Call on the hive-mind's context. An object is valid for one term; afterwards every call fails
 * with {@code Unavailable}. All failures are SwarmExceptions; the codes of votes are in {@code DecisionCodes}.
 */
public interface DecisionRequests {
    /** The owner of a token. Throws Unauthenticated, Forbidden, or Unavailable when its key is not trusted yet. */
    Caller caller(String token);

    /**
     * Opens a decision, once for each request id. Fails with {@code Invalid} when the rules are not valid, {@code TooFewVoters},
     * {@code TooManyOpen}, {@code Forbidden}, {@code Conflict} when the id was used for something else, and {@code Indeterminate}: then
     * repeat the same request.
     */
    Future<Opened> propose(Caller caller, Draft draft);

    /** A decision: once it has closed or has changed after that sequence number, or its present state after {@code wait}. */
    Future<Seen> read(Caller caller, String id, Duration wait, long after);

    /** Decisions in the ledger that the caller may see, the latest first. */
    List<Seen> list(Caller caller, Decision.@Nullable State state, int limit);

    /** Votes for the caller, which must be an agent. The same ballot id again is the same ballot. */
    Future<Receipt> vote(Caller caller, String id, Vote vote);

    /** Cancels or vetoes a decision, or gives its voters more time. Fails with {@code Forbidden} when the caller may not do that. */
    Future<Seen> act(Caller caller, String id, Act act, String reason, Duration more);

    /**
     * The caller.
     *
     * @param agentUid null: a person
     */
    record Caller(String account, @Nullable String agentUid) {}

    /**
     * A decision to open.
     *
     * @param requestId a UUID in lower case, chosen by the caller; the decision's id
     * @param settings  the caller's rules; the cluster's settings and defaults apply to the rest
     */
    record Draft(String requestId, Question question, DecisionSettings settings) {}

    /**
     * A decision that is in the ledger.
     *
     * @param created whether this request created it, or an earlier one
     */
    record Opened(Seen decision, boolean created) {}

    /**
     * The present state of a decision.
     *
     * @param left until its deadline; null: it has none
     */
    record Seen(Decision decision, @Nullable Duration left, List<VoteSummary.Candidate> candidates,
            @Nullable String baseline, @Nullable DivisionSummary division) {}

    /**
     * A vote.
     *
     * @param choice    as people write it
     * @param queenTerm the term in which the queen votes; 0: not given
     */
    record Vote(String ballotId, String choice, String reason, long queenTerm) {}

    /** A ballot's place among all ballots of its decision, and its hash. */
    record Receipt(int index, String hash) {}
}

package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.ErrorCode.Blame;

/** Error codes for refused ballots and other actions on decisions. */
public final class DecisionCodes {
    public static final ErrorCode NOT_IN_ELECTORATE = new ErrorCode("NotInElectorate", Blame.USER);
    public static final ErrorCode UNKNOWN_OPTION = new ErrorCode("UnknownOption", Blame.USER);
    public static final ErrorCode INVALID_RANKING = new ErrorCode("InvalidRanking", Blame.USER);
    public static final ErrorCode BALLOT_ALREADY_CAST = new ErrorCode("BallotAlreadyCast", Blame.USER);
    public static final ErrorCode DECISION_CLOSED = new ErrorCode("DecisionClosed", Blame.USER);
    public static final ErrorCode DECISION_FINAL = new ErrorCode("DecisionFinal", Blame.USER);
    public static final ErrorCode STALE_QUEEN_TERM = new ErrorCode("StaleQueenTerm", Blame.USER);
    public static final ErrorCode TOO_MANY_OPEN = new ErrorCode("TooManyOpen", Blame.RESOURCE);
    public static final ErrorCode TOO_FEW_VOTERS = new ErrorCode("TooFewVoters", Blame.USER);

    private DecisionCodes() {}
}

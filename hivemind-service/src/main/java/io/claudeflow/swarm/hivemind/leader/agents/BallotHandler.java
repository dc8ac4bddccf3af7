package io.claudeflow.swarm.hivemind.leader.agents;

import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.decisions.DecisionService;
import io.claudeflow.swarm.hivemind.port.DecisionRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.BallotAnswer;
import io.claudeflow.swarm.mesh.agent.v1.CastBallot;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;

/**
 * Votes of scripts, cast in the name of the agent that runs them. If it is unknown whether a ballot was written, there is no answer, and
 * the agent repeats the request.
 */
public final class BallotHandler {
    public static final int MAX_REASON_CHARS = 4_096;

    private final DecisionService decisions;
    private final ConnectedAgents sessions;

    public BallotHandler(DecisionService decisions, ConnectedAgents sessions) {
        this.decisions = decisions;
        this.sessions = sessions;
    }

    void take(String agentUid, CastBallot cast) {
        var key = AgentFrames.key(cast.getStep());
        var id = key.taskUid() + "/" + key.path() + "/" + key.attempt() + "/" + cast.getNumber();
        var reason = cast.getReason();
        var vote = new DecisionRequests.Vote(id, cast.getChoice(),
                reason.substring(0, Math.min(MAX_REASON_CHARS, reason.length())), 0);
        decisions.vote(agentUid, cast.getDecision(), vote).onComplete(written -> {
            var answer = BallotAnswer.newBuilder().setStep(cast.getStep()).setNumber(cast.getNumber());
            if (written.succeeded()) {
                answer.setIndex(written.result().index()).setHash(written.result().hash());
            } else if (written.cause() instanceof SwarmException known && !known.code().equals(ErrorCode.INDETERMINATE)
                    && !known.code().equals(ErrorCode.UNAVAILABLE)) {
                answer.setCode(known.code().name()).setText(String.valueOf(known.getMessage()));
            } else {
                return;
            }
            sessions.tell(agentUid, GatewayFrame.newBuilder().setBallotAnswer(answer).build());
        });
    }
}

package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.Span;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.BallotAnswer;
import io.claudeflow.swarm.mesh.agent.v1.CastBallot;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The votes of one step, each sent again until it is answered. Used on one Vert.x context. */
final class PendingBallots extends PendingRequests<Integer> {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Step step;
    private final Supplier<Span> spans;

    /** @param spans starts a tracing span for each vote */
    PendingBallots(Context context, Step step, Supplier<Span> spans, Consumer<AgentFrame> out) {
        super(context, out, DEADLINE, "votes", "the vote may or may not have been counted; the same vote again is one");
        this.step = step;
        this.spans = spans;
    }

    /** Votes; completes with the vote's index in the decision. */
    Future<Integer> cast(String decision, String choice, String reason) {
        var span = spans.get();
        return say(number -> AgentFrame.newBuilder()
                .setCastBallot(CastBallot.newBuilder()
                        .setStep(step)
                        .setNumber(number)
                        .setDecision(decision)
                        .setChoice(choice)
                        .setReason(reason))
                .build())
                .onSuccess(_ -> span.end())
                .onFailure(failure -> span.fail(String.valueOf(failure.getMessage())));
    }

    void answered(BallotAnswer answer) {
        if (answer.getCode().isEmpty()) {
            complete(answer.getNumber(), answer.getIndex());
        } else if (!answer.getCode().equals(ErrorCode.UNAVAILABLE.name())) {
            fail(answer.getNumber(), new SwarmException(Frames.code(answer.getCode()), answer.getText()));
        }
    }
}

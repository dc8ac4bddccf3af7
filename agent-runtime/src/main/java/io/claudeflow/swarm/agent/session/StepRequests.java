package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.output.ServiceWaits;
import io.claudeflow.swarm.agent.script.Submission;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.BallotAnswer;
import io.claudeflow.swarm.mesh.agent.v1.CastBallot;
import io.claudeflow.swarm.mesh.agent.v1.ReadResults;
import io.claudeflow.swarm.mesh.agent.v1.ReadVariables;
import io.claudeflow.swarm.mesh.agent.v1.ResultPage;
import io.claudeflow.swarm.mesh.agent.v1.Said;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.TaskSubmitted;
import io.claudeflow.swarm.mesh.agent.v1.Variables;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What one step asks of the hive-mind. Each request is sent to every new leader until it is answered. Used on one Vert.x context. */
final class StepRequests {
    static final int MAX_OPEN_REQUESTS = 64;
    /** The deadline for a task and for a vote. */
    static final Duration CHANGE_DEADLINE = Duration.ofSeconds(10);
    private static final Duration READ_DEADLINE = Duration.ofMinutes(1);
    private static final int MAX_NAME_CHARS = 48;

    private final Context context;
    private final Step step;
    private final SessionCounts counts;
    private final PendingRequests<Long, TaskSubmitted> submissions;
    private final PendingRequests<Long, BallotAnswer> ballots;
    private final PendingRequests<Long, ResultPage> pages;
    private final PendingRequests<Long, Variables> variables;
    /** Tasks are numbered apart from the other requests, because their numbers are in their names. */
    private long lastTask;
    private long lastRequest;
    private @Nullable SwarmException ended;

    StepRequests(Context context, Step step, Consumer<AgentFrame> out, SessionCounts counts, Duration changeDeadline) {
        this.context = context;
        this.step = step;
        this.counts = counts;
        submissions = pending(out, "submitted tasks", changeDeadline, "the task may or may not have been taken");
        ballots = pending(out, "votes", changeDeadline,
                "the vote may or may not have been counted; the same vote again is one");
        pages = pending(out, "pages of results", READ_DEADLINE, "the hive-mind is away");
        variables = pending(out, "requests for variables", READ_DEADLINE, "the hive-mind is away");
    }

    private <A> PendingRequests<Long, A> pending(Consumer<AgentFrame> out, String what, Duration deadline,
            String unknown) {
        return new PendingRequests<>(context, out, new PendingRequests.Terms(MAX_OPEN_REQUESTS,
                what + " of this step wait for their answer", deadline, unknown));
    }

    Step step() {
        return step;
    }

    /** Completes with the new task's UID. A task without a name gets that of the submitting task, with the attempt and its own number. */
    Future<String> submit(String submittingTask, Submission submission) {
        long number = ++lastTask;
        var prefix = submittingTask.substring(0, Math.min(MAX_NAME_CHARS, submittingTask.length()));
        var name = submission.name().isEmpty() ? prefix + "-" + step.getAttempt() + "-" + number : submission.name();
        return submissions.send(number, Frames.submit(step, number, name, submission))
                .compose(answer -> Frames.unlessRefused(answer.getTaskUid(), answer.getCode(), answer.getMessage()))
                .onSuccess(_ -> counts.submissions().increment());
    }

    /** Completes with the vote's index in the decision. */
    Future<Integer> vote(String decision, String choice, String reason) {
        var ballot = CastBallot.newBuilder().setStep(step).setDecision(decision).setChoice(choice).setReason(reason);
        long number = ++lastRequest;
        return ballots.send(number, AgentFrame.newBuilder().setCastBallot(ballot.setNumber(number)))
                .compose(answer -> Frames.unlessRefused(answer.getIndex(), answer.getCode(), answer.getText()));
    }

    /** Reads, page by page, all results of the subtask that has this result file. They did not fit into the step's assignment. */
    Future<List<Said>> readResults(String file) {
        return readResults(file, new ArrayList<>());
    }

    private Future<List<Said>> readResults(String file, List<Said> known) {
        var read = ReadResults.newBuilder().setStep(step).setNumber(++lastRequest).setFile(file).setFrom(known.size());
        return pages.send(read.getNumber(), AgentFrame.newBuilder().setReadResults(read)).compose(page -> {
            known.addAll(page.getSaidList());
            return page.getSaidCount() == 0 ? Future.succeededFuture(known) : readResults(file, known);
        });
    }

    /** Reads the variables that come from Secrets and ConfigMaps. It asks again every second while the mesh operator is away. */
    Future<Variables> readVariables(ServiceWaits waits) {
        return waits.repeat(ServiceWaits.MESH_OPERATOR, this::askForVariables,
                () -> context.owner().timer(1, TimeUnit.SECONDS), () -> ended == null);
    }

    private Future<Variables> askForVariables() {
        if (ended != null) {
            return Future.failedFuture(ended);
        }
        var read = ReadVariables.newBuilder().setStep(step).setNumber(++lastRequest);
        return variables.send(read.getNumber(), AgentFrame.newBuilder().setReadVariables(read))
                .compose(answer -> Frames.unlessRefused(answer, answer.getCode(), answer.getMessage()));
    }

    void answered(TaskSubmitted answer) {
        submissions.answer(answer.getNumber(), answer);
    }

    /** A vote that has met no leader stays open for the next one. */
    void answered(BallotAnswer answer) {
        if (!answer.getCode().equals(ErrorCode.UNAVAILABLE.name())) {
            ballots.answer(answer.getNumber(), answer);
        }
    }

    void answered(ResultPage page) {
        pages.answer(page.getNumber(), page);
    }

    void answered(Variables answer) {
        variables.answer(answer.getNumber(), answer);
    }

    void sendAgain() {
        List.of(submissions, pages, variables, ballots).forEach(PendingRequests::sendAgain);
    }

    /** Fails all unanswered requests, because the step has ended. */
    void end(SwarmException reason) {
        ended = reason;
        List.of(submissions, pages, variables, ballots).forEach(requests -> requests.end(reason));
    }
}

package io.claudeflow.swarm.hivemind.leader.agents;

import io.claudeflow.swarm.hivemind.leader.connections.AgentFrames;
import io.claudeflow.swarm.hivemind.leader.connections.AgentSession;
import io.claudeflow.swarm.hivemind.leader.connections.AgentSession.Registered;
import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.connections.ProgressThrottle;
import io.claudeflow.swarm.hivemind.leader.dispatch.Dispatcher;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Verdict;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Checkpoint;
import io.claudeflow.swarm.mesh.agent.v1.HandBack;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.Reject;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.LlmState;
import java.util.Collection;
import java.util.HashSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes agents' reports about their steps into the log, and acknowledges them after the commit. */
public final class StepReportHandler {
    private static final Logger LOG = LoggerFactory.getLogger(StepReportHandler.class);
    public static final int MAX_CHECKPOINT_BYTES = 64 * 1024;
    public static final int MAX_MESSAGE_CHARS = 1_024;

    private final TermProposer log;
    private final ConnectedAgents sessions;
    private final ProgressThrottle throttle;
    private final Dispatcher dispatch;
    private final AgentFrames frames;
    private final ScriptRequestHandler scripts;
    private final AgentMessageRouter messages;
    private final BallotHandler ballots;
    private final Digests digests;
    private final ReusableResults reusable;

    /** Tells equal answers apart from different ones. */
    public interface Digests {
        String of(StepKey step, String result, @Nullable StepOutput output);
    }

    public StepReportHandler(TermProposer log, ConnectedAgents sessions, ProgressThrottle throttle, Dispatcher dispatch,
            AgentFrames frames,
            ScriptRequestHandler scripts, AgentMessageRouter messages, BallotHandler ballots,
            Digests digests, ReusableResults reusable) {
        this.reusable = reusable;
        this.log = log;
        this.sessions = sessions;
        this.throttle = throttle;
        this.dispatch = dispatch;
        this.frames = frames;
        this.scripts = scripts;
        this.messages = messages;
        this.ballots = ballots;
        this.digests = digests;
    }

    void take(AgentSession session, Registered who, AgentFrame frame, long now) {
        var agent = who.agentUid();
        switch (frame.getBodyCase()) {
            case ACCEPT -> {
                if (frames.current(frame.getAccept().getStep())) {
                    throttle.started(AgentFrames.key(frame.getAccept().getStep()), agent);
                }
            }
            case PROGRESS -> {
                var progress = frame.getProgress();
                if (frames.current(progress.getStep())) {
                    throttle.progress(AgentFrames.key(progress.getStep()), agent, progress.getNumber(),
                            progress.getPercent(), bounded(progress.getMessage()), progress.getWaiting());
                }
            }
            case CHECKPOINT -> checkpoint(agent, frame.getCheckpoint(), now);
            case RESULT -> {
                var _ = reusable.keep(agent, frame.getResult()).onSuccess(report -> result(agent, report, now));
            }
            case EARLY_RESULT -> {
                if (frames.current(frame.getEarlyResult().getStep())) {
                    var _ = reusable.keep(agent, frame.getEarlyResult());
                }
            }
            case REJECT -> reject(session, agent, frame.getReject(), now);
            case HAND_BACK -> handBack(session, agent, frame.getHandBack(), now);
            case SUBMIT_TASK -> {
                if (frames.current(frame.getSubmitTask().getStep())) {
                    scripts.take(agent, frame.getSubmitTask());
                }
            }
            case READ_RESULTS -> {
                if (frames.current(frame.getReadResults().getStep())) {
                    scripts.read(agent, frame.getReadResults());
                }
            }
            case READ_VARIABLES -> {
                if (frames.current(frame.getReadVariables().getStep())) {
                    scripts.read(agent, frame.getReadVariables());
                }
            }
            case MESSAGE -> messages.take(agent, frame.getMessage());
            case CAST_BALLOT -> {
                if (frames.current(frame.getCastBallot().getStep())) {
                    ballots.take(agent, frame.getCastBallot());
                }
            }
            case RECEIVED -> messages.received(frame.getReceived());
            case REGISTER, HEARTBEAT -> throw new IllegalArgumentException("not a report");
            case BODY_NOT_SET -> LOG.atDebug().addKeyValue("agentUid", agent).log("a frame of a newer release");
        }
    }

    private void result(String agent, StepResult result, long now) {
        var step = result.getStep();
        if (!frames.current(step)) {
            sessions.tell(agent, AgentFrames.ack(step, Verdict.Kind.FENCED));
            return;
        }
        var pause = result.getPause();
        if (result.getOutcome() == Outcome.PAUSED && valid(step, pause)) {
            log.report(new LedgerCommand.PauseStep(AgentFrames.key(step), agent,
                    new LlmState.Approval(pause.getId(), pause.getTool(), pause.getArguments()),
                    pause.getAwaitedList()),
                    now, written -> verdict(agent, step, written));
            return;
        }
        var ending = AgentFrames.ending(result.getOutcome());
        if (ending == LedgerCommand.Ending.FAILED || ending == LedgerCommand.Ending.TIMED_OUT
                || ending == LedgerCommand.Ending.NOT_STARTED) {
            dispatch.outcomes().failed(AgentFrames.key(step), agent, bounded(result.getMessage()));
        }
        var value = result.getValue();
        int most = scripts.resultBytes(AgentFrames.key(step));
        boolean cut = value.length() > most;
        var said = cut ? value.substring(0, most) : value;
        log.report(
                new LedgerCommand.StepFinished(AgentFrames.key(step), agent, ending,
                        result.getExitCode(), said, cut || result.getTruncated(), result.getDurationMillis(),
                        bounded(result.getMessage()),
                        digests.of(AgentFrames.key(step), said, ReportedOutput.of(result)),
                        ReportedOutput.of(result)),
                now, written -> {
                    verdict(agent, step, written);
                    stopIfProviderIsDown(result, written);
                });
        if (ending == LedgerCommand.Ending.SUCCEEDED) {
            dispatch.succeeding(AgentFrames.key(step), agent, result.getDurationMillis());
        }
    }

    /** Thousands of items would take minutes to fail one by one. Only an item ends without an answer for this cause; any other step is retried. */
    private void stopIfProviderIsDown(StepResult result, LedgerResult written) {
        if (result.getOutcome() == Outcome.NO_ANSWER && result.getOutput().getProviderDown()
                && written instanceof Verdict(var kind) && kind == Verdict.Kind.STORED) {
            log.note(new LedgerCommand.Cancel(result.getStep().getTaskUid(), bounded(result.getMessage()),
                    Task.TerminationRequest.Kind.SUBTASK_FAILED));
        }
    }

    /** A step may wait only for tasks that it has submitted itself. Any other pause counts as a failure. */
    private static boolean valid(Step step, io.claudeflow.swarm.mesh.agent.v1.Pause pause) {
        return pause.getId().length() + pause.getTool().length() <= MAX_MESSAGE_CHARS
                && pause.getArguments().length() <= LlmState.Approval.MOST_ARGUMENTS
                && pause.getAwaitedCount() <= Pause.MAX_AWAITED
                && pause.getAwaitedList()
                        .stream()
                        .allMatch(uid -> uid.startsWith(step.getTaskUid() + "/" + step.getPath() + "/"));
    }

    /**
     * An agent runs steps that it does not hold according to this replica's view. The log decides whether that is so: if this replica has
     * lost leadership without knowing it, it may not know later assignments, and an agent that it told to stop would obey.
     *
     * @param then called once all of them are decided
     */
    void claimed(String agent, Collection<Step> steps, long now, Runnable then) {
        var open = new HashSet<>(steps);
        if (open.isEmpty()) {
            then.run();
        }
        for (var step : steps) {
            claimed(agent, step, now, () -> {
                if (open.remove(step) && open.isEmpty()) {
                    then.run();
                }
            });
        }
    }

    private void claimed(String agent, Step step, long now, Runnable then) {
        if (!frames.current(step)) {
            sessions.tell(agent, AgentFrames.ack(step, Verdict.Kind.FENCED));
            then.run();
            return;
        }
        log.report(new LedgerCommand.StepStarted(AgentFrames.key(step), agent), now, written -> {
            if (written instanceof Verdict(var kind) && kind != Verdict.Kind.STORED) {
                sessions.tell(agent, AgentFrames.ack(step, Verdict.Kind.FENCED));
            }
            then.run();
        });
    }

    private void checkpoint(String agent, Checkpoint checkpoint, long now) {
        var step = checkpoint.getStep();
        if (!frames.current(step) || checkpoint.getData().size() > MAX_CHECKPOINT_BYTES) {
            LOG.atWarn()
                    .addKeyValue("agentUid", agent)
                    .addKeyValue("bytes", checkpoint.getData().size())
                    .log("checkpoint not taken: it is of another epoch or above 64 KiB");
            // The agent waits for an answer, and the checkpoint will never be accepted.
            sessions.tell(agent, AgentFrames.ack(step, Verdict.Kind.FENCED));
            return;
        }
        log.report(
                new LedgerCommand.StepCheckpoint(AgentFrames.key(step), agent, checkpoint.getNumber(),
                        Blob.of(checkpoint.getData().toByteArray())),
                now, written -> {
                    if (written instanceof Verdict(var kind) && kind != Verdict.Kind.FENCED) {
                        sessions.tell(agent, AgentFrames.checkpointAck(step, checkpoint.getNumber()));
                    } else {
                        verdict(agent, step, written);
                    }
                });
    }

    private void reject(AgentSession session, String agent, Reject reject, long now) {
        if (reject.getDraining()) {
            session.draining = true;
            dispatch.leave(agent);
        }
        if (frames.current(reject.getStep())) {
            var step = AgentFrames.key(reject.getStep());
            log.report(reject.getTicket() == 0
                    ? new LedgerCommand.RejectStep(step, agent, bounded(reject.getReason()))
                    : new LedgerCommand.ReturnItem(step, agent, reject.getTicket()), now, _ -> {});
        }
    }

    private void handBack(AgentSession session, String agent, HandBack back, long now) {
        session.draining = true;
        dispatch.leave(agent);
        if (frames.current(back.getStep())) {
            var data = back.getCheckpoint();
            // A checkpoint that is too large is dropped, as always: the next attempt resumes from the last accepted one.
            var checkpoint = data.isEmpty() || data.size() > MAX_CHECKPOINT_BYTES ? null : Blob.of(data.toByteArray());
            log.report(new LedgerCommand.HandBackStep(AgentFrames.key(back.getStep()), agent, checkpoint), now,
                    written -> verdict(agent, back.getStep(), written));
        }
    }

    private void verdict(String agent, Step step, LedgerResult written) {
        if (written instanceof Verdict(var kind)) {
            sessions.tell(agent, AgentFrames.ack(step, kind));
        }
    }

    private static String bounded(String text) {
        return text.length() <= MAX_MESSAGE_CHARS ? text : text.substring(0, MAX_MESSAGE_CHARS);
    }
}

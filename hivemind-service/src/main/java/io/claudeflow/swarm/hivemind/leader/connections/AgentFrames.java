package io.claudeflow.swarm.hivemind.leader.connections;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.Ending;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult.Verdict;
import io.claudeflow.swarm.hivemind.ledger.patch.ReviewPrompt;
import io.claudeflow.swarm.hivemind.ledger.patch.StepModels;
import io.claudeflow.swarm.hivemind.ledger.task.PendingOutcome;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.Ahead;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.CancelStep;
import io.claudeflow.swarm.mesh.agent.v1.CheckpointAck;
import io.claudeflow.swarm.mesh.agent.v1.Drain;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.LeaseGrant;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.Refused;
import io.claudeflow.swarm.mesh.agent.v1.ResultAck;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.Welcome;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.OnLost;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Converts between the agents' protocol and the ledger's records. */
public final class AgentFrames {
    private final long epoch;
    private final SubtaskVariables variables = new SubtaskVariables();

    public AgentFrames(long epoch) {
        this.epoch = epoch;
    }

    /** Whether a step belongs to this ledger's epoch. */
    public boolean current(Step step) {
        return step.getEpoch() == epoch;
    }

    public static StepKey key(Step step) {
        return new StepKey(step.getTaskUid(), step.getPath(), step.getAttempt());
    }

    public Step step(StepKey key) {
        return Step.newBuilder()
                .setTaskUid(key.taskUid())
                .setPath(key.path())
                .setAttempt(key.attempt())
                .setEpoch(epoch)
                .build();
    }

    public static GatewayFrame welcome(String uid, String name, int max, LeaderConfig config) {
        return GatewayFrame.newBuilder()
                .setWelcome(Welcome.newBuilder()
                        .setAgentUid(uid)
                        .setAgentName(name)
                        .setMaxConcurrentTasks(max)
                        .setHeartbeatMillis(config.lease().heartbeat().toMillis())
                        .setFenceMillis(config.lease().fenceMillis()))
                .build();
    }

    public static GatewayFrame refused(String code, String message) {
        return GatewayFrame.newBuilder().setRefused(Refused.newBuilder().setCode(code).setMessage(message)).build();
    }

    public static GatewayFrame lease(long sequence) {
        return GatewayFrame.newBuilder().setLeaseGrant(LeaseGrant.newBuilder().setSequence(sequence)).build();
    }

    public static GatewayFrame drain(long millis) {
        return GatewayFrame.newBuilder().setDrain(Drain.newBuilder().setDeadlineMillis(millis)).build();
    }

    public GatewayFrame cancel(StepKey key, String reason, long graceMillis, long ticket) {
        return GatewayFrame.newBuilder()
                .setCancelStep(
                        CancelStep.newBuilder()
                                .setStep(step(key))
                                .setReason(reason)
                                .setGraceMillis(graceMillis)
                                .setTicket(ticket))
                .build();
    }

    public static GatewayFrame ack(Step step, Verdict.Kind verdict) {
        return GatewayFrame.newBuilder()
                .setResultAck(ResultAck.newBuilder().setStep(step).setVerdict(switch (verdict) {
                    case STORED -> ResultAck.Verdict.STORED;
                    case DUPLICATE -> ResultAck.Verdict.DUPLICATE;
                    case FENCED -> ResultAck.Verdict.FENCED;
                }))
                .build();
    }

    /** Tells an agent that it no longer holds a step. */
    public GatewayFrame fenced(StepKey key) {
        return ack(step(key), Verdict.Kind.FENCED);
    }

    public static GatewayFrame checkpointAck(Step step, long number) {
        return GatewayFrame.newBuilder()
                .setCheckpointAck(CheckpointAck.newBuilder().setStep(step).setNumber(number))
                .build();
    }

    public GatewayFrame assign(Task task, io.claudeflow.swarm.hivemind.ledger.step.Step step, AgentDeclaration agent,
            @Nullable String lastError) {
        var spec = ReviewPrompt.specAt(task, step.path());
        var assign = Assign.newBuilder()
                .setStep(step(task.key(step)))
                .setNamespace(task.about().namespace())
                .setName(task.about().name())
                .setExecutor(spec.executor())
                .setScript(spec.script())
                .setMaxConcurrentTasks(agent.slots())
                // A person who redoes an item wants to see what happens.
                .setQuiet(task.isQuiet(step.path()) && !isFresh(task, step.path()))
                .setConversationSlot(agent.conversations() > 0 && task.spec().onlyConverses(step.path()))
                .setAgentFields(spec.agentFields())
                .setWorkspace(spec.workspace().json())
                .setLanguageModel(StepModels.of(task, step.path()))
                .setFresh(isFresh(task, step.path()))
                .setSandboxed(task.spec().sandboxed(step.path()))
                .putAllParameters(spec.parameters())
                .putAllEnvironment(spec.environment())
                .putAllEnvironment(PendingOutcome.variables(task))
                .setTimeoutMillis(millis(spec.timeouts().run()))
                .setHeartbeatTimeoutMillis(millis(spec.timeouts().heartbeat()))
                .setGraceMillis(spec.timeouts().grace().toMillis())
                .setFenceKills(spec.retries().onLost() == OnLost.NEVER)
                .setTraceparent(task.about().traceparent());
        var holder = step.holder();
        if (holder != null && holder.isAhead()) {
            assign.setAhead(Ahead.newBuilder().setTicket(holder.ticket()).setSlots(agent.maxConcurrentTasks()));
        }
        variables.addTo(assign, task, step.path());
        var workflow = task.spec().workflow();
        assign.setReferencedVariables(!spec.referencedVariables().isEmpty())
                .setResultBytes(workflow.resultBytes(step.path()))
                .setLabel(workflow.label(step.path()));
        if (!spec.artifacts().isEmpty() || spec.workspace().hasFiles() && !step.path().equals(StepKey.EXIT)) {
            assign.addAllArtifacts(spec.artifacts()).addAllArtifactSources(workflow.ancestors(step.path()));
        }
        if (lastError != null) {
            assign.putEnvironment(AgentVariables.LAST_FAILURE, lastError);
        }
        var type = spec.matching().agentType();
        if (type != null) {
            // For a warm agent; any other has this type itself.
            assign.putEnvironment(AgentVariables.TYPE, type);
        }
        var resume = spec.resume();
        assign.setCheckpointIntervalMillis(millis(resume.interval())).addAllCheckpointPaths(resume.paths());
        var checkpoint = step.checkpoint();
        if (checkpoint != null) {
            assign.setCheckpointNumber(checkpoint.number()).setResume(resume.enabled());
        }
        if (checkpoint != null && resume.enabled()) {
            assign.setCheckpoint(ByteString.copyFrom(checkpoint.data().bytes()));
        }
        var progress = step.progress();
        if (progress != null && progress.percent() != null) {
            assign.setLastPercent(progress.percent());
        }
        return GatewayFrame.newBuilder().setAssign(assign).build();
    }

    /** Whether a step ignores a result that is kept for reuse. A hedge does as the step that it repeats. */
    private static boolean isFresh(Task task, String path) {
        var step = task.step(path);
        var original = step != null && path.startsWith(StepKey.HEDGE) ? task.step(step.twinPath()) : step;
        return original != null && original.count().fresh();
    }

    /** 0: no limit. */
    private static long millis(@Nullable Duration duration) {
        return duration == null ? 0 : Math.max(1, duration.toMillis());
    }

    public static Ending ending(Outcome outcome) {
        return switch (outcome) {
            case SUCCEEDED -> Ending.SUCCEEDED;
            case TIMED_OUT -> Ending.TIMED_OUT;
            case CANCELLED -> Ending.CANCELLED;
            case NOT_STARTED -> Ending.NOT_STARTED;
            case BUDGET_SPENT -> Ending.BUDGET_SPENT;
            case NO_ANSWER -> Ending.NO_ANSWER;
            case FAILED, PAUSED, OUTCOME_UNSPECIFIED, UNRECOGNIZED -> Ending.FAILED;
        };
    }
}

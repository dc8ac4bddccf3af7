package io.claudeflow.swarm.agent.session;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.agent.checkpoint.CheckpointSeries;
import io.claudeflow.swarm.agent.executor.AgentFields;
import io.claudeflow.swarm.agent.executor.Limits;
import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.executor.StepInputs;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.script.LastActivity;
import io.claudeflow.swarm.agent.script.ScriptApiAccess;
import io.claudeflow.swarm.agent.script.ScriptCalls;
import io.claudeflow.swarm.agent.script.Submission;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.agent.v1.Accept;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Checkpoint;
import io.claudeflow.swarm.mesh.agent.v1.HandBack;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.Output;
import io.claudeflow.swarm.mesh.agent.v1.Progress;
import io.claudeflow.swarm.mesh.agent.v1.Reject;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.agent.v1.SubmitTask;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between protocol messages and the executor's records. Pure. */
final class Frames {
    private Frames() {}

    static StepRequest request(Assign assign, String agent, TraceContext trace, LastActivity activity,
            ScriptApiAccess scriptApi,
            StepInputs inputs, @Nullable LlmStep llm) {
        var limits = new Limits(duration(assign.getTimeoutMillis()), activity,
                Duration.ofMillis(assign.getGraceMillis()));
        return new StepRequest(assign.getName(), assign.getNamespace(), assign.getStep().getTaskUid(),
                assign.getStep().getAttempt(), agent, assign.getScript(), assign.getParametersMap(),
                assign.getEnvironmentMap(), limits, assign.getLastPercent(), trace.header(), scriptApi, inputs, llm,
                () -> SecretMask.NONE,
                AgentFields.read(assign.getAgentFields()));
    }

    /** 0 means no limit. */
    static @Nullable Duration duration(long millis) {
        return millis == 0 ? null : Duration.ofMillis(millis);
    }

    static StepResult result(Step step, StepOutcome outcome) {
        var result = StepResult.newBuilder().setStep(step).setOutcome(switch (outcome.end()) {
            case SUCCEEDED -> Outcome.SUCCEEDED;
            case FAILED -> Outcome.FAILED;
            case TIMED_OUT -> Outcome.TIMED_OUT;
            case CANCELLED -> Outcome.CANCELLED;
            case NOT_STARTED -> Outcome.NOT_STARTED;
            case BUDGET_SPENT -> Outcome.BUDGET_SPENT;
            case NO_ANSWER -> Outcome.NO_ANSWER;
            case PAUSED -> Outcome.PAUSED;
        })
                .setExitCode(outcome.exitCode())
                .setValue(outcome.value())
                .setTruncated(outcome.truncated())
                .setDurationMillis(outcome.duration().toMillis())
                .setMessage(outcome.message());
        return (outcome.pause() == null ? result : result.setPause(outcome.pause())).build();
    }

    /** With artifacts or secrets even an empty output is sent, because it says that nothing was stored or masked. */
    static AgentFrame result(Assign assign, StepOutcome outcome, Output output) {
        var result = result(assign.getStep(), outcome);
        boolean recorded = assign.getArtifactsCount() > 0 || assign.getReferencedVariables()
                || output.getSerializedSize() > 0;
        return result(recorded ? result.toBuilder().setOutput(output).build() : result);
    }

    static StepResult withoutRun(Step step, Outcome outcome, String message) {
        return StepResult.newBuilder().setStep(step).setOutcome(outcome).setExitCode(-1).setMessage(message).build();
    }

    static AgentFrame result(StepResult result) {
        return AgentFrame.newBuilder().setResult(result).build();
    }

    static AgentFrame accept(Step step) {
        return AgentFrame.newBuilder().setAccept(Accept.newBuilder().setStep(step)).build();
    }

    static AgentFrame reject(Step step, String reason, boolean draining) {
        return AgentFrame.newBuilder()
                .setReject(Reject.newBuilder().setStep(step).setReason(reason).setDraining(draining))
                .build();
    }

    static AgentFrame returnItem(Step step, long ticket, boolean draining) {
        return AgentFrame.newBuilder()
                .setReject(Reject.newBuilder().setStep(step).setTicket(ticket).setDraining(draining))
                .build();
    }

    static AgentFrame earlyResult(Step step, InlineResult result, Output output) {
        return AgentFrame.newBuilder()
                .setEarlyResult(StepResult.newBuilder()
                        .setStep(step)
                        .setOutcome(Outcome.SUCCEEDED)
                        .setValue(result.value())
                        .setTruncated(result.truncated())
                        .setOutput(output))
                .build();
    }

    static AgentFrame progress(Step step, long number, int percent, String message, boolean waiting) {
        return AgentFrame.newBuilder()
                .setProgress(Progress.newBuilder()
                        .setStep(step)
                        .setNumber(number)
                        .setPercent(percent)
                        .setMessage(message)
                        .setWaiting(waiting))
                .build();
    }

    static AgentFrame handBack(Step step) {
        return AgentFrame.newBuilder().setHandBack(HandBack.newBuilder().setStep(step)).build();
    }

    static AgentFrame checkpoint(Step step, CheckpointSeries.Saved saved) {
        return AgentFrame.newBuilder()
                .setCheckpoint(Checkpoint.newBuilder()
                        .setStep(step)
                        .setNumber(saved.number())
                        .setData(ByteString.copyFrom(saved.data().bytes())))
                .build();
    }

    static AgentFrame.Builder submit(Step step, long number, String name, Submission submission) {
        var frame = SubmitTask.newBuilder()
                .setStep(step)
                .setNumber(number)
                .setName(name)
                .setScript(submission.script())
                .putAllParameters(submission.parameters())
                .setAgentType(submission.agentType())
                .setExecutor(submission.executor() == ExecutorType.SHELL ? "" : submission.executor().word())
                .setAgentName(submission.agentName())
                .addAllRequiredCapabilities(submission.capabilities());
        submission.priority().ifPresent(frame::setPriority);
        return AgentFrame.newBuilder().setSubmitTask(frame);
    }

    /** The value of an answer, or a failure if the answer has an error code. */
    static <T> Future<T> unlessRefused(T value, String code, String message) {
        return code.isEmpty()
                ? Future.succeededFuture(value)
                : Future.failedFuture(new SwarmException(code(code), message));
    }

    /** The error code of that name. Other codes are blamed on the user. */
    static ErrorCode code(String name) {
        var known = List.of(ErrorCode.INVALID, ErrorCode.FORBIDDEN, ErrorCode.NOT_FOUND, ErrorCode.UNAVAILABLE,
                ErrorCode.EXHAUSTED, ErrorCode.INDETERMINATE, ErrorCode.INTERNAL, ScriptCalls.FENCED,
                ErrorCode.TOO_LARGE);
        return known.stream().filter(code -> code.name().equals(name)).findFirst().orElseGet(() -> unknown(name));
    }

    private static ErrorCode unknown(String name) {
        try {
            return new ErrorCode(name, ErrorCode.Blame.USER);
        } catch (IllegalArgumentException noCode) {
            return ErrorCode.INTERNAL;
        }
    }
}

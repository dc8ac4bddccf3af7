package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.ledger.patch.DivisionSummary;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Results;
import io.claudeflow.swarm.hivemind.port.TaskRequests.Page;
import io.claudeflow.swarm.hivemind.port.TaskRequests.Seen;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.mesh.hivemind.CheckpointInfo;
import io.claudeflow.swarm.mesh.hivemind.ChosenStrategy;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.llm.DecidedApproval;
import io.claudeflow.swarm.mesh.llm.LlmState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A task as JSON. Fields that a SwarmTask's status has too have the same names. Null: unknown or none. */
record TaskResponse(String uid, String name, String phase, int priority, int attempts, int retriesLeft,
        List<String> assignedAgents, @Nullable String placedBy, @Nullable Integer progress, @Nullable String message,
        @Nullable String reason,
        @Nullable Integer exitCode, @Nullable String result, @Nullable Boolean resultTruncated, Instant submittedAt,
        @Nullable Instant startedAt, @Nullable Instant finishedAt, @Nullable String duration, int resumeCount,
        @Nullable Checkpoint checkpoint, @Nullable String lostWork, @Nullable String traceId,
        @Nullable Strategy strategy, @Nullable List<Subtask> subtasks, UsageResponse.@Nullable Usage usage,
        @Nullable List<LlmState.Approval> approvals, String submitter, @Nullable List<String> warnings,
        @Nullable List<TaskOutput.Total> data, @Nullable String resultKey, @Nullable String resultWarning,
        long generation, @Nullable VoteSummary vote, @Nullable Boolean inputRequired,
        TaskOutput.@Nullable Reuse reuse, @Nullable String submittedBy,
        @Nullable List<DecidedApproval> decidedApprovals, @Nullable Proof proof, @Nullable List<String> codes,
        TaskOutput.@Nullable Items items, @Nullable DivisionSummary division) {

    /** The strategy that {@code adaptive} has chosen. */
    record Strategy(String chosen, String reason) {
        static @Nullable Strategy of(@Nullable ChosenStrategy choice) {
            return choice == null
                    ? null
                    : new Strategy(choice.strategy().name().toLowerCase(Locale.ROOT), choice.reason());
        }
    }

    /** The last checkpoint; its number counts over all attempts. */
    record Checkpoint(long number, @Nullable Instant takenAt) {}

    /**
     * The state of a subtask.
     *
     * @param done finished parts of all parts, {@code 3/10}
     */
    record Subtask(String name, String phase, String done, List<String> agents, @Nullable String message) {
        static Subtask of(SubtaskState state) {
            return new Subtask(state.name(), state.phase().word(), state.done() + "/" + state.of(), state.agents(),
                    state.message());
        }
    }

    /**
     * A page of tasks, without their results and subtasks.
     *
     * @param next the value of {@code after} for the next page; null: this is the last page
     */
    record Tasks(List<TaskResponse> tasks, @Nullable String next) {
        static Tasks of(Page page) {
            return new Tasks(page.tasks().stream().map(task -> TaskResponse.of(task, false)).toList(),
                    page.next() == null ? null : page.next().toString());
        }
    }

    static TaskResponse of(Seen task) {
        return of(task, true);
    }

    private static TaskResponse of(Seen task, boolean whole) {
        var state = task.state();
        var saved = state.saved();
        var llm = state.llm();
        var output = state.output();
        boolean ended = state.phase().terminal();
        return new TaskResponse(state.taskUid(), state.name(), EnumNames.pascal(state.phase()), task.priority(),
                state.attempts(),
                task.retriesLeft(), state.agents(), state.placedBy(), state.progressPercent(),
                message(state), state.reason(), state.exitCode(),
                whole ? state.result() : null, ended ? (Boolean) state.resultTruncated() : null, state.submittedAt(),
                state.startedAt(), state.finishedAt(), duration(state), saved.resumeCount(), checkpoint(saved),
                saved.lostWork().isZero() ? null : Durations.format(saved.lostWork()),
                trace(task.traceparent()), Strategy.of(state.chosen()),
                whole && !state.subtasks().isEmpty() ? state.subtasks().stream().map(Subtask::of).toList() : null,
                llm == null ? null : UsageResponse.Usage.of(llm.usage(), llm.models()),
                whole && llm != null && !llm.approvals().isEmpty() ? llm.approvals() : null, task.submitter(),
                output.warnings().isEmpty() ? null : output.warnings(), output.data().isEmpty() ? null : output.data(),
                whole ? Results.key(state.result(), state.resultTruncated()) : null,
                task.resultCut() ? ResultFlaws.RESULT_CUT : null,
                state.generation(), whole ? task.vote() : null, llm == null || llm.approvals().isEmpty() ? null : true,
                output.reuse(), task.submittedBy().isEmpty() ? null : task.submittedBy(),
                whole && llm != null && !llm.decided().isEmpty() ? llm.decided() : null, output.proof(),
                output.codes().isEmpty() ? null : output.codes(), output.items(), whole ? task.division() : null);
    }

    /** Null: the header is not valid. Parsing it would return a new random id each time. */
    private static @Nullable String trace(String traceparent) {
        var id = TraceContext.parse(traceparent).traceId();
        return traceparent.contains(id) ? id : null;
    }

    private static @Nullable String message(TaskState state) {
        var said = state.message() == null ? state.progressMessage() : state.message();
        return said == null || said.isEmpty() ? null : said;
    }

    private static @Nullable String duration(TaskState state) {
        var start = state.startedAt();
        var end = state.finishedAt();
        return start == null || end == null || end.isBefore(start)
                ? null
                : Durations.format(Duration.between(start, end));
    }

    private static @Nullable Checkpoint checkpoint(CheckpointInfo saved) {
        var number = saved.checkpoint();
        return number == null ? null : new Checkpoint(number, saved.takenAt());
    }
}

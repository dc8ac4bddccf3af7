package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The status of a task, written by the mesh operator. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SwarmTaskStatus(
        @JsonPropertyDescription("Pending, Running, Suspended, Completed, Failed or Cancelled; the last three are"
                + " final, unless spec.rerun asks for another run.") //
        @Nullable Phase phase,
        @JsonPropertyDescription("Generation of the spec that this status describes.") //
        @Nullable Long observedGeneration,
        @JsonPropertyDescription("UID of the SwarmCluster that adopted this resource; it never changes once set.") //
        @Nullable String clusterUid,
        @JsonPropertyDescription("Attempts begun.") //
        @Nullable Integer attempts,
        @JsonPropertyDescription("Names of the agents that do it, or did it last.") //
        List<String> assignedAgents,
        @JsonPropertyDescription("The model whose learned costs have chosen one of these agents.") //
        @Nullable String placedBy,
        @JsonPropertyDescription("Percent done, as the task itself reports.") //
        @Nullable Integer progress,
        @JsonPropertyDescription("Last message of the task, or why it waits or failed.") //
        @Nullable String message,
        @JsonPropertyDescription("Exit code of the script.") //
        @Nullable Integer exitCode,
        @JsonPropertyDescription("The result: a script's stdout, or what it set. A large one is stored in the"
                + " shared memory.") //
        @Nullable String result,
        @JsonPropertyDescription("Whether only head and tail of the result were kept.") //
        @Nullable Boolean resultTruncated,
        @JsonPropertyDescription("When the first attempt began (RFC 3339).") //
        @Nullable String startedAt,
        @JsonPropertyDescription("When it ended (RFC 3339).") //
        @Nullable String finishedAt,
        @JsonPropertyDescription("From start to end, for example 1m30s.") //
        @Nullable String duration,
        @JsonPropertyDescription("Attempts that started from a checkpoint.") //
        @Nullable Integer resumeCount,
        @JsonPropertyDescription("The last checkpoint.") //
        @Nullable CheckpointStatus checkpoint,
        @JsonPropertyDescription("Run time of attempts that ended without a result since their last checkpoint, for"
                + " example 12s.") //
        @Nullable String lostWork,
        @JsonPropertyDescription("The decision that was taken on it.") //
        @Nullable String decisionId,
        @JsonPropertyDescription("What the agents have decided that did it together.") //
        @Nullable DecisionStatus decision,
        @JsonPropertyDescription("With strategy adaptive: what was chosen for it.") //
        @Nullable StrategyStatus strategy,
        @JsonPropertyDescription("ID of the trace that covers the whole task.") //
        @Nullable String traceId,
        @JsonPropertyDescription("Name of the Job of the last attempt.") //
        @Nullable String jobName,
        @JsonPropertyDescription("Where each subtask stands, in the order of the spec.") //
        List<SubtaskStatus> subtasks,
        @JsonPropertyDescription("Current conditions, one for each type.") //
        List<Condition> conditions,
        @JsonPropertyDescription("Its usage of language models.") //
        @Nullable UsageStatus usage,
        @JsonPropertyDescription("The spec.rerun.number that this status describes.") //
        @Nullable Integer rerun,
        @JsonPropertyDescription("Of a template: its last and its next run.") //
        @Nullable ScheduleStatus schedule,
        @JsonPropertyDescription("Its UID in the swarm's APIs, if a restore has brought it back under another metadata.uid.") //
        @Nullable String ledgerUid,
        @JsonPropertyDescription("What was cut, dropped, masked or ignored.") //
        List<String> warnings,
        @JsonPropertyDescription("What a task that has ended has produced besides its result.") //
        List<DataStatus> data,
        @JsonPropertyDescription("The scripts and prompts that a retry has put in the place of those in the spec.") //
        Map<String, String> corrections,
        @JsonPropertyDescription("Of a task with spec.reuse that has ended: how many items were reused, and how many ran.") //
        @Nullable ReuseStatus reuse,
        @JsonPropertyDescription("Who has approved or rejected its calls of tools, oldest first.") //
        List<DecidedApprovalStatus> decidedApprovals,
        @JsonPropertyDescription("Of a task with spec.pullRequest: its delivery.") //
        @Nullable PullRequestStatus pullRequest,
        @JsonPropertyDescription("Of a template with spec.repositories: the numbers of its tasks.") //
        @Nullable RepositoriesStatus repositories,
        @JsonPropertyDescription("Of a vote on patches: whether the patch that has won is proven.") //
        @Nullable ProofStatus proof,
        @JsonPropertyDescription("Stable codes for what the message and the warnings say: AgentsBusy, WaitingForService,"
                + " KeyRefused, CheckLacksDependency, CheckLacksNetwork or PullRequestConflicts. A later release may add others.") //
        List<String> codes) {

    public SwarmTaskStatus {
        assignedAgents = Absent.list(assignedAgents);
        subtasks = Absent.list(subtasks);
        conditions = Absent.list(conditions);
        warnings = Absent.list(warnings);
        data = Absent.list(data);
        corrections = Absent.map(corrections);
        decidedApprovals = Absent.list(decidedApprovals);
        codes = Absent.list(codes);
    }

    /** @deprecated leaves {@code codes} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable String placedBy,
            @Nullable Integer progress, @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions, @Nullable UsageStatus usage,
            @Nullable Integer rerun, @Nullable ScheduleStatus schedule, @Nullable String ledgerUid,
            List<String> warnings, List<DataStatus> data, Map<String, String> corrections, @Nullable ReuseStatus reuse,
            List<DecidedApprovalStatus> decidedApprovals, @Nullable PullRequestStatus pullRequest,
            @Nullable RepositoriesStatus repositories, @Nullable ProofStatus proof) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy, progress, message, exitCode,
                result, resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, usage, rerun, schedule, ledgerUid, warnings,
                data, corrections, reuse, decidedApprovals, pullRequest, repositories, proof, List.of());
    }

    /** @deprecated leaves {@code proof} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable String placedBy,
            @Nullable Integer progress, @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions, @Nullable UsageStatus usage,
            @Nullable Integer rerun, @Nullable ScheduleStatus schedule, @Nullable String ledgerUid,
            List<String> warnings, List<DataStatus> data, Map<String, String> corrections, @Nullable ReuseStatus reuse,
            List<DecidedApprovalStatus> decidedApprovals, @Nullable PullRequestStatus pullRequest,
            @Nullable RepositoriesStatus repositories) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy, progress, message, exitCode,
                result, resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, usage, rerun, schedule, ledgerUid, warnings,
                data, corrections, reuse, decidedApprovals, pullRequest, repositories, null);
    }

    /** @deprecated leaves the fields after {@code decidedApprovals} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable String placedBy,
            @Nullable Integer progress, @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions, @Nullable UsageStatus usage,
            @Nullable Integer rerun, @Nullable ScheduleStatus schedule, @Nullable String ledgerUid,
            List<String> warnings, List<DataStatus> data, Map<String, String> corrections, @Nullable ReuseStatus reuse,
            List<DecidedApprovalStatus> decidedApprovals) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy, progress, message, exitCode,
                result, resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, usage, rerun, schedule, ledgerUid, warnings,
                data, corrections, reuse, decidedApprovals, null, null);
    }

    /** @deprecated leaves the fields after {@code data} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable String placedBy,
            @Nullable Integer progress, @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions, @Nullable UsageStatus usage,
            @Nullable Integer rerun, @Nullable ScheduleStatus schedule, @Nullable String ledgerUid,
            List<String> warnings, List<DataStatus> data) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy, progress, message, exitCode,
                result, resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, usage, rerun, schedule, ledgerUid, warnings,
                data, Map.of(), null, List.of());
    }

    /** @deprecated leaves the fields after {@code schedule} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable String placedBy,
            @Nullable Integer progress, @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions, @Nullable UsageStatus usage,
            @Nullable Integer rerun, @Nullable ScheduleStatus schedule) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy, progress, message, exitCode,
                result, resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, usage, rerun, schedule, null, List.of(),
                List.of());
    }

    /** @deprecated leaves {@code rerun} and {@code schedule} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable String placedBy,
            @Nullable Integer progress, @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions, @Nullable UsageStatus usage) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy, progress, message, exitCode,
                result, resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, usage, null, null);
    }

    /** @deprecated leaves {@code usage} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable String placedBy,
            @Nullable Integer progress, @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy, progress, message, exitCode,
                result, resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, null, null, null);
    }

    /** @deprecated leaves {@code placedBy} unset; use {@link #builder()} */
    @Deprecated
    public SwarmTaskStatus(@Nullable Phase phase, @Nullable Long observedGeneration, @Nullable String clusterUid,
            @Nullable Integer attempts, List<String> assignedAgents, @Nullable Integer progress,
            @Nullable String message, @Nullable Integer exitCode, @Nullable String result,
            @Nullable Boolean resultTruncated, @Nullable String startedAt, @Nullable String finishedAt,
            @Nullable String duration, @Nullable Integer resumeCount, @Nullable CheckpointStatus checkpoint,
            @Nullable String lostWork, @Nullable String decisionId, @Nullable DecisionStatus decision,
            @Nullable StrategyStatus strategy, @Nullable String traceId, @Nullable String jobName,
            List<SubtaskStatus> subtasks, List<Condition> conditions) {
        this(phase, observedGeneration, clusterUid, attempts, assignedAgents, null, progress, message, exitCode, result,
                resultTruncated, startedAt, finishedAt, duration, resumeCount, checkpoint, lostWork, decisionId,
                decision, strategy, traceId, jobName, subtasks, conditions, null, null, null);
    }

    public static Builder builder() {
        return new Builder();
    }

    public Builder toBuilder() {
        return new Builder(this);
    }

    public enum Phase {
        PENDING,
        RUNNING,
        SUSPENDED,
        COMPLETED,
        FAILED,
        CANCELLED;

        @JsonValue
        public String word() {
            return EnumWords.pascal(this);
        }

        /** Whether this phase is final. */
        public boolean terminal() {
            return this == COMPLETED || this == FAILED || this == CANCELLED;
        }
    }

    /** The last checkpoint. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record CheckpointStatus(
            @JsonPropertyDescription("Number of the checkpoint, counted over all attempts.") //
            @Nullable Integer number,
            @JsonPropertyDescription("When it was taken (RFC 3339).") //
            @Nullable String takenAt,
            @JsonPropertyDescription("Where it is kept when it is too large for the ledger.") //
            @Nullable String reference) {}

    /** The agents' decision about their answers. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record DecisionStatus(
            @JsonPropertyDescription("Selected, NoMajority, Tied, NoQuorum, Vetoed or Cancelled.") //
            @Nullable String outcome,
            @JsonPropertyDescription("By how much of the votes the first answer leads, 0 to 1.") //
            @Nullable String margin,
            @JsonPropertyDescription("The candidate whose patch was chosen, such as candidate/0.") //
            @Nullable String winner) {
        /** @deprecated leaves {@code winner} unset; use the constructor with all components */
        @Deprecated
        public DecisionStatus(@Nullable String outcome, @Nullable String margin) {
            this(outcome, margin, null);
        }
    }

    /** The strategy that {@code adaptive} has chosen. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record StrategyStatus(
            @JsonPropertyDescription("parallel, sequential or consensus.") //
            @Nullable String chosen,
            @JsonPropertyDescription("Why, by what earlier runs have shown.") //
            @Nullable String reason) {}

    /** The status of a subtask. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record SubtaskStatus(
            @JsonPropertyDescription("Its name.") //
            @Nullable String name,
            @JsonPropertyDescription("Blocked, Pending, Running, Completed, Skipped, Failed or Cancelled.") //
            @Nullable String phase,
            @JsonPropertyDescription("Steps that have ended, for example 3/10.") //
            @Nullable String done,
            @JsonPropertyDescription("Names of the agents that do it, or did it last.") //
            List<String> agents,
            @JsonPropertyDescription("Why it did not end well.") //
            @Nullable String message) {
        public SubtaskStatus {
            agents = Absent.list(agents);
        }
    }

    /** Sets fields by name. Not thread-safe. */
    public static final class Builder {
        private @Nullable Phase phase;
        private @Nullable Long observedGeneration;
        private @Nullable String clusterUid;
        private @Nullable Integer attempts;
        private List<String> assignedAgents = List.of();
        private @Nullable String placedBy;
        private @Nullable Integer progress;
        private @Nullable String message;
        private @Nullable Integer exitCode;
        private @Nullable String result;
        private @Nullable Boolean resultTruncated;
        private @Nullable String startedAt;
        private @Nullable String finishedAt;
        private @Nullable String duration;
        private @Nullable Integer resumeCount;
        private @Nullable CheckpointStatus checkpoint;
        private @Nullable String lostWork;
        private @Nullable String decisionId;
        private @Nullable DecisionStatus decision;
        private @Nullable StrategyStatus strategy;
        private @Nullable String traceId;
        private @Nullable String jobName;
        private List<SubtaskStatus> subtasks = List.of();
        private List<Condition> conditions = List.of();
        private @Nullable UsageStatus usage;
        private @Nullable Integer rerun;
        private @Nullable ScheduleStatus schedule;
        private @Nullable String ledgerUid;
        private List<String> warnings = List.of();
        private List<DataStatus> data = List.of();
        private Map<String, String> corrections = Map.of();
        private @Nullable ReuseStatus reuse;
        private @Nullable ProofStatus proof;
        private List<String> codes = List.of();
        private @Nullable PullRequestStatus pullRequest;
        private @Nullable RepositoriesStatus repositories;
        private List<DecidedApprovalStatus> decidedApprovals = List.of();

        private Builder() {}

        private Builder(SwarmTaskStatus from) {
            phase = from.phase;
            observedGeneration = from.observedGeneration;
            clusterUid = from.clusterUid;
            attempts = from.attempts;
            assignedAgents = from.assignedAgents;
            placedBy = from.placedBy;
            progress = from.progress;
            message = from.message;
            exitCode = from.exitCode;
            result = from.result;
            resultTruncated = from.resultTruncated;
            startedAt = from.startedAt;
            finishedAt = from.finishedAt;
            duration = from.duration;
            resumeCount = from.resumeCount;
            checkpoint = from.checkpoint;
            lostWork = from.lostWork;
            decisionId = from.decisionId;
            decision = from.decision;
            strategy = from.strategy;
            traceId = from.traceId;
            jobName = from.jobName;
            subtasks = from.subtasks;
            conditions = from.conditions;
            usage = from.usage;
            rerun = from.rerun;
            schedule = from.schedule;
            ledgerUid = from.ledgerUid;
            warnings = from.warnings;
            data = from.data;
            corrections = from.corrections;
            reuse = from.reuse;
            proof = from.proof;
            codes = from.codes;
            pullRequest = from.pullRequest;
            repositories = from.repositories;
            decidedApprovals = from.decidedApprovals;
        }

        public Builder phase(@Nullable Phase value) {
            phase = value;
            return this;
        }

        public Builder observedGeneration(@Nullable Long value) {
            observedGeneration = value;
            return this;
        }

        public Builder clusterUid(@Nullable String value) {
            clusterUid = value;
            return this;
        }

        public Builder attempts(@Nullable Integer value) {
            attempts = value;
            return this;
        }

        public Builder assignedAgents(List<String> value) {
            assignedAgents = value;
            return this;
        }

        public Builder placedBy(@Nullable String value) {
            placedBy = value;
            return this;
        }

        public Builder progress(@Nullable Integer value) {
            progress = value;
            return this;
        }

        public Builder message(@Nullable String value) {
            message = value;
            return this;
        }

        public Builder exitCode(@Nullable Integer value) {
            exitCode = value;
            return this;
        }

        public Builder result(@Nullable String value) {
            result = value;
            return this;
        }

        public Builder resultTruncated(@Nullable Boolean value) {
            resultTruncated = value;
            return this;
        }

        public Builder startedAt(@Nullable String value) {
            startedAt = value;
            return this;
        }

        public Builder finishedAt(@Nullable String value) {
            finishedAt = value;
            return this;
        }

        public Builder duration(@Nullable String value) {
            duration = value;
            return this;
        }

        public Builder resumeCount(@Nullable Integer value) {
            resumeCount = value;
            return this;
        }

        public Builder checkpoint(@Nullable CheckpointStatus value) {
            checkpoint = value;
            return this;
        }

        public Builder lostWork(@Nullable String value) {
            lostWork = value;
            return this;
        }

        public Builder decisionId(@Nullable String value) {
            decisionId = value;
            return this;
        }

        public Builder decision(@Nullable DecisionStatus value) {
            decision = value;
            return this;
        }

        public Builder strategy(@Nullable StrategyStatus value) {
            strategy = value;
            return this;
        }

        public Builder traceId(@Nullable String value) {
            traceId = value;
            return this;
        }

        public Builder jobName(@Nullable String value) {
            jobName = value;
            return this;
        }

        public Builder subtasks(List<SubtaskStatus> value) {
            subtasks = value;
            return this;
        }

        public Builder conditions(List<Condition> value) {
            conditions = value;
            return this;
        }

        public Builder usage(@Nullable UsageStatus value) {
            usage = value;
            return this;
        }

        public Builder rerun(@Nullable Integer value) {
            rerun = value;
            return this;
        }

        public Builder schedule(@Nullable ScheduleStatus value) {
            schedule = value;
            return this;
        }

        public Builder ledgerUid(@Nullable String value) {
            ledgerUid = value;
            return this;
        }

        public Builder warnings(List<String> value) {
            warnings = value;
            return this;
        }

        public Builder data(List<DataStatus> value) {
            data = value;
            return this;
        }

        public Builder corrections(Map<String, String> value) {
            corrections = value;
            return this;
        }

        public Builder proof(@Nullable ProofStatus value) {
            proof = value;
            return this;
        }

        public Builder codes(List<String> value) {
            codes = value;
            return this;
        }

        public Builder reuse(@Nullable ReuseStatus value) {
            reuse = value;
            return this;
        }

        public Builder decidedApprovals(List<DecidedApprovalStatus> value) {
            decidedApprovals = value;
            return this;
        }

        public Builder pullRequest(@Nullable PullRequestStatus value) {
            pullRequest = value;
            return this;
        }

        public Builder repositories(@Nullable RepositoriesStatus value) {
            repositories = value;
            return this;
        }

        public SwarmTaskStatus build() {
            return new SwarmTaskStatus(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy,
                    progress,
                    message, exitCode, result, resultTruncated, startedAt, finishedAt, duration, resumeCount,
                    checkpoint, lostWork, decisionId, decision, strategy, traceId, jobName, subtasks, conditions,
                    usage, rerun, schedule, ledgerUid, warnings, data, corrections, reuse, decidedApprovals,
                    pullRequest, repositories, proof, codes);
        }
    }
}

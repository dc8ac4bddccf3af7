package io.claudeflow.swarm.api.v1alpha1.task;

import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.CheckpointStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.DecisionStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.StrategyStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.SubtaskStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets the fields of a {@link SwarmTaskStatus} by name. Not thread-safe. */
public final class TaskStatusBuilder {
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
    private @Nullable ItemsStatus items;
    private List<String> codes = List.of();
    private @Nullable PullRequestStatus pullRequest;
    private @Nullable RepositoriesStatus repositories;
    private List<DecidedApprovalStatus> decidedApprovals = List.of();

    TaskStatusBuilder() {}

    TaskStatusBuilder(SwarmTaskStatus from) {
        phase = from.phase();
        observedGeneration = from.observedGeneration();
        clusterUid = from.clusterUid();
        attempts = from.attempts();
        assignedAgents = from.assignedAgents();
        placedBy = from.placedBy();
        progress = from.progress();
        message = from.message();
        exitCode = from.exitCode();
        result = from.result();
        resultTruncated = from.resultTruncated();
        startedAt = from.startedAt();
        finishedAt = from.finishedAt();
        duration = from.duration();
        resumeCount = from.resumeCount();
        checkpoint = from.checkpoint();
        lostWork = from.lostWork();
        decisionId = from.decisionId();
        decision = from.decision();
        strategy = from.strategy();
        traceId = from.traceId();
        jobName = from.jobName();
        subtasks = from.subtasks();
        conditions = from.conditions();
        usage = from.usage();
        rerun = from.rerun();
        schedule = from.schedule();
        ledgerUid = from.ledgerUid();
        warnings = from.warnings();
        data = from.data();
        corrections = from.corrections();
        reuse = from.reuse();
        proof = from.proof();
        items = from.items();
        codes = from.codes();
        pullRequest = from.pullRequest();
        repositories = from.repositories();
        decidedApprovals = from.decidedApprovals();
    }

    public TaskStatusBuilder phase(@Nullable Phase value) {
        phase = value;
        return this;
    }

    public TaskStatusBuilder observedGeneration(@Nullable Long value) {
        observedGeneration = value;
        return this;
    }

    public TaskStatusBuilder clusterUid(@Nullable String value) {
        clusterUid = value;
        return this;
    }

    public TaskStatusBuilder attempts(@Nullable Integer value) {
        attempts = value;
        return this;
    }

    public TaskStatusBuilder assignedAgents(List<String> value) {
        assignedAgents = value;
        return this;
    }

    public TaskStatusBuilder placedBy(@Nullable String value) {
        placedBy = value;
        return this;
    }

    public TaskStatusBuilder progress(@Nullable Integer value) {
        progress = value;
        return this;
    }

    public TaskStatusBuilder message(@Nullable String value) {
        message = value;
        return this;
    }

    public TaskStatusBuilder exitCode(@Nullable Integer value) {
        exitCode = value;
        return this;
    }

    public TaskStatusBuilder result(@Nullable String value) {
        result = value;
        return this;
    }

    public TaskStatusBuilder resultTruncated(@Nullable Boolean value) {
        resultTruncated = value;
        return this;
    }

    public TaskStatusBuilder startedAt(@Nullable String value) {
        startedAt = value;
        return this;
    }

    public TaskStatusBuilder finishedAt(@Nullable String value) {
        finishedAt = value;
        return this;
    }

    public TaskStatusBuilder duration(@Nullable String value) {
        duration = value;
        return this;
    }

    public TaskStatusBuilder resumeCount(@Nullable Integer value) {
        resumeCount = value;
        return this;
    }

    public TaskStatusBuilder checkpoint(@Nullable CheckpointStatus value) {
        checkpoint = value;
        return this;
    }

    public TaskStatusBuilder lostWork(@Nullable String value) {
        lostWork = value;
        return this;
    }

    public TaskStatusBuilder decisionId(@Nullable String value) {
        decisionId = value;
        return this;
    }

    public TaskStatusBuilder decision(@Nullable DecisionStatus value) {
        decision = value;
        return this;
    }

    public TaskStatusBuilder strategy(@Nullable StrategyStatus value) {
        strategy = value;
        return this;
    }

    public TaskStatusBuilder traceId(@Nullable String value) {
        traceId = value;
        return this;
    }

    public TaskStatusBuilder jobName(@Nullable String value) {
        jobName = value;
        return this;
    }

    public TaskStatusBuilder subtasks(List<SubtaskStatus> value) {
        subtasks = value;
        return this;
    }

    public TaskStatusBuilder conditions(List<Condition> value) {
        conditions = value;
        return this;
    }

    public TaskStatusBuilder usage(@Nullable UsageStatus value) {
        usage = value;
        return this;
    }

    public TaskStatusBuilder rerun(@Nullable Integer value) {
        rerun = value;
        return this;
    }

    public TaskStatusBuilder schedule(@Nullable ScheduleStatus value) {
        schedule = value;
        return this;
    }

    public TaskStatusBuilder ledgerUid(@Nullable String value) {
        ledgerUid = value;
        return this;
    }

    public TaskStatusBuilder warnings(List<String> value) {
        warnings = value;
        return this;
    }

    public TaskStatusBuilder data(List<DataStatus> value) {
        data = value;
        return this;
    }

    public TaskStatusBuilder corrections(Map<String, String> value) {
        corrections = value;
        return this;
    }

    public TaskStatusBuilder proof(@Nullable ProofStatus value) {
        proof = value;
        return this;
    }

    public TaskStatusBuilder items(@Nullable ItemsStatus value) {
        items = value;
        return this;
    }

    public TaskStatusBuilder codes(List<String> value) {
        codes = value;
        return this;
    }

    public TaskStatusBuilder reuse(@Nullable ReuseStatus value) {
        reuse = value;
        return this;
    }

    public TaskStatusBuilder decidedApprovals(List<DecidedApprovalStatus> value) {
        decidedApprovals = value;
        return this;
    }

    public TaskStatusBuilder pullRequest(@Nullable PullRequestStatus value) {
        pullRequest = value;
        return this;
    }

    public TaskStatusBuilder repositories(@Nullable RepositoriesStatus value) {
        repositories = value;
        return this;
    }

    public SwarmTaskStatus build() {
        return new SwarmTaskStatus(phase, observedGeneration, clusterUid, attempts, assignedAgents, placedBy,
                progress,
                message, exitCode, result, resultTruncated, startedAt, finishedAt, duration, resumeCount,
                checkpoint, lostWork, decisionId, decision, strategy, traceId, jobName, subtasks, conditions,
                usage, rerun, schedule, ledgerUid, warnings, data, corrections, reuse, decidedApprovals,
                pullRequest, repositories, proof, codes, items);
    }
}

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
                + " KeyRefused, CheckLacksDependency, CheckLacksNetwork, BudgetSpent or PullRequestConflicts. A later release may add others.") //
        List<String> codes,
        @JsonPropertyDescription("Of a task with items that has ended: how many items it has, how many have failed, and how many are to check.") //
        @Nullable ItemsStatus items) {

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

    public static TaskStatusBuilder builder() {
        return new TaskStatusBuilder();
    }

    public TaskStatusBuilder toBuilder() {
        return new TaskStatusBuilder(this);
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
            @Nullable String winner) {}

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
}

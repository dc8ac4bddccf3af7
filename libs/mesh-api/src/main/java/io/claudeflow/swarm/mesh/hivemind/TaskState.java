package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.mesh.llm.LlmState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest state of a task in the ledger.
 *
 * @param seq             of its last change; acknowledged by {@link HivemindCommand.AckTasks}
 * @param attempts        the number of attempts so far
 * @param agents          names of the agents that run it or ran it last
 * @param progressPercent 0 to 100, null: never reported
 * @param exitCode        of the last attempt, null before its end
 * @param reason          a fixed word for a final phase other than COMPLETED, for example TimedOut, ExitCode, AgentLost
 * @param saved           checkpoint statistics
 * @param jobs            attempts that need a Job; Jobs of other attempts have to be deleted
 * @param subtasks        the state of each subtask, in the spec's order
 * @param transitions     the last 16, oldest first
 * @param decision        of a task that several agents run; null: one agent runs it
 * @param chosen          with strategy adaptive; null: the submitter has chosen the strategy
 * @param placedBy        the model whose costs have chosen one of its agents; null: none
 * @param size about how many bytes a SwarmTask that has ended takes in the ledger; 0 for all other tasks
 */
public record TaskState(String taskUid, TaskOrigin origin, String namespace, String name, long generation, long seq,
        TaskPhase phase, int attempts, List<String> agents, @Nullable Integer progressPercent,
        @Nullable String progressMessage, Instant submittedAt, @Nullable Instant startedAt,
        @Nullable Instant finishedAt, @Nullable Integer exitCode, @Nullable String result, boolean resultTruncated,
        @Nullable String reason, @Nullable String message, CheckpointInfo saved, List<JobAttempt> jobs,
        List<SubtaskState> subtasks, List<TaskTransition> transitions,
        @Nullable DecisionState decision, @Nullable ChosenStrategy chosen, @Nullable String placedBy,
        @Nullable LlmState llm,
        long size, TaskOutput output) {
    public TaskState {
        agents = List.copyOf(agents);
        jobs = List.copyOf(jobs);
        subtasks = List.copyOf(subtasks);
        transitions = List.copyOf(transitions);
    }

    /** A copy with a decision. */
    public TaskState with(DecisionState other) {
        return new TaskState(taskUid, origin, namespace, name, generation, seq, phase, attempts, agents,
                progressPercent,
                progressMessage, submittedAt, startedAt, finishedAt, exitCode, result, resultTruncated, reason, message,
                saved, jobs, subtasks, transitions, other, chosen, placedBy, llm, size, output);
    }

    /** A copy with its use of language models. */
    public TaskState with(LlmState other) {
        return new TaskState(taskUid, origin, namespace, name, generation, seq, phase, attempts, agents,
                progressPercent, progressMessage, submittedAt, startedAt, finishedAt, exitCode, result, resultTruncated,
                reason, message, saved, jobs, subtasks, transitions, decision, chosen, placedBy, other, size, output);
    }
}

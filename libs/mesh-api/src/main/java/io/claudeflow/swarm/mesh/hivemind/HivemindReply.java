package io.claudeflow.swarm.mesh.hivemind;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Answers of a hive-mind replica. Errors for which a retry does not help are reported as SwarmException instead. */
public sealed interface HivemindReply {
    /** This replica is not the leader. Contains the leader's ordinal, or -1 when no leader is known. */
    record NotLeader(int leader) implements HivemindReply {}

    /** The request was meant for another epoch. Contains the current one. */
    record StaleEpoch(long epoch) implements HivemindReply {}

    /** The command was executed and is durable on a quorum. */
    record Committed(long seq) implements HivemindReply {}

    /** The task is in the ledger. */
    record Submitted(Outcome outcome, long seq) implements HivemindReply {
        /** Whether this request has added the task, an earlier one has, or the task is final already. */
        public enum Outcome {
            ACCEPTED,
            DUPLICATE,
            FINISHED
        }
    }

    /**
     * Changed tasks, ordered by seq.
     *
     * @param gone    UIDs of tasks that were removed from the ledger
     * @param nextSeq the {@code fromSeq} of the next request
     */
    record TaskPage(List<TaskState> tasks, List<String> gone, long nextSeq) implements HivemindReply {
        public TaskPage {
            tasks = List.copyOf(tasks);
            gone = List.copyOf(gone);
        }
    }

    /** Which agents run a task, and why the rest of it waits. */
    record Placement(TaskPlacement placement) implements HivemindReply {}

    /**
     * What the vote on a task's patches has shown. A text is empty if the task has nothing of that kind.
     *
     * @param baseline how the check has ended on the unchanged inputs
     * @param checkOutput the standard output of the winner's check
     * @param reason continues the words "it has won, because"
     * @param proofOutput how the check has ended with only the winner's tests; empty: it has not run so
     * @param model the winner's model; empty: the task names none
     * @param merged whether the winner is the merged parts of a divided fix
     */
    record Evidence(String baseline, String checkOutput, String reason, String proofOutput,
            String model, boolean merged) implements HivemindReply {}

    /** Those of the requested tasks that the ledger has. */
    record FoundTasks(Set<String> taskUids) implements HivemindReply {
        public FoundTasks {
            taskUids = Set.copyOf(taskUids);
        }
    }

    /**
     * Credentials of agents and users.
     *
     * @param trust the trusted token issuer; null: none is set yet
     * @param pods  the agents' names by the UIDs of their live pods; tokens of other pods are rejected
     */
    record Credentials(@Nullable Trust trust, Map<String, String> pods) implements HivemindReply {
        public Credentials {
            pods = Map.copyOf(pods);
        }
    }

    /**
     * The artifacts of a task. Whatever else the memory has of that task was left by earlier attempts.
     *
     * @param recorded in the order in which their steps have completed
     * @param unrecorded attempts that have completed under a release that recorded nothing; they may have an archive
     * @param underWay attempts that may be storing an archive now
     */
    record Artifacts(List<Archive> recorded, List<StepKey> unrecorded,
            List<StepKey> underWay, List<Archive> outvoted) implements HivemindReply {
        /** @param label names the step for people */
        public record Archive(String label, DataPiece piece) {}
    }

    /** The requested seq is too old: tail again from 0, and treat the answer as the complete list. */
    record Resync(long seq) implements HivemindReply {}

    /** @param steps the oldest first */
    record StepDurations(List<StepDuration> steps) implements HivemindReply {}

    /** The agents that hold a step, or are about to. */
    record BusyAgents(Set<String> agentUids) implements HivemindReply {}

    record Decision(DecisionState state) implements HivemindReply {}

    /** The content of a register; version 0 and an empty value when it was never written. */
    record Register(String value, long version) implements HivemindReply {}

    /**
     * The swarm's state with the UIDs of the agents that have an open stream.
     *
     * @param connectedAgentUids the agents of the leader's release
     * @param otherReleaseAgentUids the other agents, which get no new step
     */
    record Presence(SwarmState state, Set<String> connectedAgentUids,
            Set<String> otherReleaseAgentUids) implements HivemindReply {
        public Presence {
            connectedAgentUids = Set.copyOf(connectedAgentUids);
            otherReleaseAgentUids = Set.copyOf(otherReleaseAgentUids);
        }
    }

    /**
     * The call may go ahead.
     *
     * @param task the name of the task
     * @param spent the tokens that were used of the tightest budget of tokens
     * @param limit that budget; 0: there is none
     * @param cost null: the task does not limit its cost
     */
    record CallAdmitted(String task, long spent, long limit, @Nullable Cost cost) implements HivemindReply {
        /** What the task's calls have cost, and the positive limit for the calling step. */
        public record Cost(BigDecimal spent, BigDecimal limit) {}
    }

    /**
     * What the leader has decided about a gateway's calls since its last answer.
     *
     * @param wantsSummary whether the leader has missed an exchange, or has forgotten the gateway's calls
     * @param budgetSpent why the swarm's budget allows no more calls; empty: it does
     */
    record CallVerdicts(List<ModelCalls.Grant> grants, List<ModelCalls.Refusal> refusals, boolean wantsSummary,
            String budgetSpent) implements HivemindReply {
        public CallVerdicts {
            grants = List.copyOf(grants);
            refusals = List.copyOf(refusals);
        }
    }

    /**
     * A page of a task's runs.
     *
     * @param json as a page of {@code ArchivedRuns}
     * @param resultKeys the keys of their long results and sources in the memory
     * @param last the position of the last step that the page covers
     */
    record Runs(List<String> subtasks, String json, List<String> resultKeys, int last,
            boolean more) implements HivemindReply {}
}

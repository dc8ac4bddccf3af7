package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.AckTasks;
import io.claudeflow.swarm.mesh.hivemind.JobPhase;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A command that the leader writes into the log. Applying it twice changes nothing the second time, unless its comment says otherwise. */
public sealed interface LedgerCommand {
    /**
     * Opens a decision, unless it exists. Result: Done, or Refused.
     *
     * @param electorate with the weights that the leader has worked out
     */
    record OpenDecision(String id, String creator, Question question, VotingRules rules,
            List<Voter> electorate) implements LedgerCommand {
        public OpenDecision {
            electorate = List.copyOf(electorate);
        }
    }

    /**
     * Names the agents that each do a task and then vote on their answers; the decision's id is the task's UID. Result: Done, or Refused.
     */
    record Elect(String taskUid, VotingRules rules, List<Voter> electorate) implements LedgerCommand {
        public Elect {
            electorate = List.copyOf(electorate);
        }
    }

    /**
     * A voter's ballot. Result: Receipt, or Refused.
     *
     * @param ranking   indexes of options; empty: abstains
     * @param ballotId  the same id again is the same ballot
     * @param queenTerm the term in which the queen votes; 0: not given
     */
    record CastBallot(String decision, String agentUid, List<Integer> ranking, String ballotId, String reason,
            long queenTerm) implements LedgerCommand {
        public CastBallot {
            ranking = List.copyOf(ranking);
        }
    }

    /** Cancels, vetoes or extends a decision; the leader has checked that the caller may do so. Result: Done, or Refused. */
    record ActOnDecision(String decision, Act act, String reason, long millis) implements LedgerCommand {
        /** Cancel it, revoke what was decided, or give its voters more time. */
        public enum Act {
            CANCEL,
            VETO,
            EXTEND
        }
    }

    /**
     * The first command of a new leader.
     *
     * @param leaseMillis from then on part of every guard deadline
     */
    record Lead(long term, int replica, long leaseMillis) implements LedgerCommand {}

    /** Sets whose tokens are accepted. */
    record UpdateTrust(Trust trust) implements LedgerCommand {}

    /**
     * Declares agents. If an agent has a new pod, the steps that the old pod held are lost.
     *
     * @param asOf null: other agents stay. Else the list is complete as of that sequence number: others are removed, and agents declared
     *             after it stay as they are
     */
    record DeclareAgents(List<AgentDeclaration> agents, @Nullable Long asOf) implements LedgerCommand {
        public DeclareAgents {
            agents = List.copyOf(agents);
        }
    }

    /** Removes the agents of pods that are gone; the steps that they held are lost. */
    record RemoveAgents(List<String> podUids, String reason) implements LedgerCommand {
        public RemoveAgents {
            podUids = List.copyOf(podUids);
        }
    }

    /**
     * Submits a task. Result: Submitted, or Refused.
     *
     * @param proposed the agent that gets it at once if it has room; null: the task waits in the queue
     */
    record Submit(Task.About task, @Nullable Assignment proposed) implements LedgerCommand {}

    /** Assigns a step, as a compare-and-set: the step must wait for that attempt, and the agent must have room. Result: Done or Refused. */
    record Assign(StepKey step, Assignment to) implements LedgerCommand {}

    /** The agent began the attempt. */
    record StepStarted(StepKey step, String agentUid) implements LedgerCommand {}

    /** The progress of an attempt, which has the meaning of a {@code Step.Progress}. */
    record StepProgress(StepKey step, String agentUid, @Nullable Integer percent, String message,
            boolean waiting) implements LedgerCommand {}

    /** The data from which a later attempt resumes; a number that is not higher than the last one changes nothing. */
    record StepCheckpoint(StepKey step, String agentUid, long number, Blob data) implements LedgerCommand {}

    /**
     * The end of an attempt. Result: Verdict.
     *
     * @param digest of an answer that is voted on: equal for equal answers; empty: there is no vote
    * @param output null: the agent has reported none
     */
    record StepFinished(StepKey step, String agentUid, Ending ending, int exitCode, String value, boolean truncated,
            long durationMillis, String message, String digest, @Nullable StepOutput output) implements LedgerCommand {}

    /** The agent does not take the step now. Costs no retry. */
    record RejectStep(StepKey step, String agentUid, String reason) implements LedgerCommand {}

    /** The agent has not begun an item that it got ahead with this ticket, and never will. The item keeps the number of its attempt. */
    record ReturnItem(StepKey step, String agentUid, long ticket) implements LedgerCommand {}

    /** The agent has stopped the step and returns it. Costs no retry. Result: Verdict. */
    record HandBackStep(StepKey step, String agentUid, @Nullable Blob checkpoint) implements LedgerCommand {}

    /** An agent's lease expired: the steps that it holds are lost, and the topology leaves it out. */
    record LoseAgent(String agentUid, String reason) implements LedgerCommand {}

    /** A lost agent has registered again. */
    record RegainAgent(String agentUid) implements LedgerCommand {}

    /** A new process runs in an agent's pod: steps that older processes held and this one does not run are lost. Costs no retry. */
    record RestartAgent(String agentUid, String session, List<StepKey> running) implements LedgerCommand {
        public RestartAgent {
            running = List.copyOf(running);
        }
    }

    /**
     * Cancels a task that has not ended.
     *
     * @param kind CANCEL; SUBTASK_FAILED, if all further items would fail as one has, which ends only a task that cannot do without them; or RESTORED,
     *        which is never logged, because a restore applies its commands before there is a log
     */
    record Cancel(String taskUid, String reason, Task.TerminationRequest.Kind kind) implements LedgerCommand {
        public Cancel(String taskUid, String reason) {
            this(taskUid, reason, Task.TerminationRequest.Kind.CANCEL);
        }
    }

    /**
     * A submitter's change of a task that has not ended; an older generation changes nothing. Result: Done, or Submitted when the task
     * begins anew.
     *
     * @param spec the new spec, which is used only if nothing of the task has run; null: it stays the same
     */
    record Update(String taskUid, long generation, boolean suspend, int priority, @Nullable TaskSpec spec,
            @Nullable TaskBudget budget)
            implements
                LedgerCommand {
        public Update(String taskUid, long generation, boolean suspend, int priority) {
            this(taskUid, generation, suspend, priority, null, null);
        }
    }

    /**
     * A client no longer needs its session's requests up to that number: finished tasks among them are removed at once, others when they
     * end. With 0 it opens the session. Result: Done, or Refused when the session is another submitter's.
     */
    record Settle(String session, String submitter, long upTo) implements LedgerCommand {}

    /** What the operator observed of an attempt's Job. */
    record JobReport(StepKey step, JobPhase phase, @Nullable Integer exitCode, @Nullable String reason,
            String message) implements LedgerCommand {}

    /**
     * Runs a task that has ended again; an older generation changes nothing. Result: Done, or Refused.
     *
     * @param all false: steps that have completed keep their results
     * @param parameters added to the task's, or in their place
     * @param again the paths of steps that start over even if they have completed, because they were named or their data cannot be used
     * @param corrections see {@link TaskScripts}
     * @param reopensVote false in the entries of earlier releases, which refuse to run a vote again
     * @param fresh the paths of the steps that ignore a result that is kept for reuse
     */
    record Rerun(String taskUid, long generation, boolean all, Map<String, String> parameters, List<String> again,
            @Nullable TaskBudget budget, Map<String, String> corrections,
            boolean reopensVote, List<String> fresh) implements LedgerCommand {
        public Rerun {
            parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
            again = List.copyOf(again);
            fresh = List.copyOf(fresh);
            corrections = Collections.unmodifiableMap(new TreeMap<>(corrections));
        }

        public TaskSpec applyTo(TaskSpec spec) {
            return TaskScripts.corrected(spec, corrections).withParameters(parameters);
        }
    }

    /** The items that the leader has read from a result, for a subtask whose condition holds. There is at least one. */
    record ListItems(String taskUid, String subtask, List<String> items) implements LedgerCommand {
        public ListItems {
            items = List.copyOf(items);
        }
    }

    /** The result of a subtask's condition. */
    record DecideSubtask(String taskUid, String subtask, Decision decision, String message) implements LedgerCommand {
        /** The condition is true, is false, or cannot be evaluated. */
        public enum Decision {
            RUN,
            SKIP,
            FAIL
        }
    }

    /**
     * All tasks of origin KUBERNETES that still exist, of those submitted up to the sequence number {@code asOf}; the others are removed.
     */
    record Sweep(Set<String> taskUids, long asOf) implements LedgerCommand {
        public Sweep {
            taskUids = Set.copyOf(taskUids);
        }
    }

    /** States of tasks that are stored elsewhere, so that finished tasks among them can be removed. */
    record Ack(List<AckTasks.Ack> acks) implements LedgerCommand {
        public Ack {
            acks = List.copyOf(acks);
        }
    }

    /** Removes those of these tasks that are ended tasks of clients, before their time, because the ledger needs the room. */
    record Evict(List<String> taskUids) implements LedgerCommand {
        public Evict {
            taskUids = List.copyOf(taskUids);
        }
    }

    /** Starts the drain: no new assignments. Only the first such command counts. */
    record BeginDrain(long millis, String reason) implements LedgerCommand {}

    /** How many replicas the Raft group should have; an older generation changes nothing. */
    record SetMembership(Membership membership) implements LedgerCommand {}

    /** The topology of the agents; an older generation changes nothing. */
    record SetTopology(SwarmSettings settings) implements LedgerCommand {}

    /** Writes a register if its version is the expected one. Result: Registered, or Refused. */
    record WriteRegister(String name, long expected, String value) implements LedgerCommand {}

    /**
     * Adds a call of a language model to the accounts of its task and of the swarm, whose count begins again in a later period.
     *
     * @param part the path of the part of a divided fix that has made the call; empty: another step has made it
     */
    record CountUsage(long id, String taskUid, TokenUsage usage, long period, List<ModelUsage> models,
            String part) implements LedgerCommand {
        public CountUsage(long id, String taskUid, TokenUsage usage, long period, List<ModelUsage> models) {
            this(id, taskUid, usage, period, models, "");
        }
    }

    /** The step waits for a person's approval of a call or, if there are any, for the awaited tasks. Result: Verdict. */
    record PauseStep(StepKey step, String agentUid, LlmState.Approval call,
            List<String> awaited) implements LedgerCommand {
        public PauseStep {
            awaited = List.copyOf(awaited);
        }
    }

    /**
    * A person decides about a call of that task, or of a task that it has submitted. Result: Done, or Refused.
    *
    * @param recorded whether the task's account keeps the decision; false in the logs of releases before 0.3.0
    */
    record DecideApproval(String taskUid, String id, boolean approved, String by, String reason,
            boolean recorded) implements LedgerCommand {}

    /** The gateway is about to make an approved call. Result: Done, or Refused. */
    record UseApproval(long id, StepKey step, String tool, String arguments) implements LedgerCommand {}

    /** Advances the logged time. */
    record Tick() implements LedgerCommand {}

    /** How an attempt ended, as reported by its agent. */
    enum Ending {
        SUCCEEDED,
        FAILED,
        TIMED_OUT,
        CANCELLED,
        NOT_STARTED,
        BUDGET_SPENT,
        NO_ANSWER
    }
}

package io.claudeflow.swarm.mesh.hivemind;

import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls.Summary;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Commands from members of the event bus to the hive-mind's leader. Each is idempotent by the key named. */
public sealed interface HivemindCommand {
    /**
     * Sets the trusted token issuer. Key: the content. Answer: Committed.
     *
     * @param serviceAccount the agents' ServiceAccount
     * @param userAccount    the ServiceAccount for users; empty: none
     * @param jobAccount     the ServiceAccount of the pods of Jobs; empty: none
     */
    record TrustUpdate(String issuer, String audience, String namespace, String serviceAccount, String userAccount,
            String jobAccount, String jwks) implements HivemindCommand {}

    /**
     * Declares agents. Key: agentUid, podUid, generation. Answer: Committed.
     *
     * @param asOf null: other agents stay. Otherwise agents that are not in the list are removed, unless they were declared after this
     * sequence number of the ledger, which was read before the list was made; so a delayed command removes no newer agents
     */
    record DeclareAgents(List<AgentDeclaration> agents, @Nullable Long asOf) implements HivemindCommand {
        private static final int PART = 500;

        public DeclareAgents {
            agents = List.copyOf(agents);
        }

        /**
         * Splits this into several commands, in any order, none of which is too large for the ledger: some with the full declarations of
         * some agents each, and one that only identifies all agents.
         */
        public List<DeclareAgents> parts() {
            if (agents.size() <= PART) {
                return List.of(this);
            }
            var parts = new ArrayList<DeclareAgents>();
            for (int i = 0; i < agents.size(); i += PART) {
                parts.add(new DeclareAgents(agents.subList(i, Math.min(i + PART, agents.size())), null));
            }
            if (asOf != null) {
                parts.add(new DeclareAgents(agents.stream().map(AgentDeclaration::named).toList(), asOf));
            }
            return parts;
        }
    }

    /** Removes agents whose pods were deleted; their tokens are rejected from then on. Key: podUid. Answer: Committed. */
    record RemoveAgents(List<String> podUids, String reason) implements HivemindCommand {
        public RemoveAgents {
            podUids = List.copyOf(podUids);
        }
    }

    /**
     * Submits a task. Key: taskUid. Answer: Submitted.
     *
     * @param submitter the account to which the task is charged; agents are shared fairly among submitters
     * @param submittedBy a {@link PersonName}; empty: unknown
     */
    record SubmitTask(String taskUid, TaskOrigin origin, String namespace, String name, String submitter,
            long generation, TaskSpec spec, String traceparent, String submittedBy) implements HivemindCommand {
        /** The prefix of a submitter that the label of a SwarmTask names. Nobody can sign in as such a submitter. */
        public static final String LABELLED = "swarmtasks/";
    }

    /**
     * Updates a task: whether it is suspended, its priority, and as long as nothing of it has run everything else. Key: taskUid and
     * generation; an older generation changes nothing. Answer: Committed, also when the task is final or unknown; Invalid, with the reason,
     * when the spec has changed too late or cannot be run, and then the task continues unchanged.
     *
     * @param suspend true: a running attempt is stopped without counting as a retry, and no other one starts
     * @param spec    null: unchanged
     */
    record UpdateTask(String taskUid, long generation, boolean suspend, int priority, @Nullable TaskSpec spec,
            @Nullable TaskBudget budget)
            implements
                HivemindCommand {}

    /**
     * Runs a task that has ended again. Key: taskUid and generation. Answer: Committed; NotFound if the ledger no longer has the task, and
     * Invalid if there is nothing to run.
     *
     * @param all false: only the steps that did not complete
     * @param parameters added to the task's, or in their place
     * @param corrections see {@link TaskScripts}
     * @param items the names of items or subtasks that run again even if they have completed; Invalid if a name matches none
     */
    record RerunTask(String taskUid, long generation, boolean all, Map<String, String> parameters,
            @Nullable TaskBudget budget, Map<String, String> corrections, List<String> items)
            implements
                HivemindCommand {
        public RerunTask {
            parameters = Map.copyOf(parameters);
            corrections = Map.copyOf(corrections);
            items = List.copyOf(items);
        }
    }

    /** Cancels a task that is not final. Key: taskUid. Answer: Committed, also when it is final or unknown. */
    record CancelTask(String taskUid, String reason) implements HivemindCommand {}

    /**
     * Reads the states of tasks of origin KUBERNETES that have changed since {@code fromSeq}, and waits up to {@code longest} for the first
     * one. Tasks of other origins are left out, because no status is kept for them. Answer: TaskPage or Resync.
     */
    record TailTasks(long fromSeq, int max, Duration longest) implements HivemindCommand {}

    /** Reads which agents run a task now, and why its other parts wait. Answer: Placement; fails as NotFound when the ledger has no such task. */
    record ReadPlacement(String taskUid) implements HivemindCommand {}

    /** Asks which of these tasks the ledger has. One counts also if only tasks that its scripts have submitted are left, and an upload if a task names it. Answer: FoundTasks. */
    record FindTasks(Set<String> taskUids) implements HivemindCommand {
        public FindTasks {
            taskUids = Set.copyOf(taskUids);
        }
    }

    /** Asks which of these uploads a task names that has not ended, or that is no SwarmTask. Answer: FoundTasks. */
    record FindUploadsInUse(Set<String> names) implements HivemindCommand {}

    /** Reads a page of a task's runs after that position, or only the keys of their long results. Answer: Runs; fails as NotFound. */
    record ReadRuns(String taskUid, int after, boolean whole) implements HivemindCommand {}

    /** Reads which artifacts belong to a task. Answer: Artifacts; fails as NotFound when the ledger has no such task. If {@code subtasks} is not empty, it reads only theirs. */
    record ReadArtifacts(String taskUid, Set<String> subtasks) implements HivemindCommand {}

    /** Reads what the vote on a task's patches has shown. Answer: Evidence. */
    record ReadEvidence(String taskUid) implements HivemindCommand {}

    /** Asks whether the agent with that name runs a step of a task, or of a task that it has submitted. Answer: Committed; else it fails as Forbidden. */
    record CheckHolder(String taskUid, String agent) implements HivemindCommand {}

    /** As {@link CheckHolder}, but an agent that has run such a step passes too, and so does any agent if the ledger no longer has the task. */
    record CheckLogWriter(String taskUid, String agent) implements HivemindCommand {}

    /** Acknowledges states that are stored elsewhere. A newer seq stays unacknowledged. Answer: Committed. */
    record AckTasks(List<Ack> acks) implements HivemindCommand {
        public AckTasks {
            acks = List.copyOf(acks);
        }

        /** Acknowledges one task up to one seq. */
        public record Ack(String taskUid, long seq) {}
    }

    /**
     * Reports the state of an attempt's Job, as the operator observes it. Key: step and phase. Answer: Committed, also when the attempt has
     * ended.
     *
     * @param podUid  its pod, empty when there was none
     * @param reason  a fixed word, for example OOMKilled, Evicted, ImagePullBackOff; for a successful foreign image, how the result differs from
     *                what the script has produced, in words that continue "the result"
     * @param message a sentence; for a successful foreign image, the result
     */
    record JobReport(StepKey step, String podUid, JobPhase phase, @Nullable Integer exitCode, @Nullable String reason,
            String message) implements HivemindCommand {}

    /** Drains the swarm: no new assignments; running steps have until the deadline to end, or are handed back. Key: the cluster. Answer: Committed. */
    record DrainSwarm(Duration deadline, String reason) implements HivemindCommand {}

    /**
     * Sets the number of Raft replicas; their ordinals are below it. The leader adds replicas that ask to join and removes surplus ones,
     * one at a time. Key: generation, of the SwarmCluster; an older one changes nothing. Answer: Committed, before any member has changed.
     */
    record SetMembership(int replicas, long generation) implements HivemindCommand {
        public SetMembership {
            if (replicas < 1) {
                throw new IllegalArgumentException("replicas: " + replicas + " is below 1");
            }
        }
    }

    /**
     * Sets the topology. The agents' places follow from their registration indexes and types. Key: generation, of the SwarmCluster; an
     * older one changes nothing. Existing tasks are not changed. Answer: Committed.
     *
     * @param ringOrder types of agents in the order of the ring; empty: the order of registration
     * @param consensus the default settings for decisions
     * @param models the language models that tasks may name
     */
    record SetTopology(Topology topology, List<String> ringOrder, DecisionSettings consensus,
            long generation, SwarmModels models) implements HivemindCommand {
        public SetTopology {
            ringOrder = List.copyOf(ringOrder);
        }
    }

    /**
     * Opens a decision in which the agents vote for or against. Key: the id. Answer: Decision.
     *
     * @param id        a UUID in lower case
     * @param creator   the account that creates the decision; only this account may stop it
     * @param consensus settings that differ from the cluster's
     */
    record ProposeDecision(String id, String creator, String question, DecisionSettings consensus)
            implements
                HivemindCommand {}

    /** Reads the state of a decision, or its outcome when that is known within {@code longest}. Answer: Decision. */
    record ReadDecision(String id, Duration longest) implements HivemindCommand {}

    /** Reads the current state of the swarm, with all connected agents. Answer: Presence. */
    record ReadPresence() implements HivemindCommand {}

    /** Reads the durations of the last 1,000 successful steps under this leader. Answer: StepDurations. */
    record ReadDurations() implements HivemindCommand {}

    /**
     * Tells the scheduler what steps cost at which agent. Only this leader keeps it. Key: the content. Answer: Committed.
     *
     * @param model names the source in the status of tasks
     * @param seconds by {@link StepDuration#kind} and the name of an idle agent
     * @param lifetime after which the scheduler does without them
     */
    record SetCosts(String model, Map<String, Map<String, Float>> seconds,
            Duration lifetime) implements HivemindCommand {}

    /** Gives these agents no new steps for a while, so that they can be deleted once they are idle. Only this leader keeps it. Key: the agents. Answer: BusyAgents. */
    record CordonAgents(Set<String> agentUids, Duration lifetime) implements HivemindCommand {}

    /** Reads the credentials of agents and users. Answer: Credentials. */
    record ReadCredentials() implements HivemindCommand {}

    /**
     * Reads a register: a small value that all members of the bus share. The read is linearizable. Answer: Register.
     *
     * @param name 1 to 63 characters
     */
    record ReadRegister(String name) implements HivemindCommand {}

    /**
     * Compare-and-set of a register. Key: the whole command. Answer: Register, with its state afterwards: this write was applied if the
     * version is {@code expected + 1} and the value is the one that was sent. Fails as Invalid or Exhausted beyond the limits.
     *
     * @param name     1 to 63 characters; there are at most 100 registers, and they are never deleted
     * @param expected the expected version; 0: never written
     * @param value    at most 4 KiB in UTF-8
     */
    record WriteRegister(String name, long expected, String value) implements HivemindCommand {}

    /**
     * Tells the leader what has happened to the calls of one model gateway since its last exchange. Answer: CallVerdicts, once the ledger has the usage.
     * A gateway has one exchange open at a time. After any failure it sends a summary, with all its waiting calls as {@code asked}.
     *
     * @param gateway tells one process from the others
     * @param number counts the exchanges of that process
     * @param summary null: the leader has answered all earlier requests
     * @param withdrawn the ids of calls that will not be made
     * @param ended is repeated unchanged until an exchange is answered, because the ledger recognises each sum of usage by its first call
     */
    record ExchangeCalls(long gateway, long number, SwarmBudget budget, @Nullable Summary summary,
            List<ModelCalls.Request> asked, List<Long> withdrawn,
            List<ModelCalls.End> ended) implements HivemindCommand {
        public ExchangeCalls {
            asked = List.copyOf(asked);
            withdrawn = List.copyOf(withdrawn);
            ended = List.copyOf(ended);
        }
    }

    /**
     * Waits at most half a second for verdicts on a gateway's calls. A gateway repeats it for as long as it has calls, and the leader forgets the calls
     * of a silent gateway. Answer: CallVerdicts.
     *
     * @param number that of the gateway's last exchange
     */
    record AwaitVerdicts(long gateway, long number) implements HivemindCommand {}

    /**
     * Asks whether a step may call a tool of an MCP server, and uses up the approval if the call needs one. Key: id. Answer: CallAdmitted.
     * Fails as Forbidden or ApprovalRequired.
     *
     * @param approve whether the SwarmCluster asks for an approval
     */
    record AdmitToolCall(long id, StepKey step, String agent, String server, String tool, String arguments,
            boolean repeatable, boolean approve, @Nullable List<String> serverTools) implements HivemindCommand {}

    /** A command and the SwarmCluster that it is meant for. */
    record Request(String clusterUid, @Nullable Long epoch, HivemindCommand command) {}
}

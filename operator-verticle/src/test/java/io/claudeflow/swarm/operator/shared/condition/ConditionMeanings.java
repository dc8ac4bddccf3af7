package io.claudeflow.swarm.operator.shared.condition;

import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.ACCEPTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.AGENT;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.AGENT_LOST;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.AMBIGUOUS;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.APPROVAL;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.BUDGET_SPENT;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CANCELLED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CHANGE_REFUSED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CLUSTER_DELETED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CLUSTER_RESOLVED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.COMPLETE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.COMPLETED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CONNECTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CYCLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DEADLINE_EXCEEDED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DECIDED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DISCONNECTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.EXHAUSTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.EXIT_CODE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.EXPIRED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.FAILED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.INPUT_REQUIRED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.INVALID;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.LLM_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.LOADING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_UNAVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MODEL_FAILED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NAME_TAKEN;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NEURAL_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NODE_RESTART;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NOT_AVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NOT_STARTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NO_ANSWER;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NO_CLUSTER;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NO_NEURAL_SERVICE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.OTHER_RELEASE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.POD_FAILED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.POD_GONE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.PROVISIONAL;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.QUEUE_TIMEOUT;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.REFUSED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.REPLACING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RESOLVED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RUNNING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SCHEDULED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SELECTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SERVING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.STARTING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.START_TIMEOUT;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.STORED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SUBMITTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SUBTASK_FAILED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.TASK;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.TIMED_OUT;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.TOO_FEW_CANDIDATES;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.UNDECIDED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.VOTING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_HIVEMIND;

import java.util.List;
import java.util.stream.Stream;

/** What each reason of each condition means. */
final class ConditionMeanings {
    /** One row of docs/reference/conditions.md. */
    record Entry(String kind, String type, String status, String reason, String meaning) {}

    /** Rows of docs/reference/conditions.md, in its order. */
    static final List<Entry> ENTRIES = Stream.concat(ClusterConditionMeanings.ENTRIES.stream(), Stream.of(
            row(AGENT, CLUSTER_RESOLVED, "True", RESOLVED, "It is bound to a SwarmCluster."),
            row(AGENT, CLUSTER_RESOLVED, "False", NO_CLUSTER, "No SwarmCluster in the namespace can accept it."),
            row(AGENT, CLUSTER_RESOLVED, "False", AMBIGUOUS,
                    "Several SwarmClusters match; set spec.clusterRef to one of them."),
            row(AGENT, CLUSTER_RESOLVED, "False", CLUSTER_DELETED, "Its SwarmCluster was deleted."),
            row(AGENT, READY, "True", CONNECTED, "Its pod has an open stream to the hive-mind."),
            row(AGENT, READY, "False", STARTING, "Its pod was made and has not connected yet."),
            row(AGENT, READY, "False", DISCONNECTED, "The agent has lost its connection."),
            row(AGENT, READY, "False", REPLACING, "Its pod is ending and will be made again."),
            row(AGENT, READY, "False", OTHER_RELEASE,
                    "Its image has the agent of another release, which gets no new step; the message names the image."),
            row(AGENT, READY, "False", POD_FAILED,
                    "Its pod failed and is being recreated, or is not working; the message names the cause."),
            row(AGENT, READY, "False", REFUSED, "The API server refused its pod; the message quotes the error."),
            row(AGENT, READY, "False", NAME_TAKEN,
                    "A Pod with the same name has another owner, and is left unchanged."),
            row(AGENT, NEURAL_READY, "True", SERVING, "Every model in spec.neuralModels is being served."),
            row(AGENT, NEURAL_READY, "False", LOADING,
                    "Models are being fetched, or the neural service does not answer."),
            row(AGENT, NEURAL_READY, "False", MODEL_FAILED,
                    "A model does not load, is unknown, or has the name of another one."),
            row(AGENT, NEURAL_READY, "False", NO_NEURAL_SERVICE, "Its SwarmCluster has no neural service."),
            row(AGENT, LLM_READY, "False", INVALID,
                    "Its spec.llm does not match the settings of its SwarmCluster, so it has no language model."),
            row(TASK, CLUSTER_RESOLVED, "True", RESOLVED, "It is bound to a SwarmCluster."),
            row(TASK, CLUSTER_RESOLVED, "False", NO_CLUSTER,
                    "No SwarmCluster in the namespace can accept the task, so it waits."),
            row(TASK, CLUSTER_RESOLVED, "False", AMBIGUOUS,
                    "Several SwarmClusters match; the task waits until spec.clusterRef names one."),
            row(TASK, CLUSTER_RESOLVED, "False", CLUSTER_DELETED,
                    "Its SwarmCluster was deleted before the task ended; another one may take it over."),
            row(TASK, ACCEPTED, "True", SUBMITTED,
                    "The task is recorded in the hive-mind's ledger and will not be lost."),
            row(TASK, ACCEPTED, "True", SCHEDULED, "It is a template, and creates a task for each run."),
            row(TASK, ACCEPTED, "False", WAITING_FOR_HIVEMIND, "It is submitted as soon as the hive-mind can take it."),
            row(TASK, ACCEPTED, "False", WAITING, "It is suspended and not submitted yet."),
            row(TASK, ACCEPTED, "False", EXHAUSTED,
                    "The swarm is full, as the message explains; the task is submitted as soon as there is room."),
            row(TASK, ACCEPTED, "False", NOT_AVAILABLE,
                    "It asks for something that this release does not have, and is not run."),
            row(TASK, ACCEPTED, "False", INVALID, "It cannot be run as written; the message says what to change."),
            row(TASK, ACCEPTED, "False", CHANGE_REFUSED,
                    "The last change was refused, and the task continues as before; the message says why."),
            row(TASK, DECIDED, "True", SELECTED,
                    "The agents that ran the task agreed on an answer, which is its result."),
            row(TASK, DECIDED, "False", TOO_FEW_CANDIDATES,
                    "There are fewer matching agents than required voters, so the task waits."),
            row(TASK, DECIDED, "False", VOTING, "The agents are still working, or not all of them have answered."),
            row(TASK, DECIDED, "False", PROVISIONAL, "The agents have agreed, but the outcome may still be vetoed."),
            row(TASK, DECIDED, "False", UNDECIDED, "The agents did not agree; the message gives the tally."),
            row(TASK, INPUT_REQUIRED, "True", APPROVAL,
                    "A call of a tool waits for swarm task approve or reject. Otherwise the condition is absent."),
            row(TASK, COMPLETE, "True", COMPLETED, "It succeeded."),
            row(TASK, COMPLETE, "False", RUNNING, "It has not ended."),
            row(TASK, COMPLETE, "False", FAILED, "The task failed."),
            row(TASK, COMPLETE, "False", CANCELLED, "It was cancelled."),
            row(TASK, FAILED, "True", EXIT_CODE, "The script's last attempt ended with a non-zero exit code."),
            row(TASK, FAILED, "True", BUDGET_SPENT, "Its budget of tokens or turns, or that of the swarm, is spent."),
            row(TASK, FAILED, "True", NO_ANSWER,
                    "The model cannot give a valid answer, or a tool of the task does not exist."),
            row(TASK, FAILED, "True", TIMED_OUT, "The last attempt took longer than spec.timeout."),
            row(TASK, FAILED, "True", QUEUE_TIMEOUT, "No agent was free within spec.queueTimeout."),
            row(TASK, FAILED, "True", START_TIMEOUT, "No agent started the task within spec.startTimeout."),
            row(TASK, FAILED, "True", DEADLINE_EXCEEDED, "The task did not finish within spec.deadline."),
            row(TASK, FAILED, "True", POD_GONE,
                    "Its Job or the Job's pod was deleted or evicted, and retries are used up or onLost is never."),
            row(TASK, FAILED, "True", SUBTASK_FAILED, "A subtask that is not optional failed; the message names it."),
            row(TASK, FAILED, "True", ConditionCatalog.REPOSITORY_FAILED, "The task of a repository has failed."),
            row(TASK, FAILED, "True", ConditionCatalog.DELIVERY_FAILED, "Its pull request cannot be delivered."),
            row(TASK, FAILED, "True", ConditionCatalog.PULL_REQUEST_CLOSED, "Its pull request is closed or merged."),
            row(TASK, FAILED, "True", ConditionCatalog.PATCH_DISTRUSTED,
                    "Its patch weakens the check, drops code or has an objection, so it is delivered only if a person says yes."),
            row(TASK, FAILED, "True", ConditionCatalog.BRANCH_CHANGED,
                    "Its branch has a commit that a person has made or asked for, or has moved since the work began."),
            row(TASK, FAILED, "True", "OnExitFailed", "The work has completed, but the script of onExit has failed."),
            row(TASK, FAILED, "True", UNDECIDED, "The agents that ran the task did not agree on an answer."),
            row(TASK, FAILED, "True", CYCLE, "Its subtasks have a dependency cycle; the message names them."),
            row(TASK, FAILED, "True", NOT_STARTED, "The script could not be started; the message says why."),
            row(TASK, FAILED, "True", NODE_RESTART, "Its agent was restarted, and retries.onLost is never."),
            row(TASK, FAILED, "True", AGENT_LOST, "The agent was lost, and retries are used up or onLost is never."),
            row(TASK, FAILED, "True", CANCELLED, "It was cancelled; the phase is Cancelled."),
            row(TASK, FAILED, "True", NOT_AVAILABLE,
                    "It asks for an executor or a strategy that is not planned, and was not run."),
            row(TASK, FAILED, "True", CLUSTER_DELETED, "Its SwarmCluster was deleted after it had begun, and onLost is"
                    + " never."),
            row(TASK, FAILED, "False", RUNNING, "It has not ended."),
            row(TASK, FAILED, "False", COMPLETED, "It succeeded."),
            row(MEMORY, CLUSTER_RESOLVED, "True", RESOLVED, "It is bound to a SwarmCluster."),
            row(MEMORY, CLUSTER_RESOLVED, "False", NO_CLUSTER, "No SwarmCluster in the namespace can accept it."),
            row(MEMORY, CLUSTER_RESOLVED, "False", AMBIGUOUS,
                    "Several SwarmClusters match; set spec.clusterRef to one of them."),
            row(MEMORY, CLUSTER_RESOLVED, "False", CLUSTER_DELETED, "Its SwarmCluster was deleted."),
            row(MEMORY, READY, "True", STORED, "The shared memory has the entry as the spec says."),
            row(MEMORY, READY, "False", MEMORY_UNAVAILABLE,
                    "Its SwarmCluster has no memory, or the memory does not respond; the entry is written as soon as it does."),
            row(MEMORY, READY, "False", REFUSED,
                    "The memory refused the entry because it is full or the key has another owner; its error is in the"
                            + " message."),
            row(MEMORY, READY, "False", EXPIRED, "Its ttl has expired."),
            row(MEMORY, EXPIRED, "True", EXPIRED, "Its ttl is over; it is written again when the spec changes.")))
            .toList();

    private ConditionMeanings() {}

    static Entry row(String kind, String type, String status, String reason, String meaning) {
        return new Entry(kind, type, status, reason, meaning);
    }
}

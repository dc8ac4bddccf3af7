package io.claudeflow.swarm.operator.shared.condition;

import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.AGENTS_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.ALL_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.AS_EXPECTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.AUTOSCALING_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.BACKUP_FAILED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.BACKUP_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.BOUND;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.BUDGET_SPENT;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CAPACITY_AVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CHANGING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CLUSTER;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.COMPLETED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CONNECTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.CONSENSUS_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DEGRADED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DISCONNECTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DISK_FULL;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DNS_LIMITED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DRAINED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.DRAINING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.ENCRYPTION_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.FOLDER_HAS_ROOM;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.FOLDER_SPACE_AVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.FULL;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.HANDED_BACK;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.HIVEMIND_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.HIVEMIND_UNREACHABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.INVALID;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.INVALID_MONITORING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.KNOWLEDGE_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.KUBERNETES_ACCESS;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.LLM_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.LOADING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMBERSHIP_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_HAS_ROOM;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_OPTIONS_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_PERSISTENT;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_SPACE_AVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_UNAVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MEMORY_WRITABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MESH_OPERATOR_UNAVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.METRICS_ONLY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MODELS_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MODEL_FAILED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.MONITORING_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NAME_TAKEN;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NEARLY_FULL;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NEURAL_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NOT_AVAILABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NOT_BOUND;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NOT_SUPPORTED_BY_BACKEND;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NOT_WRITTEN;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NO_KEY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NO_LEADER;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NO_PROMETHEUS;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.NO_VOLUMES;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.OVERDUE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.POD_FAILED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.PROGRESSING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.PROVIDERS_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.QUORUM;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.REFUSED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.REPLICAS_REACHABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RESIZING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RESTARTING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RESTORED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RESTORING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RETENTION_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.RULES_WRITTEN;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SCALING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SCALING_IMPAIRED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SCHEDULED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SERVING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.SETTLED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.STARTING;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.STORAGE_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.TOKEN_MOUNTED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.TRYING_IMAGES;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.UNREADABLE;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.UPGRADED;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.VOLUMES_READY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_AGENTS;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_AUTOSCALER;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_BACKUP_POD;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_HIVEMIND;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_MEMORY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_MODEL_GATEWAY;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_NEURAL;
import static io.claudeflow.swarm.operator.shared.condition.ConditionCatalog.WAITING_FOR_TASK;
import static io.claudeflow.swarm.operator.shared.condition.ConditionMeanings.row;

import io.claudeflow.swarm.operator.shared.condition.ConditionMeanings.Entry;
import java.util.List;

/** The rows of {@link ConditionMeanings} for SwarmClusters. */
final class ClusterConditionMeanings {
    private static final String SECTION = "The section of the spec that the message names asks for something that this"
            + " release does not support. This does not affect Ready.";

    static final List<Entry> ENTRIES = List.of(
            row(CLUSTER, READY, "True", ALL_READY,
                    "The hive-mind has a quorum, every wanted agent is registered, and the shared memory, if the spec has"
                            + " one, takes writes."),
            row(CLUSTER, READY, "False", STARTING, "Its objects were created; the mesh operator has not reported yet."),
            row(CLUSTER, READY, "False", WAITING_FOR_HIVEMIND, "The hive-mind has no leader with a quorum."),
            row(CLUSTER, READY, "False", WAITING_FOR_AGENTS, "Fewer agents are registered than wanted."),
            row(CLUSTER, READY, "Unknown", MESH_OPERATOR_UNAVAILABLE,
                    "The mesh operator's Deployment has no ready replica, so the state of the mesh is unknown."),
            row(CLUSTER, READY, "False", WAITING_FOR_AUTOSCALER,
                    "The autoscaler has no ready pod. The number of agents stays as it is."),
            row(CLUSTER, READY, "False", WAITING_FOR_MODEL_GATEWAY,
                    "The model gateway has no ready pod. Calls of language models wait for it."),
            row(CLUSTER, READY, "False", WAITING_FOR_NEURAL,
                    "The neural service has no ready pod. Tasks run all the same."),
            row(CLUSTER, READY, "False", WAITING_FOR_MEMORY, "The shared memory has not accepted a write yet."),
            row(CLUSTER, READY, "False", MEMORY_UNAVAILABLE, "The shared memory has stopped accepting writes."),
            row(CLUSTER, READY, "False", NO_KEY,
                    "The memory has no encryption key, and refuses entries that must be encrypted."),
            row(CLUSTER, READY, "False", NAME_TAKEN,
                    "An object with a name that the cluster needs has another owner, and is left unchanged."),
            row(CLUSTER, READY, "False", REFUSED, "The API server refused an object; the message quotes its error."),
            row(CLUSTER, READY, "False", RESTORING,
                    "The restore has not finished; the message is the same as that of Restored."),
            row(CLUSTER, READY, "False", FULL, "Everything runs, but new tasks are refused; see CapacityAvailable."),
            row(CLUSTER, READY, "False", DRAINING, "The SwarmCluster is being deleted."),
            row(CLUSTER, PROGRESSING, "True", STARTING, "The swarm is starting for the first time."),
            row(CLUSTER, PROGRESSING, "True", SCALING,
                    "Agents are being created or removed, or have not registered yet."),
            row(CLUSTER, PROGRESSING, "True", DRAINING, "Running work is being handed back."),
            row(CLUSTER, PROGRESSING, "False", SETTLED, "Nothing is under way."),
            row(CLUSTER, DEGRADED, "True", NO_LEADER, "The hive-mind had a quorum and has lost it."),
            row(CLUSTER, DEGRADED, "True", HIVEMIND_UNREACHABLE, "See the same reason under HiveMindReady."),
            row(CLUSTER, DEGRADED, "True", MESH_OPERATOR_UNAVAILABLE, "The mesh operator has no ready replica."),
            row(CLUSTER, DEGRADED, "True", MEMORY_UNAVAILABLE, "See the same reason under Ready."),
            row(CLUSTER, DEGRADED, "True", NO_KEY, "See the same reason under Ready."),
            row(CLUSTER, DEGRADED, "True", POD_FAILED,
                    "A pod of the swarm's own services is failing, though others may cover for it; the message names the"
                            + " component, the pod and the cause, and says what to do."),
            row(CLUSTER, DEGRADED, "True", NAME_TAKEN, "See the same reason under Ready."),
            row(CLUSTER, DEGRADED, "True", REFUSED, "See the same reason under Ready."),
            row(CLUSTER, DEGRADED, "True", FULL, "See the same reason under Ready."),
            row(CLUSTER, DEGRADED, "False", AS_EXPECTED, "Nothing has failed."),
            row(CLUSTER, HIVEMIND_READY, "True", QUORUM, "The leader has reported within the last three seconds."),
            row(CLUSTER, HIVEMIND_READY, "False", NO_LEADER,
                    "No leader has reported in the last three seconds, or ever."),
            row(CLUSTER, HIVEMIND_READY, "False", HIVEMIND_UNREACHABLE,
                    "The mesh operator reaches no replica. Either all are down, or it is cut off and tasks go on without it."),
            row(CLUSTER, REPLICAS_REACHABLE, "False", DISCONNECTED,
                    "The replicas that the message names have not answered the leader for ten seconds. Otherwise the condition is absent."),
            row(CLUSTER, AGENTS_READY, "True", CONNECTED, "Every counted agent has an open stream to the hive-mind."),
            row(CLUSTER, AGENTS_READY, "False", WAITING_FOR_AGENTS,
                    "Some agents are not connected; the message says how many."),
            row(CLUSTER, CAPACITY_AVAILABLE, "True", AS_EXPECTED,
                    "The ledger, its volume and the heap are below 80 % of their limits."),
            row(CLUSTER, CAPACITY_AVAILABLE, "False", NEARLY_FULL,
                    "One of them has reached 80 %; the message names it and says what to do. This does not affect Ready."),
            row(CLUSTER, CAPACITY_AVAILABLE, "False", FULL,
                    "One of them has reached its limit, where new tasks are refused, and has not fallen below 95 % since."),
            row(CLUSTER, DRAINED, "True", HANDED_BACK,
                    "No work is running, and every task has been unbound from the cluster."),
            row(CLUSTER, DRAINED, "False", DRAINING, "Running work is being handed back."),
            row(CLUSTER, MEMORY_READY, "True", SERVING,
                    "A majority of the replicas has just acknowledged a write."),
            row(CLUSTER, MEMORY_READY, "False", STARTING, "No write has been acknowledged yet."),
            row(CLUSTER, MEMORY_READY, "False", MEMORY_UNAVAILABLE,
                    "Writes are no longer acknowledged; if a pod is the cause, the message names it."),
            row(CLUSTER, MEMORY_OPTIONS_READY, "False", NOT_AVAILABLE, SECTION),
            row(CLUSTER, ENCRYPTION_READY, "True", SETTLED,
                    "All encrypted memory entries need only the newest key; the message says where it is stored."),
            row(CLUSTER, ENCRYPTION_READY, "False", CHANGING,
                    "A key rotation is in progress; the older keys are needed until it ends."),
            row(CLUSTER, ENCRYPTION_READY, "False", UNREADABLE,
                    "Entries need a key that no longer exists, or were changed in the backend; the message says how many."),
            row(CLUSTER, ENCRYPTION_READY, "False", NO_KEY,
                    "There is no encryption key, so entries that must be encrypted are refused."),
            row(CLUSTER, MEMORY_WRITABLE, "False", MEMORY_UNAVAILABLE,
                    "The gateways report that their backend acknowledges no writes. Otherwise the condition is absent."),
            row(CLUSTER, MEMORY_SPACE_AVAILABLE, "True", MEMORY_HAS_ROOM,
                    "The memory has room; the message gives its usage."),
            row(CLUSTER, MEMORY_SPACE_AVAILABLE, "False", NEARLY_FULL,
                    "The usage has reached 80 % of the limit for the data of tasks."),
            row(CLUSTER, MEMORY_SPACE_AVAILABLE, "False", FULL,
                    "The data of tasks displaces old logs or is refused. Entries may use the last fifth of the memory."),
            row(CLUSTER, FOLDER_SPACE_AVAILABLE, "True", FOLDER_HAS_ROOM,
                    "The folder for the files of tasks has room; the message gives its usage. Only a local swarm has one."),
            row(CLUSTER, FOLDER_SPACE_AVAILABLE, "False", FULL,
                    "The folder is at its limit. New files displace the inputs of ended jobs, or are refused."),
            row(CLUSTER, FOLDER_SPACE_AVAILABLE, "False", DISK_FULL,
                    "The folder's disk is full, so new files are refused."),
            row(CLUSTER, MEMORY_PERSISTENT, "False", NOT_SUPPORTED_BY_BACKEND,
                    "Entries should survive a restart of the backend, but the hazelcast backend has no volumes."),
            row(CLUSTER, MEMORY_PERSISTENT, "False", NO_VOLUMES,
                    "The memory was created without volumes. A backup and a restore move its entries to volumes."),
            row(CLUSTER, NEURAL_READY, "True", SERVING, "The neural service is ready, and ModelsReady is True."),
            row(CLUSTER, NEURAL_READY, "False", WAITING_FOR_NEURAL, "The neural service has no ready pod."),
            row(CLUSTER, NEURAL_READY, "False", LOADING, "See the same reason under ModelsReady."),
            row(CLUSTER, NEURAL_READY, "False", MODEL_FAILED, "See the same reason under ModelsReady."),
            row(CLUSTER, MODELS_READY, "True", SERVING, "Every model of the spec has loaded."),
            row(CLUSTER, MODELS_READY, "False", LOADING,
                    "Models are being fetched, or the neural service does not answer."),
            row(CLUSTER, MODELS_READY, "False", MODEL_FAILED,
                    "A model failed to load; the message gives its name, its path and the cause. The other models are still served."),
            row(CLUSTER, AUTOSCALING_READY, "True", SERVING,
                    "The autoscaler is ready; status.autoscaling has its last decision."),
            row(CLUSTER, AUTOSCALING_READY, "False", WAITING_FOR_AUTOSCALER, "The autoscaler has no ready pod."),
            row(CLUSTER, AUTOSCALING_READY, "False", SCALING_IMPAIRED,
                    "A metric is missing, a setting is wrong, or no decision arrives; the message says which."),
            row(CLUSTER, MONITORING_READY, "True", RULES_WRITTEN,
                    "The alert rules, and the dashboards if the spec asks for them, are in the objects that the message names."),
            row(CLUSTER, MONITORING_READY, "True", METRICS_ONLY,
                    "A local swarm runs without a Prometheus. Its pods serve metrics."),
            row(CLUSTER, MONITORING_READY, "False", NO_PROMETHEUS,
                    "Neither the Prometheus operator nor the bundled Prometheus is installed. This does not affect Ready."),
            row(CLUSTER, MONITORING_READY, "False", INVALID_MONITORING,
                    "An alert rule or the metrics port cannot be used; the message says why. All other rules apply."),
            row(CLUSTER, MONITORING_READY, "False", NOT_WRITTEN,
                    "The API server has refused the alert rules or the dashboards; the message says why."),
            row(CLUSTER, KNOWLEDGE_READY, "True", SERVING,
                    "Agents can share findings, because the memory accepts writes."),
            row(CLUSTER, KNOWLEDGE_READY, "False", WAITING_FOR_MEMORY,
                    "The memory does not accept writes. Tasks still run."),
            row(CLUSTER, BACKUP_READY, "True", SCHEDULED,
                    "The last backup is complete, or the first one is not due yet."),
            row(CLUSTER, BACKUP_READY, "False", BACKUP_FAILED,
                    "The last backup failed or is incomplete, or the store cannot be reached. This does not affect Ready."),
            row(CLUSTER, BACKUP_READY, "False", OVERDUE, "There has been no complete backup for two intervals."),
            row(CLUSTER, BACKUP_READY, "False", WAITING_FOR_BACKUP_POD, "The backup pod does not answer."),
            row(CLUSTER, RESTORED, "True", COMPLETED,
                    "The message says what was restored, or that there was no backup."),
            row(CLUSTER, RESTORED, "False", RESTORING,
                    "The restore is in progress or waiting; the message says what it is waiting for."),
            row(CLUSTER, MEMBERSHIP_READY, "True", SETTLED, "The voting members are exactly the desired replicas."),
            row(CLUSTER, MEMBERSHIP_READY, "False", CHANGING,
                    "Replicas are joining or leaving the Raft group, one at a time, or a voter has not reported yet."),
            row(CLUSTER, MEMBERSHIP_READY, "Unknown", NO_LEADER, "There is no leader to report the voting members."),
            row(CLUSTER, MEMBERSHIP_READY, "Unknown", HIVEMIND_UNREACHABLE, "See the same reason under HiveMindReady."),
            row(CLUSTER, KUBERNETES_ACCESS, "True", TOKEN_MOUNTED,
                    "Scripts have a token for the Kubernetes API. The message names their ServiceAccounts."),
            row(CLUSTER, DNS_LIMITED, "False", INVALID,
                    "spec.network.dns has no effect, because spec.network.egress is open."),
            row(CLUSTER, STORAGE_READY, "False", NOT_AVAILABLE,
                    "A volume cannot be resized to the size in the spec; the message explains how to do it with a restore."),
            row(CLUSTER, STORAGE_READY, "False", RESIZING, "Kubernetes is enlarging a volume."),
            row(CLUSTER, RETENTION_READY, "False", REFUSED,
                    "The API server has refused to change the owner of a volume for hiveMind.retainVolumes."),
            row(CLUSTER, UPGRADED, "False", TRYING_IMAGES,
                    "The swarm keeps its present release until each new image has started in a pod."),
            row(CLUSTER, UPGRADED, "False", WAITING_FOR_TASK,
                    "The swarm keeps its present release while a SwarmTask with onLost: never runs."),
            row(CLUSTER, UPGRADED, "False", RESTARTING,
                    "The hive-mind and the services are restarting with the new release. The condition is removed afterwards."),
            row(CLUSTER, CONSENSUS_READY, "False", NOT_AVAILABLE, SECTION),
            row(CLUSTER, VOLUMES_READY, "True", BOUND, "Every claim of spec.persistentVolumes has a volume."),
            row(CLUSTER, VOLUMES_READY, "False", NOT_BOUND,
                    "A claim is refused or has no volume, so the agents cannot start; the message says what to do."),
            row(CLUSTER, LLM_READY, "True", SERVING,
                    "The model gateway is ready, and ProvidersReady is True. This condition does not affect Ready."),
            row(CLUSTER, LLM_READY, "False", WAITING_FOR_MODEL_GATEWAY, "The model gateway has no ready pod."),
            row(CLUSTER, LLM_READY, "False", POD_FAILED,
                    "The pod of the local model does not work, for example because llama-server is not installed."),
            row(CLUSTER, LLM_READY, "False", LOADING, "See the same reason under ProvidersReady."),
            row(CLUSTER, LLM_READY, "False", BUDGET_SPENT, "See the same reason under ProvidersReady."),
            row(CLUSTER, LLM_READY, "False", INVALID,
                    "A setting, a Secret or an endpoint cannot be used; the message says how to fix it."),
            row(CLUSTER, PROVIDERS_READY, "True", SERVING,
                    "No provider refuses its key or lacks its model, and the local model, if there is one, has loaded."),
            row(CLUSTER, PROVIDERS_READY, "False", BUDGET_SPENT,
                    "spec.budget.tokens is spent; the message says until when."),
            row(CLUSTER, PROVIDERS_READY, "False", LOADING,
                    "A provider is being checked, or the local model is being downloaded or loaded; the message has the progress, or why the download fails."),
            row(CLUSTER, PROVIDERS_READY, "False", INVALID,
                    "A Secret is missing, or a provider does not answer, refuses the key or does not list the model."));

    private ClusterConditionMeanings() {}
}

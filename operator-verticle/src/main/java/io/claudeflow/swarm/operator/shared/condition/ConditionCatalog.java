package io.claudeflow.swarm.operator.shared.condition;

import java.util.Set;

/** All condition types and reasons that the operators write. They must not change, because scripts and alerts depend on them. */
public final class ConditionCatalog {
    public static final String CLUSTER = "SwarmCluster";
    public static final String AGENT = "SwarmAgent";
    public static final String TASK = "SwarmTask";
    public static final String MEMORY = "SwarmMemory";

    public static final String READY = "Ready";
    public static final String PROGRESSING = "Progressing";
    public static final String DEGRADED = "Degraded";
    public static final String HIVEMIND_READY = "HiveMindReady";
    public static final String AGENTS_READY = "AgentsReady";
    public static final String DRAINED = "Drained";
    public static final String CLUSTER_RESOLVED = "ClusterResolved";
    public static final String ACCEPTED = "Accepted";
    public static final String COMPLETE = "Complete";
    public static final String FAILED = "Failed";
    public static final String DECIDED = "Decided";
    public static final String EXPIRED = "Expired";

    public static final String MEMORY_READY = "MemoryReady";
    public static final String MEMORY_OPTIONS_READY = "MemoryOptionsReady";
    public static final String ENCRYPTION_READY = "EncryptionReady";
    public static final String MEMORY_PERSISTENT = "MemoryPersistent";
    public static final String MEMORY_WRITABLE = "MemoryWritable";
    public static final String FOLDER_SPACE_AVAILABLE = "FolderSpaceAvailable";
    public static final String MEMORY_SPACE_AVAILABLE = "MemorySpaceAvailable";
    public static final String NEURAL_READY = "NeuralReady";
    public static final String MODELS_READY = "ModelsReady";
    public static final String AUTOSCALING_READY = "AutoscalingReady";
    public static final String MONITORING_READY = "MonitoringReady";
    public static final String KNOWLEDGE_READY = "KnowledgeReady";
    public static final String BACKUP_READY = "BackupReady";
    public static final String RESTORED = "Restored";
    public static final String UPGRADED = "Upgraded";
    public static final String MEMBERSHIP_READY = "MembershipReady";
    public static final String STORAGE_READY = "StorageReady";
    public static final String CAPACITY_AVAILABLE = "CapacityAvailable";
    public static final String RETENTION_READY = "RetentionReady";
    public static final String CONSENSUS_READY = "ConsensusReady";
    public static final String VOLUMES_READY = "VolumesReady";
    public static final String LLM_READY = "LlmReady";
    public static final String PROVIDERS_READY = "ProvidersReady";
    public static final String INPUT_REQUIRED = "InputRequired";
    public static final String REPLICAS_REACHABLE = "ReplicasReachable";
    public static final String KUBERNETES_ACCESS = "KubernetesAccess";
    public static final String DNS_LIMITED = "DnsLimited";

    public static final String NOT_AVAILABLE = "NotAvailable";
    public static final String ALL_READY = "AllReady";
    public static final String STARTING = "Starting";
    public static final String WAITING_FOR_HIVEMIND = "WaitingForHiveMind";
    public static final String WAITING_FOR_AGENTS = "WaitingForAgents";
    public static final String WAITING_FOR_NEURAL = "WaitingForNeuralService";
    public static final String WAITING_FOR_MODEL_GATEWAY = "WaitingForModelGateway";
    public static final String WAITING_FOR_AUTOSCALER = "WaitingForAutoscaler";
    public static final String SCALING_IMPAIRED = "ScalingImpaired";
    public static final String LOADING = "Loading";
    public static final String MODEL_FAILED = "ModelFailed";
    public static final String NO_NEURAL_SERVICE = "NoNeuralService";
    public static final String WAITING_FOR_MEMORY = "WaitingForMemory";
    public static final String MESH_OPERATOR_UNAVAILABLE = "MeshOperatorUnavailable";
    public static final String MEMORY_UNAVAILABLE = "MemoryUnavailable";
    public static final String FOLDER_HAS_ROOM = "FolderHasRoom";
    public static final String DISK_FULL = "DiskFull";
    public static final String MEMORY_HAS_ROOM = "MemoryHasRoom";
    public static final String SERVING = "Serving";
    public static final String NOT_SUPPORTED_BY_BACKEND = "NotSupportedByBackend";
    public static final String NO_VOLUMES = "NoVolumes";
    public static final String STORED = "Stored";
    public static final String NO_KEY = "NoKey";
    public static final String UNREADABLE = "Unreadable";
    public static final String NAME_TAKEN = "NameTaken";
    public static final String REFUSED = "Refused";
    public static final String DRAINING = "Draining";
    public static final String SETTLED = "Settled";
    public static final String SCALING = "Scaling";
    public static final String CHANGING = "Changing";
    public static final String AS_EXPECTED = "AsExpected";
    public static final String QUORUM = "Quorum";
    public static final String NO_LEADER = "NoLeader";
    public static final String HIVEMIND_UNREACHABLE = "HiveMindUnreachable";
    public static final String TOKEN_MOUNTED = "TokenMounted";
    public static final String CONNECTED = "Connected";
    public static final String DISCONNECTED = "Disconnected";
    public static final String POD_FAILED = "PodFailed";
    public static final String REPLACING = "Replacing";
    public static final String OTHER_RELEASE = "OtherRelease";
    public static final String TRYING_IMAGES = "TryingImages";
    public static final String WAITING_FOR_TASK = "WaitingForTask";
    public static final String RESTARTING = "Restarting";
    public static final String HANDED_BACK = "HandedBack";
    public static final String RESOLVED = "Resolved";
    public static final String NO_CLUSTER = "NoCluster";
    public static final String AMBIGUOUS = "Ambiguous";
    public static final String CLUSTER_DELETED = "ClusterDeleted";
    public static final String SUBMITTED = "Submitted";
    public static final String WAITING = "Waiting";
    public static final String CHANGE_REFUSED = "ChangeRefused";
    public static final String INVALID = "Invalid";
    public static final String COMPLETED = "Completed";
    public static final String RUNNING = "Running";
    public static final String CANCELLED = "Cancelled";
    public static final String EXIT_CODE = "ExitCode";
    public static final String TIMED_OUT = "TimedOut";
    public static final String QUEUE_TIMEOUT = "QueueTimeout";
    public static final String START_TIMEOUT = "StartTimeout";
    public static final String NOT_STARTED = "NotStarted";
    public static final String DEADLINE_EXCEEDED = "DeadlineExceeded";
    public static final String POD_GONE = "PodGone";
    public static final String SUBTASK_FAILED = "SubtaskFailed";
    public static final String REPOSITORY_FAILED = "RepositoryFailed";
    public static final String DELIVERY_FAILED = "DeliveryFailed";
    public static final String PULL_REQUEST_CLOSED = "PullRequestClosed";
    public static final String PATCH_DISTRUSTED = "PatchDistrusted";
    public static final String BRANCH_CHANGED = "BranchChanged";
    public static final String RULES_WRITTEN = "RulesWritten";
    public static final String METRICS_ONLY = "MetricsOnly";
    public static final String NO_PROMETHEUS = "NoPrometheus";
    public static final String INVALID_MONITORING = "InvalidMonitoring";
    public static final String NOT_WRITTEN = "NotWritten";
    public static final String RESTORING = "Restoring";
    public static final String SCHEDULED = "Scheduled";
    public static final String OVERDUE = "Overdue";
    public static final String BACKUP_FAILED = "BackupFailed";
    public static final String WAITING_FOR_BACKUP_POD = "WaitingForBackupPod";
    public static final String RESIZING = "Resizing";
    public static final String BOUND = "Bound";
    public static final String NOT_BOUND = "NotBound";
    public static final String CYCLE = "Cycle";
    public static final String UNDECIDED = "Undecided";
    public static final String TOO_FEW_CANDIDATES = "TooFewCandidates";
    public static final String VOTING = "Voting";
    public static final String PROVISIONAL = "Provisional";
    public static final String SELECTED = "Selected";
    public static final String NODE_RESTART = "NodeRestart";
    public static final String EXHAUSTED = "Exhausted";
    public static final String NEARLY_FULL = "NearlyFull";
    public static final String FULL = "Full";
    public static final String AGENT_LOST = "AgentLost";
    public static final String APPROVAL = "Approval";
    public static final String BUDGET_SPENT = "BudgetSpent";
    public static final String NO_ANSWER = "NoAnswer";

    /** Conditions that the mesh operator owns. */
    public static final Set<String> MESH_CONDITIONS = Set.of(HIVEMIND_READY, REPLICAS_REACHABLE, CAPACITY_AVAILABLE,
            AGENTS_READY,
            DRAINED, ENCRYPTION_READY, FOLDER_SPACE_AVAILABLE, MEMORY_SPACE_AVAILABLE, MEMORY_WRITABLE, MODELS_READY,
            PROVIDERS_READY,
            BACKUP_READY, RESTORED);

    private ConditionCatalog() {}
}

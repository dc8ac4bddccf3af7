package io.claudeflow.swarm.hivemind.sim;

/** Kinds of faults. Each is counted when it takes effect, and must do so in a large share of all seeds. */
enum Fault {
    /** A replica's process dies with everything that is not on its volume. */
    REPLICA_CRASH,
    /** The replica that died was the leader. */
    LEADER_CRASH,
    /** A replica comes back from its volume's snapshot and the log after it. */
    RESTART_FROM_SNAPSHOT,
    /** A replica that is far behind gets the leader's snapshot. */
    SNAPSHOT_INSTALLED,
    /** A replica's process is stopped (SIGSTOP) while its clocks continue. */
    REPLICA_PAUSE,
    /** Replicas cannot reach each other, in both directions. */
    REPLICA_PARTITION,
    /** One replica cannot receive from another, which can receive from it. */
    REPLICA_PARTITION_ONE_WAY,
    /** Another replica leads. */
    LEADER_CHANGE,
    /** Two replicas both act as the leader. */
    TWO_LEADERS,
    /** The proposer does not know whether its proposal was written. */
    INDETERMINATE,
    /** An entry of a former leader was committed nevertheless. */
    COMMITTED_BY_ANOTHER,
    WALL_CLOCK_JUMP,
    MONOTONIC_JUMP,
    /** A volume is nearly full. */
    VOLUME_FULL,
    /** A message was delayed for long. */
    DELAY,
    DUPLICATE,
    /** A message was overtaken by a later one. */
    REORDER,
    /** An answer did not arrive in time, and the same request was sent again. */
    RETRIED_REQUEST,
    /** A frame of an old stream arrived after the agent had opened a newer one. */
    LATE_FRAME,
    /** A follower sent an agent's frames to a leader after it had sent them to another one. */
    RESENT_FRAMES,
    /** An agent's process dies; another one starts in the same pod. */
    AGENT_CRASH,
    /** An agent neither sends nor handles anything for a while. */
    AGENT_FREEZE,
    AGENT_STREAM_LOST,
    /** An agent stops in an orderly way and hands back its steps. */
    AGENT_STOP,
    /** An agent gets a new pod. */
    POD_REPLACED,
    /** An agent and a replica cannot reach each other, in one or both directions. */
    AGENT_PARTITION,
    /** A submitter or the operator and a replica cannot reach each other, in one or both directions. */
    CALLER_PARTITION,
    /** The mesh operator restarts with only what is stored in Kubernetes. */
    OPERATOR_RESTART,
    /** A task is suspended while an agent holds it. */
    SUSPENDED_WHILE_HELD,
    /** An older change of a task arrives after a newer one. */
    STALE_UPDATE,
    /** No agent was free in time. */
    QUEUE_TIMEOUT,
    /** An agent did not begin in time. */
    START_TIMEOUT,
    /** An attempt ran into its timeout. */
    RUN_TIMEOUT,
    /** A task missed its deadline. */
    DEADLINE,
    /** An attempt resumes from a checkpoint of an earlier one. */
    RESUMED,
    /** An agent dies or hands back a step before the ledger has acknowledged its last checkpoint. */
    CHECKPOINT_LOST,
    /** A subtask has failed, and the task with it. */
    SUBTASK_FAILED,
    /** The pod of a Job dies. */
    JOB_POD_FAILED,
    /** The pod of a Job is evicted or deleted. */
    JOB_POD_GONE,
    /** The pod of a Job is frozen for a while. */
    JOB_POD_FROZEN,
    /** The stream of a client over gRPC breaks. */
    CLIENT_STREAM_LOST,
    /** A client repeats a request on a new stream. */
    REQUEST_SAID_AGAIN,
    /** An observation of a Job is reported again after a later one. */
    STALE_JOB_REPORT,
    /** An agent is lost after it has voted in a decision that is still open. */
    VOTER_LOST_AFTER_HER_BALLOT,
    /** Another agent became queen. */
    QUEEN_SUCCEEDED,
    /** A subtask takes so long that a second agent does it too. */
    HEDGED
}

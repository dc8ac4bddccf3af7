package io.claudeflow.swarm.mesh.hivemind;

/** The environment variables and mounts of a hive-mind replica. Its ordinal is the number at the end of its pod's name. */
public final class HivemindVariables {
    /** The volume with the Raft log, snapshots and the replica's peer id. An absolute mount path. */
    public static final String DATA = "HIVEMIND_DATA";
    /** The mounted ConfigMap {@code <name>-hivemind-group}: files {@link #GROUP_ID} and so on. An absolute mount path. */
    public static final String GROUP = "HIVEMIND_GROUP";
    /** The mounted Secret with which peers authenticate to each other when there are no certificates: file {@code token}. */
    public static final String PEER_SECRET = "HIVEMIND_PEER_SECRET";

    /**
     * Files of the group's ConfigMap: the SwarmCluster's UID; the epoch; Founding or Established; the founders' ordinals, comma-separated.
     */
    public static final String GROUP_ID = "groupId";
    public static final String EPOCH = "epoch";
    public static final String STATE = "state";
    public static final String FOUNDERS = "founders";
    /** A further file of that ConfigMap: the bytes of {@code spec.hiveMind.databaseSize}. Without it, the volume has no limit. */
    public static final String CLAIM_BYTES = "claimBytes";

    /**
     * A further file of that ConfigMap, if the group does not begin with an empty ledger: {@link #FROM_BACKUP} or {@link #FROM_VOLUME}.
     * Replica 0 is the only founder then.
     */
    public static final String ORIGIN = "origin";
    /** Replica 0 waits until the backup pod has sent the ledger. */
    public static final String FROM_BACKUP = "backup";
    /** Replica 0 takes the ledger that an earlier SwarmCluster has left on its volume. */
    public static final String FROM_VOLUME = "volume";
    /** The duration of the agents' leases, the heartbeat interval and the grace period: {@code spec.hiveMind.agentLease}. */
    public static final String LEASE = "HIVEMIND_LEASE";
    public static final String HEARTBEAT = "HIVEMIND_HEARTBEAT";
    public static final String LEASE_GRACE = "HIVEMIND_LEASE_GRACE";

    /** {@code true}: bus clients may connect over TCP. */
    public static final String TCP_BRIDGE = "HIVEMIND_TCP_BRIDGE";

    private HivemindVariables() {}
}

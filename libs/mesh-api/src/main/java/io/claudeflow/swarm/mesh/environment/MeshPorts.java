package io.claudeflow.swarm.mesh.environment;

import io.claudeflow.swarm.kit.cluster.ClusterConfig;

/** The fixed ports of a swarm. They are part of the contract, because NetworkPolicies and Services name them. */
public final class MeshPorts {
    /** The event bus between members. */
    public static final int BUS = ClusterConfig.BUS_PORT;
    /** Hazelcast's member traffic. */
    public static final int HAZELCAST = ClusterConfig.MEMBER_PORT;
    /** Health and metrics of every service, unless the pod says otherwise. */
    public static final int MONITORING = 9_090;
    /** Health and metrics of the cluster operator and the mesh operator. */
    public static final int OPERATOR_MONITORING = 8_080;
    /** The hive-mind's agent gateway (gRPC). */
    public static final int GATEWAY = 7_443;
    /** Forwarding from a follower's gateway to the leader's (gRPC). */
    public static final int PEER = 7_444;
    /** Raft. */
    public static final int RAFT = 7_445;

    /** The memory gateway's HTTP API. */
    public static final int MEMORY = 7_446;
    /** The neural service's HTTP and gRPC APIs. */
    public static final int NEURAL = 7_447;
    /** The model gateway. It has the neural service's number, which firewalls and {@code spec.monitoring.metricsPort} allow for already. */
    public static final int MODEL_GATEWAY = NEURAL;
    /** The autoscaler's HTTP API. */
    public static final int AUTOSCALER = 7_448;

    /** The hive-mind's bridge for bus clients over TCP, if it is turned on. */
    public static final int TCP_BRIDGE = 7_449;
    /** The Sentinels of a replicated Redis in the previous release. */
    public static final int SENTINEL = 26_379;
    /** etcd's traffic between members. */
    public static final int ETCD_PEER = 2_380;

    /** The local language model. */
    public static final int LLM = 7_450;

    private MeshPorts() {}
}

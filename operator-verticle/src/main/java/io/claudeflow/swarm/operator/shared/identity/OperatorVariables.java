package io.claudeflow.swarm.operator.shared.identity;

/** Environment variables of the operators; those of the mesh are in {@link io.claudeflow.swarm.mesh.environment.MeshVariables}. */
public final class OperatorVariables {
    /** Prefix of all variables of the operators. */
    public static final String PREFIX = "OPERATOR_";
    /** {@code cluster}, {@code mesh} or {@link BackupVariables#ROLE}. */
    public static final String ROLE = "OPERATOR_ROLE";
    /** Images to use instead of those of the release; {@code MemoryBackend} has the variables for memory servers. */
    public static final String IMAGE = "OPERATOR_IMAGE";
    public static final String HIVEMIND_IMAGE = "OPERATOR_HIVEMIND_IMAGE";
    public static final String AGENT_IMAGE = "OPERATOR_AGENT_IMAGE";
    public static final String MEMORY_GATEWAY_IMAGE = "OPERATOR_MEMORY_GATEWAY_IMAGE";
    public static final String NEURAL_IMAGE = "OPERATOR_NEURAL_IMAGE";
    public static final String NEURAL_GPU_IMAGE = "OPERATOR_NEURAL_GPU_IMAGE";
    public static final String LLM_IMAGE = "OPERATOR_LLM_IMAGE";
    public static final String AUTOSCALER_IMAGE = "OPERATOR_AUTOSCALER_IMAGE";
    /** A registry, with or without a path, that has all images which no variable names. */
    public static final String REGISTRY = "OPERATOR_REGISTRY";
    public static final String PULL_POLICY = "OPERATOR_IMAGE_PULL_POLICY";
    /** {@code true} for the mesh operator of a swarm that was founded from a backup. */
    public static final String RESTORES = "OPERATOR_RESTORES";
    /** Replicas of each mesh operator's Deployment. */
    public static final String MESH_REPLICAS = "OPERATOR_MESH_REPLICAS";
    /**
     * The ClusterRole that lets mesh operators hold their Leases, and that the cluster operator may bind; absent: the cluster operator
     * grants a permission that it has itself.
     */
    public static final String MESH_LEASE_ROLE = "OPERATOR_MESH_LEASE_ROLE";
    /** Lifetime of the certificate of a swarm's pods, 30 days by default; 0s: no certificates and no TLS. */
    public static final String CERTIFICATE_LIFE = "OPERATOR_CERTIFICATE_LIFE";
    /**
     * {@code ClusterIssuer/NAME} or {@code Issuer/NAME} of cert-manager, which issues the authority of each swarm; absent: the operator
     * creates it.
     */
    public static final String CERTIFICATE_ISSUER = "OPERATOR_CERTIFICATE_ISSUER";
    /** The one namespace that the cluster operator serves; absent: all. */
    public static final String NAMESPACE = "OPERATOR_NAMESPACE";
    /** Name of the Lease for the leader election between the replicas of an operator. */
    public static final String LEASE = "OPERATOR_LEASE";
    /** How long that Lease lasts without a renewal, 60s by default. Operators with several replicas are installed with 15s. */
    public static final String LEASE_DURATION = "OPERATOR_LEASE_DURATION";

    /** Further labels of PrometheusRules and dashboards, as {@code release=prometheus,team=ai}. */
    public static final String MONITORING_LABELS = "OPERATOR_MONITORING_LABELS";

    /** Where the people on call can read docs/operating/alerts.md; each alert links to its section there. */
    public static final String RUNBOOK_URL = "OPERATOR_RUNBOOK_URL";

    /** {@code true} in a local swarm. Among other things, swarms then get a volume with a folder for the files of tasks. */
    public static final String LOCAL = "OPERATOR_LOCAL";

    private OperatorVariables() {}
}

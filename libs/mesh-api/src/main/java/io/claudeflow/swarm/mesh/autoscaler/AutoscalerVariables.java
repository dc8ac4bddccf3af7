package io.claudeflow.swarm.mesh.autoscaler;

/** The environment variables of the autoscaler. */
public final class AutoscalerVariables {
    /** The mount path of the Secret with the credentials for Prometheus. Without it, queries are anonymous. */
    public static final String PROMETHEUS_SECRET = "AUTOSCALER_PROMETHEUS_SECRET";
    /** The key of the bearer token in that Secret. The default is {@code token}. */
    public static final String PROMETHEUS_TOKEN_KEY = "AUTOSCALER_PROMETHEUS_TOKEN_KEY";

    private AutoscalerVariables() {}
}

package io.claudeflow.swarm.mesh.neural;

/** The environment variables of the neural service. */
public final class NeuralVariables {
    public static final String PREFIX = "NEURAL_";
    /** The mount path of the volume with the models. */
    public static final String DATA = "NEURAL_DATA";
    /** {@code cpu}, {@code gpu} or {@code wasm-simd}. */
    public static final String ACCELERATION = "NEURAL_ACCELERATION";
    public static final String TRAINING = "NEURAL_TRAINING";
    /** Absent: replicas take no samples, and the scheduler gets no costs. */
    public static final String SYNC_INTERVAL = "NEURAL_SYNC_INTERVAL";
    /** Absent: {@code s3://} paths name files on the volume. */
    public static final String S3_REGION = "NEURAL_S3_REGION";
    /** Absent: that of Amazon S3 in the region. */
    public static final String S3_ENDPOINT = "NEURAL_S3_ENDPOINT";
    /** The mount path of the files {@code accessKey} and {@code secretKey}. Absent: requests are anonymous. */
    public static final String S3_CREDENTIALS = "NEURAL_S3_CREDENTIALS";

    private NeuralVariables() {}
}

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

    private NeuralVariables() {}
}

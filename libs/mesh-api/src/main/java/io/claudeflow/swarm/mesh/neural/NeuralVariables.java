package io.claudeflow.swarm.mesh.neural;

import java.net.URI;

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
    /** {@code true}: the service loads nothing before the first picture, and the other services of the swarm cannot use it. */
    public static final String ONLY_RECOGNITION = "NEURAL_ONLY_RECOGNITION";
    /** A folder with the built-in models for text recognition, which are then not fetched from the hub. */
    public static final String RECOGNITION_MODELS = "SWARM_RECOGNITION_MODELS";

    private NeuralVariables() {}

    /** Whether the text is an address that the service accepts as {@code HF_ENDPOINT}. */
    public static boolean isHub(String url) {
        try {
            return url.matches("https?://\\S+") && URI.create(url).getHost() != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}

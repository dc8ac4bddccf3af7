package io.claudeflow.swarm.neural.model;

/**
 * Mean squared errors on held-out data, of a trained model and of the version that served then.
 *
 * @param samples the number of held-out samples
 */
public record Comparison(int samples, double error, int servingVersion, double servingError) {
    public boolean better() {
        return error < servingError;
    }
}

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

    /** Over the samples of both. */
    public Comparison plus(Comparison other) {
        int all = samples + other.samples;
        return new Comparison(all, (samples * error + other.samples * other.error) / all, servingVersion,
                (samples * servingError + other.samples * other.servingError) / all);
    }
}

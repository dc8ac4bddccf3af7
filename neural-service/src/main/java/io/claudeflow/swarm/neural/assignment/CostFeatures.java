package io.claudeflow.swarm.neural.assignment;

import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/** The input of an optimization model, whose output is the logarithm of seconds. Stored models depend on this layout. */
public final class CostFeatures {
    private static final int NUMERIC = 3;

    private CostFeatures() {}

    public static void check(String field, NeuralCommand.Task task) {
        Limits.range(field + ".size", task.size(), 1e-6, 1e12);
    }

    public static void check(String field, NeuralCommand.Agent agent) {
        Limits.range(field + ".load", agent.load(), 0, 1e6);
    }

    /** Names and types are hashed (Weinberger et al., 2009); each to two places, so that a collision in one does no harm. */
    public static float[] of(NeuralCommand.Task task, NeuralCommand.Agent agent) {
        var features = new float[ModelType.COST_FEATURES];
        features[0] = 1;
        features[1] = (float) Math.log(task.size());
        features[2] = (float) Math.log1p(agent.load());
        for (var word : List.of("task " + task.type(), "agent " + agent.name(),
                task.type() + " by type " + agent.type(), task.type() + " by " + agent.name())) {
            var checksum = new CRC32C();
            checksum.update(word.getBytes(StandardCharsets.UTF_8));
            for (int half : new int[]{(int) checksum.getValue() & 0xffff, (int) checksum.getValue() >>> 16}) {
                features[NUMERIC + half / 2 % (features.length - NUMERIC)] += half % 2 == 0 ? 1 : -1;
            }
        }
        return features;
    }
}

package io.claudeflow.swarm.neural.recognition;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes the recognition model's output, which has the probability of each class for each step along a line. Repeated classes count once, and the blank
 * class separates them: best path decoding in Graves et al., "Connectionist Temporal Classification", 2006, section 3.2.
 */
final class LineSteps {
    private static final int BLANK = 0;
    /** The blank often beats the space in a narrow gap, which would join a date with its time. A space of this probability is therefore written too. */
    private static final float LIKELY_SPACE = 0.15f;

    /**
     * @param best the most probable class
     * @param probability of that class
     * @param space the probability of the space
     */
    record Step(int best, float probability, float space) {}

    private LineSteps() {}

    /** Throws InferenceFailed unless the output has that many steps and classes. */
    static List<Step> of(Tensor output, int count, int classes) {
        var expected = new long[]{1, count, classes};
        if (!Arrays.equals(output.shape(), expected)) {
            throw new SwarmException(NeuralCodes.INFERENCE_FAILED, "the model that recognises text gave the shape "
                    + Arrays.toString(output.shape()) + " instead of " + Arrays.toString(expected));
        }
        var values = output.buffer().asFloatBuffer();
        var steps = new ArrayList<Step>(count);
        for (int step = 0; step < count; step++) {
            steps.add(step(values.slice(step * classes, classes)));
        }
        return steps;
    }

    /** The probabilities add up to 1, so the search ends when the remaining classes cannot beat the best one. The blank and ASCII come first. */
    private static Step step(FloatBuffer probabilities) {
        int best = probabilities.limit() - 1;
        float space = probabilities.get(best);
        float highest = space;
        float remaining = 1 - space;
        for (int at = 0; at < probabilities.limit() - 1 && remaining > highest; at++) {
            float probability = probabilities.get(at);
            remaining -= probability;
            if (probability > highest) {
                best = at;
                highest = probability;
            }
        }
        return new Step(best, highest, space);
    }

    /** The middle of the longest run of blanks between two indexes, where a line can be cut without cutting a character. */
    static int quietest(List<Step> steps, int from, int to) {
        int middle = to;
        int longest = 0;
        int run = 0;
        for (int at = from; at < to; at++) {
            run = steps.get(at).best() == BLANK ? run + 1 : 0;
            if (run > longest) {
                longest = run;
                middle = at - run / 2;
            }
        }
        return middle;
    }

    static Reading decode(Box box, List<Step> steps, List<String> characters) {
        var text = new StringBuilder();
        float sum = 0;
        int count = 0;
        float space = 0;
        int previous = BLANK;
        for (var step : steps) {
            var character = characters.get(step.best());
            if (character.isBlank()) {
                space = Math.max(space, step.best() == BLANK ? step.space() : 1);
            } else if (step.best() != previous) {
                if (!text.isEmpty() && (space == 1 || space >= LIKELY_SPACE && !besideSeparator(text, character))) {
                    text.append(' ');
                }
                text.append(character);
                sum += step.probability();
                count++;
                space = 0;
            }
            previous = step.best();
        }
        return new Reading(box, text.toString(), count == 0 ? 0 : sum / count);
    }

    /** A point or a comma has much room around it in a font of fixed width, and a space there would split an amount. */
    private static boolean besideSeparator(CharSequence text, String next) {
        return ".,".indexOf(text.charAt(text.length() - 1)) >= 0 || ".,".contains(next);
    }
}

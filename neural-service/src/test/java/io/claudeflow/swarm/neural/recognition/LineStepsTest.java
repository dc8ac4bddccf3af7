package io.claudeflow.swarm.neural.recognition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.neural.Tensor;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineStepsTest {
    private static final List<String> CLASSES = List.of("", "1", "8", ".", " ");

    /** In the steps, {@code _} is a blank, {@code ?} a blank that is nearly a space, and {@code s} a space. */
    @ParameterizedTest
    @CsvSource({"_11_1_88_, 118", "s1ss_s8s, 1 8", "18_?_11, 18 1", "?1?.?8?, 1.8", "1.s8, 1. 8", "_s_, ''"})
    void repeatsCountOnceAndALikelySpaceIsWrittenExceptInAnAmount(String steps, String text) {
        assertEquals(text, LineSteps.decode(new Box(0, 0, 1, 1, 0), steps(steps), CLASSES).text());
    }

    @Test
    void eachStepGetsItsMostProbableClass() {
        var output = Tensor.of("y", new float[]{0.3f, 0.1f, 0.1f, 0.4f, 0.1f, 0.2f, 0.1f, 0.1f, 0.1f, 0.5f}, 1, 2, 5);

        assertEquals(List.of(new LineSteps.Step(3, 0.4f, 0.1f), new LineSteps.Step(4, 0.5f, 0.5f)),
                LineSteps.of(output, 2, 5));
    }

    @Test
    void aLineIsCutInItsWidestGap() {
        assertEquals(4, LineSteps.quietest(steps("1_8___1__8"), 0, 10));
    }

    private static List<LineSteps.Step> steps(String steps) {
        return steps.chars().mapToObj(step -> switch (step) {
            case '_' -> new LineSteps.Step(0, 1, 0);
            case '?' -> new LineSteps.Step(0, 0.6f, 0.4f);
            case 's' -> new LineSteps.Step(4, 1, 1);
            default -> new LineSteps.Step(CLASSES.indexOf(Character.toString(step)), 1, 0);
        }).toList();
    }
}

package io.claudeflow.swarm.neural.assignment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentStepsTest {
    private final RecentSteps recent = new RecentSteps();

    private static List<StepDuration> steps(int from, int until) {
        return IntStream.range(from, until).mapToObj(n -> new StepDuration("import", "a", "coder", 1, n)).toList();
    }

    @Test
    void aGrowingListIsNotCountedTwice() {
        recent.update(steps(0, 10));

        assertEquals(steps(0, 10), recent.update(steps(0, 10)));
        assertEquals(steps(0, 30), recent.update(steps(0, 30)));
    }

    @Test
    void theStepsOfANewLeaderAreAppended() {
        recent.update(steps(0, 5));
        assertEquals(steps(0, 5), recent.update(List.of()));
        recent.update(steps(5, 1_005));

        assertEquals(steps(45, 1_045), recent.update(steps(1_005, 1_045)));
        assertEquals(steps(80, 1_080), recent.update(steps(1_005, 1_080)));
    }
}

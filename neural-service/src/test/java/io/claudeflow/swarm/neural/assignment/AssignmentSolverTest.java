package io.claudeflow.swarm.neural.assignment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AssignmentSolverTest {
    @Test
    void noOtherPlanIsBetter() {
        var random = new Random(1);
        for (int run = 0; run < 200; run++) {
            int agents = random.nextInt(1, 4);
            var seconds = Stream.generate(() -> random.ints(agents, 1, 20).asDoubleStream().toArray())
                    .limit(random.nextInt(7))
                    .toArray(double[][]::new);
            double best = IntStream.range(0, Math.powExact(agents, seconds.length))
                    .mapToDouble(plan -> total(seconds,
                            IntStream.range(0, seconds.length)
                                    .map(task -> plan / Math.powExact(agents, task) % agents)
                                    .toArray()))
                    .min()
                    .orElseThrow();
            assertEquals(best, total(seconds, AssignmentSolver.solve(seconds, agents)), Arrays.deepToString(seconds));
        }
    }

    /** Of each two tasks at one agent, the shorter one delays the other. */
    private static double total(double[][] seconds, int[] plan) {
        double total = 0;
        for (int one = 0; one < plan.length; one++) {
            for (int other = 0; other <= one; other++) {
                total += plan[one] == plan[other] ? Math.min(seconds[one][plan[one]], seconds[other][plan[one]]) : 0;
            }
        }
        return total;
    }
}

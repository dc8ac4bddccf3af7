package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class CallLimitTest {
    private final CallLimit limit = new CallLimit(true);
    private final SplittableRandom random = new SplittableRandom(1);
    private long ids;
    private long now;

    private record Answer(long id, long at) {}

    /** Keeps as many calls in flight as the limit allows, and returns its mean. The function gives the time of the answer to a call that starts now. */
    private double run(int calls, double refusedShare, LongUnaryOperator answeredAt) {
        var inFlight = new PriorityQueue<>(Comparator.comparingLong(Answer::at).thenComparingLong(Answer::id));
        long sum = 0;
        for (int sent = 0; sent < calls || !inFlight.isEmpty();) {
            for (; sent < calls && inFlight.size() < limit.allowed(0); sent++) {
                limit.started(++ids, "task", 0, now);
                inFlight.add(new Answer(ids, answeredAt.applyAsLong(now)));
                sum += limit.allowed(0);
            }
            var answer = inFlight.remove();
            now = answer.at();
            if (random.nextDouble() < refusedShare) {
                limit.refused(answer.id(), now);
            } else {
                limit.answered(answer.id(), now);
            }
        }
        return (double) sum / calls;
    }

    @Test
    void aProviderThatKeepsUpGetsTheMaximumHoweverItsAnswersVary() {
        assertEquals(256, run(2_000, 0, start -> start + 5_000));
        assertEquals(256, run(20_000, 0, start -> start + (long) (3_000 * Math.exp(random.nextGaussian()))));
        assertTrue(run(20_000, 0.05, start -> start + random.nextLong(4_000, 6_000)) > 245);
        assertEquals(500, new CallLimit(true).allowed(500));
    }

    @Test
    void aServerThatQueuesGetsFewCalls() {
        var free = new long[1];
        run(600, 0, start -> free[0] = Math.max(free[0], start) + random.nextLong(1_000, 3_000));
        assertTrue(limit.allowed(0) < 32, () -> "" + limit.allowed(0));
    }

    @Test
    void refusalsLowerTheLimitAndAnswersRaiseItAgain() {
        run(300, 1, start -> start + 10);
        assertEquals(1, limit.allowed(500));
        run(600, 0, start -> start + 1_000);
        assertEquals(256, limit.allowed(0));
        assertFalse(limit.isIdle(now + 1_000));
        assertTrue(limit.isIdle(now + 61_000));
    }
}

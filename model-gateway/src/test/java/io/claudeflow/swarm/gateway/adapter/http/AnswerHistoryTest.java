package io.claudeflow.swarm.gateway.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AnswerHistoryTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final Duration PAUSE = Duration.ofSeconds(8);

    @Test
    void aGuessedPauseEndsWhenTheOldestAnsweredRequestIsAMinuteOld() {
        var answers = new AnswerHistory();
        answers.answered(0, 5 * SECOND);

        assertEquals(PAUSE, answers.shorten(PAUSE, 10 * SECOND));
        assertEquals(Duration.ofMillis(3_250), answers.shorten(PAUSE, 57 * SECOND));
        assertEquals(Duration.ofMillis(250), answers.shorten(PAUSE, 61 * SECOND));
        assertEquals(PAUSE, answers.shorten(PAUSE, 63 * SECOND));
    }
}

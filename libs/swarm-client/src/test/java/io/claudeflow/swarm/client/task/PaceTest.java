package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.agent.WaitMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PaceTest {
    private final Pace pace = new Pace();

    private String at(int seconds, int done, int calls, boolean waits) {
        return at(seconds, done, calls, waits ? WaitMessage.of("model gateway", "a rate limit") : "");
    }

    private String at(int seconds, int done, int calls, String wait) {
        pace.observe(done, 600, calls, wait, Duration.ofSeconds(seconds).toNanos());
        return pace.left();
    }

    @Test
    void fiftyCallsAMinuteAreEstimatedFromTheFirstBurst() {
        assertEquals("", at(0, 0, 0, false));
        assertEquals("", at(1, 50, 50, false));
        assertEquals("about 11 minutes left", at(6, 50, 50, true));
        assertEquals("about 11 minutes left", at(59, 50, 50, true));
        assertEquals("about 10 minutes left", at(61, 100, 100, false));
    }

    @Test
    void picturesAreEstimatedWithoutCallsAndWithoutTheTimeOfTheFetch() {
        var reads = WaitMessage.of(WaitMessage.NEURAL_SERVICE, WaitMessage.RECOGNIZES);
        assertEquals("", at(0, 0, 0, WaitMessage.of(WaitMessage.NEURAL_SERVICE, WaitMessage.FETCHES)));
        assertEquals("", at(300, 100, 0, reads));
        assertEquals("", at(304, 102, 0, reads));
        assertEquals("about 16 minutes left", at(320, 110, 0, reads));
        assertEquals("", at(1_290, 595, 0, reads));
    }

    @Test
    void reusedAnswersSayNothingAboutThePace() {
        assertEquals("", at(0, 0, 0, true));
        assertEquals("", at(0, 300, 0, true));
        assertEquals("about 5 minutes left", at(1, 350, 50, true));
    }
}

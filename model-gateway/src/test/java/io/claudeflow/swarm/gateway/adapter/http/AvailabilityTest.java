package io.claudeflow.swarm.gateway.adapter.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class AvailabilityTest {
    private final Availability provider = new Availability();

    private static long at(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    private void failEachSecond(int from, int to, boolean connected, IntFunction<String> step) {
        for (int second = from; second <= to; second++) {
            provider.failed(step.apply(second), connected, "refused", at(second));
        }
    }

    @Test
    void anAddressWithoutAServerIsGivenUpAfterHalfAMinuteAndThenProbed() {
        failEachSecond(0, 29, false, _ -> "row");
        assertEquals(Optional.empty(), provider.outage(at(29)));
        failEachSecond(30, 30, false, _ -> "row");
        assertEquals(Optional.of("refused"), provider.outage(at(31)));
        assertEquals(Optional.empty(), provider.outage(at(34)));
        failEachSecond(34, 34, false, _ -> "another row");
        assertEquals(Optional.of("refused"), provider.outage(at(34)));
    }

    @Test
    void errorsAreAnOutageOnlyIfTheyAffectSeveralSteps() {
        failEachSecond(0, 40, true, _ -> "a prompt that crashes the server");
        assertEquals(Optional.empty(), provider.outage(at(40)));
        failEachSecond(41, 45, true, second -> "row " + second);
        assertEquals(Optional.of("refused"), provider.outage(at(45)));
    }

    @Test
    void anAnswerOrAPauseLetsTheTimeBeginAgain() {
        failEachSecond(0, 30, false, _ -> "row");
        provider.responded();
        failEachSecond(31, 40, false, _ -> "row");
        assertEquals(Optional.empty(), provider.outage(at(40)));
        failEachSecond(200, 201, false, _ -> "row");
        assertEquals(Optional.empty(), provider.outage(at(201)));
    }

    @Test
    void aServerThatWorksOnOtherRequestsIsOnlyBusy() {
        failEachSecond(0, 29, true, second -> "row " + second);
        provider.working(at(29));
        failEachSecond(30, 40, true, second -> "row " + second);
        assertEquals(Optional.empty(), provider.outage(at(40)));
    }

    @Test
    void aRateLimitExplainsWaitsAlsoBetweenAnswers() {
        provider.limited(at(0));
        provider.responded();
        assertEquals(Optional.of("limits the rate of calls"), provider.delay(at(60)));
        assertEquals(Optional.empty(), provider.delay(at(600)));
    }
}

package io.claudeflow.swarm.memory.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.mesh.token.Caller;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestRatesTest {
    private static final Caller GREEDY = new Caller.Agent("demo-coder-0", Set.of("demo-coder-0"));
    private static final Caller MODEST = new Caller.Agent("demo-coder-1", Set.of("demo-coder-1"));

    private final AtomicLong now = new AtomicLong(-5);

    private static int taken(RequestRates rates, Caller caller) {
        for (int taken = 0; taken < 1_000; taken++) {
            try {
                rates.take(caller);
            } catch (SwarmException e) {
                assertEquals(MemoryCodes.TOO_MANY_REQUESTS, e.code());
                return taken;
            }
        }
        return 1_000;
    }

    @Test
    void anAgentHasItsShareAndTakesNothingFromOthers() {
        var rates = new RequestRates(100, now::get);
        assertEquals(101, taken(rates, GREEDY));
        assertEquals(101, taken(rates, MODEST));
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(100));
        assertEquals(10, taken(rates, GREEDY));
        now.addAndGet(TimeUnit.HOURS.toNanos(1));
        assertEquals(101, taken(rates, GREEDY));
    }

    @Test
    void whoeverMayAskAsOftenAsHeLikesDoes() {
        assertEquals(1_000, taken(new RequestRates(0, now::get), GREEDY));
        assertEquals(1_000, taken(new RequestRates(1, now::get), new Caller.Person("demo-user")));
        var rates = new RequestRates(1, now::get);
        rates.take(GREEDY);
        rates.take(GREEDY);
        assertThrows(SwarmException.class, () -> rates.take(GREEDY));
    }
}

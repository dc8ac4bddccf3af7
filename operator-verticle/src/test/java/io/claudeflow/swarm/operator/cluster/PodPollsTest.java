package io.claudeflow.swarm.operator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PodPollsTest {
    private static final Instant START = Instant.EPOCH;

    @Test
    void manyWaitingSwarmsShareTwoChecksASecond() {
        var polls = new PodPolls();
        assertEquals(Duration.ofSeconds(5), polls.next("0", START));

        IntStream.range(1, 500).forEach(uid -> polls.next(String.valueOf(uid), START));
        assertEquals(Duration.ofSeconds(250), polls.next("0", START));

        IntStream.range(1, 500).forEach(uid -> polls.end(String.valueOf(uid)));
        assertEquals(Duration.ofSeconds(5), polls.next("0", START));
    }

    @Test
    void aNewSwarmIsCheckedSoonBesideManyThatHaveWaitedForLong() {
        var polls = new PodPolls();
        IntStream.range(1, 500).forEach(uid -> polls.next(String.valueOf(uid), START));
        var later = START.plus(Duration.ofHours(1));

        assertEquals(Duration.ofSeconds(5), polls.next("new", later));
        assertEquals(Duration.ofSeconds(250), polls.next("1", later));
        assertEquals(Duration.ofSeconds(5), polls.next("new", later.plusSeconds(120)));
        assertEquals(Duration.ofSeconds(250), polls.next("new", later.plusSeconds(125)));
    }
}

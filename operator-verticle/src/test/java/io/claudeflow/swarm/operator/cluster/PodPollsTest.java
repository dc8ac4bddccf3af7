package io.claudeflow.swarm.operator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PodPollsTest {
    @Test
    void manyWaitingSwarmsShareTwoChecksASecond() {
        var polls = new PodPolls();
        assertEquals(Duration.ofSeconds(5), polls.next("0"));

        IntStream.range(1, 500).forEach(uid -> polls.next(String.valueOf(uid)));
        assertEquals(Duration.ofSeconds(250), polls.next("0"));

        IntStream.range(1, 500).forEach(uid -> polls.end(String.valueOf(uid)));
        assertEquals(Duration.ofSeconds(5), polls.next("0"));
    }
}

package io.claudeflow.swarm.agent.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboxTest {
    private final List<String> heard = new ArrayList<>();
    private long now;
    private final Inbox inbox = new Inbox(() -> now);

    private static IncomingMessage incoming(String id, String topic) {
        return new IncomingMessage(id, "coder-1", topic, id, false);
    }

    private Inbox.Reader reader(String topic, boolean waits) {
        return new Inbox.Reader(topic, () -> waits, incoming -> heard.add(incoming.text()));
    }

    @Test
    void eachLetterIsReadOnceByTheFirstWhoAsksForItsTopic() {
        inbox.read(reader("a", true));
        inbox.read(reader("a", false));
        inbox.put(incoming("1", "b"));
        inbox.put(incoming("2", "a"));
        inbox.put(incoming("3", "a"));
        inbox.put(incoming("2", "a"));
        assertEquals(List.of("2"), heard, "whoever waits no more is passed over");
        inbox.read(reader("a", true));
        inbox.read(reader("b", true));
        inbox.read(reader("a", true));
        assertEquals(List.of("2", "3", "1"), heard);
    }

    @Test
    void whatNobodyReadsMakesRoomInTime() {
        for (int n = 0; n < Inbox.MAX_MESSAGES; n++) {
            assertTrue(inbox.put(incoming("l" + n, "")));
        }
        assertFalse(inbox.put(incoming("more", "")));
        now = Inbox.KEPT_MILLIS;
        assertTrue(inbox.put(incoming("more", "")));
        inbox.read(reader("", true));
        assertEquals(List.of("more"), heard);
    }
}

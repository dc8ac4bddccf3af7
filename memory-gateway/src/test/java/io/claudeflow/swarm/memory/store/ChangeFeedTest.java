package io.claudeflow.swarm.memory.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.memory.entry.Changed;
import io.claudeflow.swarm.memory.entry.Changed.Kind;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import java.time.Instant;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChangeFeedTest {
    private final ChangeFeed feed = new ChangeFeed();

    private void change(@Nullable String position) {
        var entry = Entry.first(new Value("text/plain", new byte[0]), Labels.NONE, "agent/a", Instant.EPOCH, null);
        feed.changed(new Changed(Kind.WRITTEN, new EntryId("n", "k"), 1, () -> new Stored(entry, 1, 1), position));
    }

    @Test
    void aReaderGoesOnWhereHeWas() {
        change(null);
        change("p1");
        change("p2");
        assertEquals(OptionalLong.of(2), feed.after("p1"));
        assertNotNull(feed.at(2));
        assertEquals("p2", feed.position());
        assertEquals(OptionalLong.empty(), feed.after("p3"));
    }

    @Test
    void whoeverIsTooSlowSeesThatSomethingIsMissing() {
        for (int n = 0; n <= ChangeFeed.MAX_CHANGES; n++) {
            change("p" + n);
        }
        assertNull(feed.at(0));
        assertNotNull(feed.at(1));
        assertEquals(OptionalLong.empty(), feed.after("p0"));
        assertEquals(OptionalLong.of(2), feed.after("p1"));
    }

    @Test
    void whatWasMissedIsMissingForAll() {
        change("p0");
        long next = feed.end();
        feed.missed();
        assertNull(feed.at(next));
        assertEquals(OptionalLong.empty(), feed.after("p0"));
        change("p5");
        assertNull(feed.at(next));
        assertEquals(OptionalLong.of(feed.end()), feed.after("p5"));
    }
}

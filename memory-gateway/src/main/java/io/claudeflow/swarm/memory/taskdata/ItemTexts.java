package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the texts of items. Tasks own them as they own {@link Results}, so a text goes with its last task, and earlier when room is
 * needed. A script has the token of its agent, so the first text for a content is never replaced, and no agent may read it. Only
 * a text that seems to lack a picture gives way, and only to a text that has all of its pages.
 *
 * <p>It also stores readings, which save a later step the work on the same document. An agent cannot list them, and reads one only with its key.
 */
public final class ItemTexts {
    private static final Labels LABELS = new Labels("item-text", List.of(), TaskEntries.NO_AGENT, 0, true, false);
    private static final Labels READING_LABELS = new Labels("reading", List.of(), TaskEntries.NO_AGENT, 0, true, false);
    private static final String READINGS = "readings/";

    /** A page with more characters is no mere stamp on a scan. */
    private static final int MAX_STAMP_CHARS = 200;

    private final TaskEntries entries;
    private final Results results;
    private final Room room;

    public ItemTexts(TaskEntries entries, Results results, Room room) {
        this.results = results;
        this.entries = entries;
        this.room = room;
    }

    /** Stores a text for a task, unless the content has another text. Fails with TooLarge or MemoryFull. */
    public Future<Void> put(String taskUid, String content, byte[] text) {
        if (text.length > StoredText.MAX_BYTES) {
            return Future.failedFuture(new SwarmException(ErrorCode.TOO_LARGE,
                    "the text has " + text.length + " bytes, allowed are " + StoredText.MAX_BYTES));
        }
        var id = new EntryId(StoredText.NAMESPACE, content);
        var value = new Value("text/plain; charset=utf-8", text);
        var now = entries.now();
        var wanted = Entry.first(value, LABELS, TaskEntries.ACCOUNT, now, null);
        return entries.read(id).compose(found -> {
            if (found.isPresent() && !givesWay(found.get(), text)) {
                return Future.succeededFuture();
            }
            // An unchanged text is written too: its new version stops a sweep that has not seen the new owner.
            return room
                    .writeExpendable(text.length, () -> results.addLastingOwner(taskUid, id)
                            .compose(_ -> entries.update(id,
                                    before -> before == null || givesWay(before, text) ? wanted : before)))
                    .mapEmpty();
        });
    }

    /** Stores the JSON of a reading, unless the key has one. It goes with the task that has stored it. Fails with MemoryFull. */
    public Future<Void> putReading(String taskUid, String key, byte[] json) {
        var id = readingId(key);
        var wanted = Entry.first(new Value("application/json", json), READING_LABELS, TaskEntries.ACCOUNT,
                entries.now(), null);
        return room
                .writeExpendable(json.length, () -> results.addLastingOwner(taskUid, id)
                        .compose(_ -> entries.update(id, before -> before == null ? wanted : before)))
                .mapEmpty();
    }

    /** Completes with the JSON of a reading. Empty: no reading has the key. */
    public Future<Optional<byte[]>> findReading(String key) {
        return entries.read(readingId(key)).map(found -> found.map(entry -> entry.value().bytes()));
    }

    private static EntryId readingId(String key) {
        return new EntryId(StoredText.NAMESPACE, READINGS + key);
    }

    private static boolean givesWay(Entry entry, byte[] text) {
        return Arrays.equals(entry.value().bytes(), text)
                || completes(new String(text, StandardCharsets.UTF_8),
                        new String(entry.value().bytes(), StandardCharsets.UTF_8));
    }

    /** Whether a text adds pages to a stored one that has a blank page, or nothing but stamps. A form feed separates pages. */
    static boolean completes(String text, String stored) {
        var before = pages(stored);
        boolean lacksPicture = before.contains("")
                || before.stream().allMatch(page -> page.length() <= MAX_STAMP_CHARS);
        var written = before.stream().filter(page -> !page.isEmpty()).toList();
        var after = pages(text).stream().filter(page -> !page.isEmpty()).toList();
        return lacksPicture && after.size() > written.size() && Set.copyOf(after).containsAll(written);
    }

    private static List<String> pages(String text) {
        return Arrays.stream(text.split("\f", -1)).map(String::strip).toList();
    }

    /** Deletes the oldest texts until so many bytes are freed, or none is left. Completes with the freed bytes. */
    Future<Long> evict(long bytes) {
        return evict("", bytes);
    }

    /** Does the same with the readings alone. */
    Future<Long> evictReadings(long bytes) {
        return evict(READINGS, bytes);
    }

    private Future<Long> evict(String prefix, long bytes) {
        return entries.deleteOldest(new TaskEntries.Range(StoredText.NAMESPACE, prefix, TaskEntries.ACCOUNT), _ -> true,
                bytes);
    }
}

package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores the output of each attempt as the entry {@code UID/STEP/ATTEMPT} of the namespace {@value #NAMESPACE}, which no agent may read. Its
 * type is the length of the text, and its tag identifies the writer.
 */
public final class Logs implements DataKind {
    public static final String NAMESPACE = "swarm.logs";

    private final TaskEntries entries;
    private final Room room;

    public Logs(TaskEntries entries, Room room) {
        this.entries = entries;
        this.room = room;
    }

    /**
     * Stores or replaces a log. Fails with MemoryFull, with NotShared if another caller has written it, or with Forbidden.
     *
     * @param mayBegin false: the caller may only replace a log of its own
     */
    public Future<Void> put(Caller caller, String taskUid, String step, int attempt, byte[] text, boolean mayBegin) {
        var id = new EntryId(NAMESPACE, taskUid + "/" + step + "/" + attempt);
        var labels = new Labels(String.valueOf(text.length), List.of(TaskEntries.writerTag(caller)),
                TaskEntries.NO_AGENT, 0);
        return room.writeExpendable(text.length, () -> entries.update(id, before -> {
            if (before == null && !mayBegin) {
                throw new SwarmException(ErrorCode.FORBIDDEN,
                        "the agent may not begin the log " + id.key() + ", because it has run no step of that task");
            }
            if (before != null && !before.labels().tags().equals(labels.tags())) {
                throw new SwarmException(MemoryCodes.NOT_SHARED, "the log " + id.key() + " belongs to another agent");
            }
            var now = entries.now();
            return Entry.first(new Value("text/plain; charset=utf-8", text), labels, TaskEntries.ACCOUNT, now,
                    now.plus(TaskData.RETENTION));
        })).mapEmpty();
    }

    /** The logs of a task, by step and attempt. */
    public Future<List<StoredLog>> list(String taskUid) {
        var logs = new ArrayList<StoredLog>();
        return entries.scan(new TaskEntries.Range(NAMESPACE, taskUid + "/", TaskEntries.ACCOUNT), "", page -> {
            page.stream()
                    .filter(log -> !log.stored().entry().expired(entries.now()))
                    .map(Logs::described)
                    .forEach(logs::add);
            return Future.succeededFuture(true);
        })
                .map(_ -> logs.stream()
                        .sorted(Comparator.comparing(StoredLog::step).thenComparing(StoredLog::attempt))
                        .toList());
    }

    private static StoredLog described(Listed log) {
        var segments = log.id().key().split("/", -1);
        return new StoredLog(segments[1], Integer.parseInt(segments[2]),
                Long.parseLong(log.stored().entry().labels().type()), log.stored().entry().updated());
    }

    /** The texts of those of the logs that exist, by their names. */
    public Future<Map<String, String>> read(String taskUid, List<String> names) {
        var texts = new HashMap<String, String>();
        return Batches.run(names, name -> entries.read(new EntryId(NAMESPACE, taskUid + "/" + name))
                .onSuccess(found -> found
                        .ifPresent(log -> texts.put(name, new String(log.value().bytes(), StandardCharsets.UTF_8)))))
                .map(texts);
    }

    /** Deletes the oldest logs until so many bytes are freed, or none is left. Completes with the freed bytes. */
    Future<Long> evict(long bytes) {
        return entries.deleteOldest(index(), _ -> true, bytes);
    }

    @Override
    public TaskEntries.Range index() {
        return new TaskEntries.Range(NAMESPACE, "", TaskEntries.ACCOUNT);
    }

    @Override
    public String taskUid(Listed log) {
        return log.id().key().split("/", -1)[0];
    }

    @Override
    public Future<Long> drop(List<Listed> logs) {
        return entries.delete(logs);
    }
}

package io.claudeflow.swarm.memory.taskdata;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.memory.access.AccessRules;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores long results and conversations, which several tasks may share. Each owner of one has the empty entry {@code NAMESPACE/KEY/UID} in
 * the namespace {@value #OWNERS}.
 *
 * <p>A writer records the owner and then writes the value. The sweep reads the value's version, then its owners, and deletes only that
 * version. So a value that gains an owner meanwhile stays, whichever gateway writes it.
 *
 * <p>The sweep deletes a value soon after its last owner. Owners and values also expire after a week, except those of a job. The
 * conversations of a table's completed items have no owner, because their key names their task.
 */
public final class Results implements DataKind {
    public static final String OWNERS = "swarm.owners";
    /** Releases before 0.6.0 have stored values under this task if the agent named none. Such a value stays until it expires. */
    public static final String UNKNOWN_TASK = "-";

    /** It counts from the last use, and is enough for a quarterly run that is a week late. */
    static final Duration REUSE_RETENTION = Duration.ofDays(100);
    private static final Duration RENEWAL_INTERVAL = Duration.ofDays(1);
    private static final Change OWNERSHIP = new Change(_ -> new Value("application/octet-stream", new byte[0]), null,
            TaskData.RETENTION, null, TaskEntries.NO_AGENT, 0, null, null);

    private final TaskEntries entries;
    private final Room room;
    private final DataKind conversations = new DataKind() {
        @Override
        public TaskEntries.Range index() {
            return new TaskEntries.Range(TaskData.CONVERSATIONS, "", TaskEntries.ACCOUNT);
        }

        @Override
        public String taskUid(Listed conversation) {
            return conversation.id().key().split("/", 2)[0];
        }

        @Override
        public Future<Long> drop(List<Listed> deleted) {
            return entries.delete(deleted);
        }
    };

    public Results(TaskEntries entries, Room room) {
        this.entries = entries;
        this.room = room;
    }

    /** Stores a value for a task, and renews its expiry. Fails with Invalid, NotShared or MemoryFull. */
    public Future<Memory.Written> put(Caller caller, String taskUid, EntryId id, Change change) {
        var now = entries.now();
        var wanted = new Change(change.value(), change.type(), TaskData.RETENTION,
                List.of(TaskEntries.writerTag(caller)), null, 0,
                change.compression(), change.encryption()).on(null, TaskEntries.ACCOUNT, now);
        checkKey(id, wanted.value());
        if (id.namespace().equals(TaskData.CONVERSATIONS) && isOfItem(wanted)) {
            return room.write(wanted.value().size(),
                    () -> entries.update(id,
                            before -> before == null ? wanted : rewritten(caller, id, before, wanted)));
        }
        var owner = new EntryId(OWNERS, id + "/" + taskUid);
        return room.write(wanted.value().size(),
                () -> entries
                        .update(owner,
                                before -> before != null && before.expires() == null
                                        ? before
                                        : OWNERSHIP.on(null, TaskEntries.ACCOUNT, now))
                        .compose(_ -> entries.update(id,
                                before -> before == null ? wanted : rewritten(caller, id, before, wanted))));
    }

    private static boolean isOfItem(Entry conversation) {
        return TaskData.ITEM_CONVERSATION_TYPE.equals(conversation.labels().type());
    }

    /** Deletes the oldest conversations of completed items until so many bytes are freed, or none is left. Completes with the freed bytes. */
    Future<Long> evictItemConversations(long bytes) {
        return entries.deleteOldest(conversations.index(), listed -> isOfItem(listed.stored().entry()), bytes);
    }

    /** Makes a value last until the task is deleted, and completes with it. Empty: it is gone, or is no data of tasks. */
    public Future<Optional<Entry>> keepWithTask(String taskUid, EntryId id) {
        var owner = new EntryId(OWNERS, id + "/" + taskUid);
        return entries.read(id).compose(found -> {
            var value = found.filter(entry -> entry.owner().equals(TaskEntries.ACCOUNT));
            if (value.isEmpty()) {
                return Future.succeededFuture(value);
            }
            return entries.read(owner)
                    .compose(
                            known -> known.isPresent() && known.get().expires() == null && value.get().expires() == null
                                    ? Future.succeededFuture()
                                    : addLastingOwner(taskUid, id)
                                            .compose(_ -> entries.update(id,
                                                    before -> lasting(before == null ? value.get() : before))))
                    .map(value);
        });
    }

    /** Records that a task needs a value until the task is deleted. Write the value afterwards. */
    Future<Memory.Written> addLastingOwner(String taskUid, EntryId id) {
        return entries.update(new EntryId(OWNERS, id + "/" + taskUid),
                _ -> lasting(OWNERSHIP.on(null, TaskEntries.ACCOUNT, entries.now())));
    }

    private static Entry lasting(Entry entry) {
        return new Entry(entry.value(), entry.labels(), entry.owner(), entry.created(), entry.updated(), null);
    }

    /** The archived conversations of a task. */
    public Future<List<EntryId>> conversations(String taskUid) {
        var ids = new ArrayList<EntryId>();
        return entries
                .scan(new TaskEntries.Range(TaskData.CONVERSATIONS, taskUid + "/", TaskEntries.ACCOUNT), "", page -> {
                    page.forEach(listed -> ids.add(listed.id()));
                    return Future.succeededFuture(true);
                })
                .map(ids);
    }

    /** All archived conversations, also those without an owner. */
    DataKind conversations() {
        return conversations;
    }

    /** Stores the result of an item. It belongs to no task, so only its expiry or a person deletes it. Fails with MemoryFull. */
    public Future<Memory.Written> keepForReuse(String key, Value value) {
        var entry = new Change(_ -> value, "item-result", REUSE_RETENTION, null, null, 0, null, null).on(null,
                TaskEntries.ACCOUNT, entries.now());
        return room.write(value.size(),
                () -> entries.update(new EntryId(ItemSettings.REUSE_NAMESPACE, key), _ -> entry));
    }

    /** Whether {@link #renewForReuse} would write the entry. */
    public boolean needsRenewal(Entry kept) {
        return kept.expires() instanceof Instant expires
                && expires.isBefore(entries.now().plus(REUSE_RETENTION).minus(RENEWAL_INTERVAL));
    }

    /** Renews the expiry of an item's result, which a step has just read. It writes at most once a day. */
    public Future<Boolean> renewForReuse(EntryId id) {
        var renewed = entries.now().plus(REUSE_RETENTION);
        return entries.head(id)
                .compose(found -> found.map(Listed::stored)
                        .filter(stored -> needsRenewal(stored.entry()))
                        .map(stored -> entries.expire(id, stored.version(), renewed))
                        .orElseGet(() -> Future.succeededFuture(false)));
    }

    /** Whether the memory has the long result with this SHA-256. */
    public Future<Boolean> has(String digest) {
        return entries.head(new EntryId(AgentVariables.RESULTS, digest))
                .map(found -> found.filter(head -> !head.stored().entry().expired(entries.now())).isPresent());
    }

    /** The long result with this SHA-256. Fails with NotFound. */
    public Future<byte[]> read(String digest) {
        var id = new EntryId(AgentVariables.RESULTS, digest);
        return entries.read(id)
                .map(found -> found.map(Entry::value)
                        .filter(value -> resultId(value).equals(id))
                        .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND,
                                "the memory no longer has the long result " + id
                                        + ": it has expired after a week, or was lost; run the task again"))
                        .bytes());
    }

    private static EntryId resultId(Value value) {
        return new EntryId(AgentVariables.RESULTS, HexFormat.of().formatHex(Sha256.digest().digest(value.bytes())));
    }

    private static void checkKey(EntryId id, Value value) {
        if (id.namespace().equals(TaskData.CONVERSATIONS)) {
            return;
        }
        var result = resultId(value);
        if (!id.equals(result)) {
            throw new SwarmException(ErrorCode.INVALID,
                    TaskData.TASK_HEADER + ": " + id + " cannot be data of a task; write this value to "
                            + result + " or to the namespace " + TaskData.CONVERSATIONS);
        }
    }

    /** An entry that was not created as a task's data keeps its account, so that the sweep leaves it alone. */
    private static Entry rewritten(Caller caller, EntryId id, Entry before, Entry wanted) {
        boolean same = AccessRules.mayRead(caller, before)
                && Arrays.equals(before.value().bytes(), wanted.value().bytes());
        boolean own = before.owner().equals(caller.account()) || before.labels().tags().equals(wanted.labels().tags());
        if (!same && !own) {
            throw new SwarmException(MemoryCodes.NOT_SHARED,
                    id + " has another value, which somebody else has written");
        }
        return new Entry(wanted.value(), before.labels(), before.owner(), before.created(), wanted.updated(),
                before.expires() == null ? null : wanted.expires());
    }

    @Override
    public TaskEntries.Range index() {
        return new TaskEntries.Range(OWNERS, "", TaskEntries.ACCOUNT);
    }

    @Override
    public String taskUid(Listed owner) {
        var key = owner.id().key();
        return key.substring(key.lastIndexOf('/') + 1);
    }

    private static EntryId valueOf(Listed owner) {
        var key = owner.id().key();
        return EntryId.parse(key.substring(0, key.lastIndexOf('/')));
    }

    /** The owners are deleted last, so that an interrupted sweep finds their values again. */
    @Override
    public Future<Long> drop(List<Listed> owners) {
        var deleted = Set.copyOf(owners);
        return TaskEntries
                .freeEach(owners.stream().map(Results::valueOf).distinct().toList(), id -> dropUnlessOwned(id, deleted))
                .compose(freed -> entries.delete(owners).map(more -> freed + more));
    }

    private Future<Long> dropUnlessOwned(EntryId id, Set<Listed> deleted) {
        return entries.head(id).compose(found -> {
            if (found.isEmpty() || !found.get().stored().entry().owner().equals(TaskEntries.ACCOUNT)) {
                return Future.succeededFuture(0L);
            }
            var value = found.get();
            var others = new ArrayList<Listed>();
            return entries.scan(new TaskEntries.Range(OWNERS, id + "/", TaskEntries.ACCOUNT), "", owners -> {
                owners.stream().filter(owner -> !deleted.contains(owner)).forEach(others::add);
                return Future
                        .succeededFuture(others.isEmpty() || lasts(value) && others.stream().noneMatch(Results::lasts));
            }).compose(_ -> {
                if (others.isEmpty()) {
                    return entries.delete(List.of(value));
                }
                return lasts(value) && others.stream().noneMatch(Results::lasts)
                        ? entries.expire(id, value.stored().version(), entries.now().plus(TaskData.RETENTION)).map(0L)
                        : Future.succeededFuture(0L);
            });
        });
    }

    private static boolean lasts(Listed listed) {
        return listed.stored().entry().expires() == null;
    }
}

package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.memory.adapter.bus.TaskStores;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.taskdata.Logs;
import io.claudeflow.swarm.memory.taskdata.Results;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.claudeflow.swarm.mesh.memory.StoredText;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What two gateways promise together on every backend: fresh reads, and the room of tasks' data. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoGatewaysContract {
    static final int SIZE = 48 << 20;

    private static final Caller AGENT = new Caller.Agent("a", Set.of("a"));
    private static final byte[] PART = new byte[1 << 20];

    private final MemoryBackend backend;
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();
    private final AtomicInteger questions = new AtomicInteger();
    private volatile Duration clockOffset = Duration.ZERO;
    private volatile boolean operatorDown;
    private ServerProcess server;
    private Gateway one;
    private Gateway other;

    private record Gateway(OpenMemory open, TaskStores data) {
        <T> T ask(Function<TaskStores, Future<T>> call) {
            return open.ask(() -> call.apply(data));
        }

        long write(EntryId id, byte[] value) {
            return open.ask(() -> open.memory.write(AGENT, id, OpenMemory.change(value), Condition.NONE))
                    .stored()
                    .version();
        }

        Optional<Long> version(EntryId id) {
            return open.ask(() -> open.memory.find(AGENT, id)).map(Stored::version);
        }

        void upload(String task, int parts) {
            var run = new Artifacts.Run(task, "task", 1);
            IntStream.range(0, parts).forEach(part -> ask(_ -> data.artifacts().put(run, part, PART)));
            ask(_ -> data.artifacts().complete(run, parts, (long) parts * PART.length));
        }

        /** Uploads archives of one part until one is refused, and returns their number. */
        int fill(String prefix) {
            var stored = new AtomicInteger();
            var refused = assertThrows(SwarmException.class, () -> {
                for (; stored.get() < SIZE / PART.length; stored.incrementAndGet()) {
                    upload(prefix + stored, 1);
                }
            });
            assertEquals(MemoryCodes.FULL, refused.code(), refused::getMessage);
            assertTrue(refused.getMessage().contains("leaves a fifth"), refused::getMessage);
            return stored.get();
        }

        String result(String task, int length) {
            var value = new byte[length];
            var digest = HexFormat.of().formatHex(Sha256.digest().digest(value));
            ask(_ -> data.results().put(AGENT, task, new EntryId("results", digest), OpenMemory.change(value)));
            return digest;
        }
    }

    TwoGatewaysContract(MemoryBackend backend) {
        this.backend = backend;
    }

    /** Starts a server with a limit of {@link #SIZE}. */
    abstract ServerProcess server(Path folder);

    @BeforeAll
    void start(@TempDir Path folder) {
        server = server(folder);
        one = gateway(new OpenMemory(backend, server));
        other = gateway(new OpenMemory(backend, server));
    }

    private Gateway gateway(OpenMemory open) {
        return new Gateway(open, TaskStores.of(open.cache, open.memory, new TaskDirectory() {
            @Override
            public Future<Boolean> mayWriteLogs(String taskUid, String agent) {
                return Future.succeededFuture(true);
            }

            @Override
            public Future<Void> requireHolder(String taskUid, String agent) {
                return Future.succeededFuture();
            }

            @Override
            public Future<Set<String>> deleted(Set<String> taskUids) {
                questions.incrementAndGet();
                if (operatorDown) {
                    return Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "the operator is down"));
                }
                return Future.succeededFuture(taskUids.stream().filter(deleted::contains).collect(Collectors.toSet()));
            }

            @Override
            public Future<List<SpareUploads.Upload>> spareUploads(Set<String> names) {
                return Future.succeededFuture(List.of());
            }

            @Override
            public Future<Optional<HivemindReply.Artifacts>> artifacts(String taskUid, Set<String> subtasks) {
                return Future.succeededFuture(Optional.empty());
            }
        }, null, null, () -> Instant.now().plus(clockOffset)));
    }

    @AfterEach
    void clear() {
        clockOffset = Duration.ZERO;
        deleted.clear();
        operatorDown = false;
        for (var namespace : List.of("user", "results", Artifacts.NAMESPACE, Logs.NAMESPACE, Results.OWNERS,
                TaskData.CONVERSATIONS, StoredText.NAMESPACE)) {
            var all = list(namespace, "");
            one.ask(_ -> Batches.run(all, entry -> one.open.cache.delete(entry.id(), entry.stored().version())));
        }
        one.ask(_ -> one.open.cache.compact());
        one = gateway(one.open);
        other = gateway(other.open);
    }

    @AfterAll
    void stop() {
        one.open.close();
        other.open.close();
        server.close();
    }

    private List<Listed> list(String namespace, String prefix) {
        return one.ask(_ -> one.open.cache.list(namespace, prefix, "", 10_000));
    }

    private List<Integer> logs(String task) {
        return one.ask(data -> data.logs().list(task)).stream().map(StoredLog::attempt).toList();
    }

    private boolean hasResult(String digest) {
        return one.ask(data -> data.results().has(digest));
    }

    @Test
    void aReadSeesWhatTheOtherGatewayHasJustAcknowledged() {
        var id = new EntryId("user", "fresh");
        for (int round = 0; round < 100; round++) {
            var written = Optional.of(one.write(id, new byte[8]));
            assertEquals(written, other.version(id));
            assertEquals(written, other.version(id));
            if (round % 3 == 0) {
                one.ask(_ -> one.open.memory.delete(AGENT, id, Condition.NONE));
                assertEquals(Optional.empty(), other.version(id));
            }
        }
        assertEquals(backend != MemoryBackend.HAZELCAST, other.open.cache.hits() > 0);
    }

    @Test
    void artifactsLeaveRoomForEntriesAndGoOnlyWithTheirTask() {
        var elsewhere = CompletableFuture.supplyAsync(() -> other.fill("b"));
        int stored = one.fill("a") + elsewhere.join();

        IntStream.range(0, SIZE / 10 / 100_000)
                .forEach(n -> one.write(new EntryId("user", "e" + n), new byte[100_000]));

        assertTrue(stored > SIZE / PART.length / 3, () -> stored + " parts");
        assertEquals(stored, list(Artifacts.NAMESPACE, "parts/").size());
        deleted.addAll(one.ask(data -> data.artifacts().owners()));
        other.upload("next", 3);
    }

    @Test
    void theConversationsOfCompletedItemsGiveWayAndOthersStay() {
        var needed = conversation("live/task", TaskData.CONVERSATION_TYPE);
        var items = IntStream.range(0, 100)
                .mapToObj(item -> conversation("live/item-" + item, TaskData.ITEM_CONVERSATION_TYPE))
                .toList();

        assertFalse(other.version(items.getFirst()).isPresent());
        assertTrue(other.version(items.getLast()).isPresent());
        assertTrue(other.version(needed).isPresent());
    }

    @Test
    void theTextOfADocumentGoesWithItsLastTaskAndKeptAnswersStay() {
        List.of("may", "june").forEach(task -> one.ask(data -> data.texts().put(task, "shared", new byte[100])));
        one.ask(data -> data.texts().put("may", "own", new byte[100]));
        var conversation = conversation("may/item", TaskData.ITEM_CONVERSATION_TYPE);
        one.ask(data -> data.results().keepForReuse("answer", new Value("text/plain", new byte[1])));

        deleted.add("may");
        other.ask(data -> data.sweep().round());
        assertEquals(List.of("shared"), list(StoredText.NAMESPACE, "").stream().map(text -> text.id().key()).toList());
        assertFalse(other.version(conversation).isPresent());

        deleted.add("june");
        other.ask(data -> data.sweep().round());
        assertEquals(List.of(), list(StoredText.NAMESPACE, ""));
        assertEquals(List.of(), list(Results.OWNERS, ""));
        assertEquals(1, list(ItemSettings.REUSE_NAMESPACE, "").size());
    }

    @Test
    void aReadingIsNotReplacedAndGoesWithTheTaskThatHasStoredIt() {
        one.ask(data -> data.texts().putReading("may", "key", new byte[1]));
        one.ask(data -> data.texts().putReading("may", "key", new byte[2]));
        assertEquals(1, other.ask(data -> data.texts().findReading("key")).orElseThrow().length);

        deleted.add("may");
        other.ask(data -> data.sweep().round());

        assertFalse(one.ask(data -> data.texts().findReading("key")).isPresent());
        assertEquals(List.of(), list(Results.OWNERS, ""));
    }

    @Test
    void readingsGoBeforeOlderConversationsAndTexts() {
        var conversation = conversation("live/item", TaskData.ITEM_CONVERSATION_TYPE);
        one.ask(data -> data.texts().put("live", "text", new byte[100]));
        IntStream.range(0, 60).forEach(n -> one.ask(data -> data.texts().putReading("live", "key" + n, PART)));
        other.ask(data -> data.sweep().round());

        assertFalse(one.ask(data -> data.texts().findReading("key0")).isPresent());
        assertTrue(other.version(conversation).isPresent());
        assertEquals(1, list(StoredText.NAMESPACE, "text").size());
    }

    private EntryId conversation(String key, String type) {
        var id = new EntryId(TaskData.CONVERSATIONS, key);
        one.ask(data -> data.results()
                .put(AGENT, "live", id,
                        new Change(_ -> new Value("text/plain", PART), type, null, null, null, 0, null, null)));
        return id;
    }

    @Test
    void theDataOfDeletedTasksGoesFirstAndThenTheOldestLogs() {
        IntStream.of(8, 7, 6, 5, 4, 3, 2, 1)
                .forEach(attempt -> one.ask(data -> data.logs().put(AGENT, "live", "task", attempt, PART, true)));
        var left = IntStream.range(0, 6).mapToObj(n -> one.result("gone", PART.length - n)).toList();
        var shared = one.result("gone", 100);
        other.result("live", 100);
        var ofOlderAgent = one.result("gone", 200);
        other.result(Results.UNKNOWN_TASK, 200);
        deleted.add("gone");

        int uploads = 0;
        while (left.stream().anyMatch(this::hasResult)) {
            other.upload("t" + uploads++, 1);
        }
        assertEquals(8, logs("live").size());
        while (logs("live").size() == 8) {
            other.upload("t" + uploads++, 1);
        }
        assertTrue(logs("live").contains(1)
                && !logs("live").contains(8), () -> logs("live").toString());
        other.fill("rest");

        assertEquals(List.of(), logs("live"));
        assertTrue(hasResult(shared) && hasResult(ofOlderAgent));
    }

    @Test
    void theLongResultsOfAJobLastUntilItIsDeleted() {
        var own = new EntryId("results", one.result("job", 100));
        var shared = new EntryId("results", one.result("job", 200));
        other.result("live", 200);
        List.of(own, shared).forEach(id -> other.ask(data -> data.results().keepWithTask("job", id)));
        one.result("job", 100);
        clockOffset = Duration.ofDays(8);
        one.ask(data -> data.sweep().round());
        assertTrue(hasResult(own.key()) && hasResult(shared.key()));

        clockOffset = Duration.ZERO;
        deleted.add("job");
        one.ask(data -> data.sweep().round());
        assertEquals(List.of(false, true), List.of(hasResult(own.key()), hasResult(shared.key())));
        clockOffset = Duration.ofDays(8);
        assertFalse(hasResult(shared.key()));
    }

    @Test
    void thePartsOfRefusedAndAbandonedUploadsAreFreed() {
        one.upload("whole", 1);
        var refused = assertThrows(SwarmException.class, () -> one.upload("large", 60));
        assertEquals(MemoryCodes.FULL, refused.code(), refused::getMessage);
        other.ask(data -> data.artifacts().put(new Artifacts.Run("large", "task", 1), 59, PART));
        assertEquals(List.of(), list(Artifacts.NAMESPACE, "parts/large/"));

        one.ask(data -> data.artifacts().put(new Artifacts.Run("abandoned", "task", 1), 0, PART));
        other.ask(data -> data.sweep().round());
        assertEquals(2, list(Artifacts.NAMESPACE, "parts/").size());
        clockOffset = Duration.ofMinutes(6);
        other.ask(data -> data.sweep().round());

        assertEquals(List.of("parts/whole/task/1/0"),
                list(Artifacts.NAMESPACE, "parts/").stream().map(part -> part.id().key()).toList());
        assertEquals(List.of(), list(Artifacts.NAMESPACE, "uploads/"));
    }

    @Test
    void aSweepAsksAboutAThousandTasksAtOnce() {
        var tasks = IntStream.range(0, 2_000).mapToObj(n -> "t" + n).toList();
        one.ask(data -> Batches.run(tasks, task -> data.logs().put(AGENT, task, "task", 1, new byte[10], true)));
        deleted.addAll(tasks.subList(0, 500));
        questions.set(0);

        other.ask(data -> data.sweep().round());

        assertEquals(2, questions.get());
        assertEquals(1_500, list(Logs.NAMESPACE, "").size());
    }

    @Test
    void withoutTheOperatorLogsAndTextsStillMakeRoomAndThenWritesWait() {
        one.ask(data -> data.logs().put(AGENT, "live", "task", 1, PART, true));
        one.ask(data -> data.texts().put("live", "digest", new byte[100]));
        one.ask(data -> data.recognitions().put("digest", new byte[100]));
        one.ask(data -> data.results().keepForReuse("answer", new Value("text/plain", new byte[1])));
        assertEquals(1, list(StoredText.NAMESPACE, "").size());
        assertEquals(2, list(ItemSettings.REUSE_NAMESPACE, "").size());
        operatorDown = true;

        assertEquals(ErrorCode.UNAVAILABLE, assertThrows(SwarmException.class, () -> one.upload("large", 60)).code());

        assertEquals(List.of(), logs("live"));
        assertEquals(List.of(), list(StoredText.NAMESPACE, ""));
        assertEquals(List.of("answer"),
                list(ItemSettings.REUSE_NAMESPACE, "").stream().map(kept -> kept.id().key()).toList());
    }

}

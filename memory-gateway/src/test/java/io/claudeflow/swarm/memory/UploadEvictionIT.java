package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.bus.TaskStores;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.artifact.Uploads;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Which uploads give way in a memory that has room for three of them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UploadEvictionIT implements TaskDirectory {
    private static final byte[] PART = new byte[1 << 20];
    private static final int PARTS = 8;

    private final ServerProcess server;
    private final OpenMemory open;
    private final TaskStores data;
    /** What the operator says. Tasks need the other uploads. */
    private final Map<String, SpareUploads.Upload> spare = new ConcurrentHashMap<>();
    private volatile Supplier<Future<?>> duringQuestion = Future::succeededFuture;
    private volatile Duration clockOffset = Duration.ZERO;

    UploadEvictionIT(@TempDir Path folder) {
        server = RedisProcess.start(folder, "--maxmemory", "48mb", "--appendonly", "no");
        open = new OpenMemory(MemoryBackend.REDIS, server);
        data = TaskStores.of(open.cache, open.memory, this, null, null, () -> Instant.now().plus(clockOffset));
    }

    @AfterEach
    void clear() {
        spare.clear();
        duringQuestion = Future::succeededFuture;
        clockOffset = Duration.ZERO;
        open.ask(() -> open.cache.list(Artifacts.NAMESPACE, "", "", 10_000)
                .compose(all -> Batches.run(all, entry -> open.cache.delete(entry.id(), entry.stored().version()))));
    }

    @AfterAll
    void stop() {
        open.close();
        server.close();
    }

    private static String name(String letter) {
        return "sha256:" + letter;
    }

    private void upload(String letter) {
        IntStream.range(0, PARTS).forEach(part -> open.ask(() -> data.uploads().put(name(letter), part, PART, letter)));
        open.ask(() -> data.uploads().complete(name(letter), PARTS, (long) PARTS * PART.length, letter, false));
    }

    private void ended(String letter, int day, Long... startsMillisAgo) {
        spare.put(name(letter), new SpareUploads.Upload(name(letter),
                day == 0 ? null : Instant.EPOCH.plus(Duration.ofDays(day)), false, List.of(startsMillisAgo)));
    }

    private List<String> stored() {
        return open.ask(() -> open.cache.list(Artifacts.NAMESPACE, "steps/", "", 100))
                .stream()
                .map(step -> step.id().key().split("[:/]", -1)[2])
                .toList();
    }

    private void assertRefused(String letter) {
        assertEquals(MemoryCodes.FULL, assertThrows(SwarmException.class, () -> upload(letter)).code());
    }

    @Test
    void unnamedUploadsAndThenTheOldestInputsGoAtOnce() {
        List.of("a", "b", "c").forEach(this::upload);
        ended("a", 2, 0L);
        ended("b", 1, 0L);
        ended("c", 0, 0L);

        upload("d");
        assertEquals(List.of("a", "b", "d"), stored());
        upload("e");
        assertEquals(List.of("a", "d", "e"), stored());
        upload("f");
        assertRefused("g");

        assertEquals(List.of("d", "e", "f"), stored());
        assertEquals(List.of(name("a")), open.ask(() -> data.uploads().claimForRetry(List.of(name("a"), name("d")))));
    }

    @Test
    void documentsWithRowsToCheckGiveWayLast() {
        List.of("a", "b", "c").forEach(this::upload);
        spare.put(name("a"), new SpareUploads.Upload(name("a"), Instant.EPOCH, true, List.of(0L)));
        ended("b", 2, 0L);
        ended("c", 3, 0L);

        upload("d");
        upload("e");
        assertEquals(List.of("a", "d", "e"), stored());
        upload("f");
        assertEquals(List.of("d", "e", "f"), stored());
    }

    @Test
    void anUploadStaysUntilEachCommandThatHasClaimedItHasItsTask() {
        List.of("a", "b", "c").forEach(this::upload);
        open.ask(() -> data.uploads().claim(name("c"), "second"));
        ended("a", 0);
        ended("b", 1, 60_000L);
        ended("c", 1, 0L);
        assertRefused("d");

        ended("c", 1, 0L, 0L);
        upload("d");

        assertEquals(List.of("a", "b", "d"), stored());
    }

    @Test
    void aClaimOrARetryStopsADeletionThatWasDecidedBefore() {
        List.of("a", "b", "c").forEach(this::upload);
        ended("a", 1, 0L);
        ended("b", 2, 0L);
        ended("c", 3, 0L);
        duringQuestion = () -> data.uploads()
                .claim(name("a"), "late")
                .compose(_ -> data.uploads().claimForRetry(List.of(name("b"))));

        upload("d");

        assertEquals(List.of("a", "b", "d"), stored());
    }

    @Test
    void aCommandThatIsRefusedHoldsNothing() {
        List.of("a", "b", "c").forEach(this::upload);
        ended("a", 0);
        assertThrows(SwarmException.class, () -> IntStream.range(0, PARTS)
                .forEach(part -> open.ask(() -> data.uploads().put(name("d"), part, PART, "a"))));

        upload("e");

        assertEquals(List.of("b", "c", "e"), stored());
    }

    @Test
    void anUploadThatWasStoredWithoutAClaimGivesWay() {
        var run = Uploads.run(name("a"));
        IntStream.range(0, PARTS).forEach(part -> open.ask(() -> data.artifacts().put(run, part, PART)));
        open.ask(() -> data.artifacts().complete(run, PARTS, (long) PARTS * PART.length));
        List.of("b", "c").forEach(this::upload);
        ended("a", 1);

        upload("d");

        assertTrue(stored().contains("d") && !stored().contains("a"), stored()::toString);
    }

    @Override
    public Future<List<SpareUploads.Upload>> spareUploads(Set<String> names) {
        return duringQuestion.get().map(spare.values().stream().filter(one -> names.contains(one.name())).toList());
    }

    @Override
    public Future<Set<String>> deleted(Set<String> taskUids) {
        return Future.succeededFuture(Set.of());
    }

    @Override
    public Future<Optional<HivemindReply.Artifacts>> artifacts(String taskUid, Set<String> subtasks) {
        return Future.succeededFuture(Optional.empty());
    }

    @Override
    public Future<Void> requireHolder(String taskUid, String agent) {
        return Future.succeededFuture();
    }

    @Override
    public Future<Boolean> mayWriteLogs(String taskUid, String agent) {
        return Future.succeededFuture(true);
    }
}

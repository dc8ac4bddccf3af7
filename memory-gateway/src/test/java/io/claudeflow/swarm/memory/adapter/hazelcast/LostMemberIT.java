package io.claudeflow.swarm.memory.adapter.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.HazelcastProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.Load;
import io.claudeflow.swarm.memory.port.OpenStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Three members, each with every entry; some members are lost while many writers are active. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("thorough")
class LostMemberIT {

    private static final Logger LOG = LoggerFactory.getLogger(LostMemberIT.class);
    private static final int WRITERS = 32;
    /** The writes that each writer has to add before an event, after it, and once the members have settled. */
    private static final int FURTHER = 20;

    private List<HazelcastProcess> members;
    private OpenStore<HazelcastStore> store;

    @BeforeEach
    void start(@TempDir Path folder) {
        members = HazelcastProcess.start(folder, 64 << 20, List.of("127.46.0.1", "127.46.0.2", "127.46.0.3"));
        store = HazelcastProcess.store(members);
        store.insist(HazelcastStore::probe);
    }

    @AfterEach
    void stop() {
        store.close();
        members.forEach(ServerProcess::close);
    }

    /** Writes one entry again and again, and keeps track of acknowledged writes. */
    private final class Writer {

        private final EntryId id;
        private final Map<ErrorCode, AtomicLong> errors;
        private final AtomicLong writes = new AtomicLong();
        private long acknowledged;
        private long longestNanos;

        Writer(int number, Map<ErrorCode, AtomicLong> errors) {
            this.id = new EntryId("lost", "writer" + number);
            this.errors = errors;
        }

        void write(AtomicBoolean stopped) {
            long last = System.nanoTime();
            long expected = EntryStore.NONE;
            while (!stopped.get()) {
                try {
                    long before = expected;
                    var written = store.ask(open -> open.write(id, OpenStore.entry(1_000), before));
                    if (written.isPresent()) {
                        acknowledged = expected = written.get().version();
                        writes.incrementAndGet();
                        longestNanos = Math.max(longestNanos, System.nanoTime() - last);
                        last = System.nanoTime();
                    } else {
                        expected = version(store.ask(open -> open.read(id)));
                    }
                } catch (SwarmException e) {
                    errors.computeIfAbsent(e.code(), _ -> new AtomicLong()).incrementAndGet();
                }
                LockSupport.parkNanos(Load.PAUSE.toNanos());
            }
        }

        boolean lost() {
            return version(store.insist(open -> open.read(id))) < acknowledged;
        }

        private static long version(Optional<Stored> found) {
            return found.map(Stored::version).orElse(EntryStore.NONE);
        }
    }

    private static void goOn(List<Writer> writers) {
        var goals = writers.stream()
                .collect(Collectors.toMap(writer -> writer, writer -> writer.writes.get() + FURTHER));
        Awaitility.await("further writes")
                .until(() -> goals.entrySet().stream().allMatch(goal -> goal.getKey().writes.get() >= goal.getValue()));
    }

    /** Many write until the remaining members have settled after an event. Each has to get through, and to find its last acknowledged write. */
    private void writeAround(String what, Runnable event, List<HazelcastProcess> remaining)
            throws InterruptedException {
        var errors = new ConcurrentHashMap<ErrorCode, AtomicLong>();
        var stopped = new AtomicBoolean();
        var writers = IntStream.range(0, WRITERS).mapToObj(number -> new Writer(number, errors)).toList();
        var threads = writers.stream().map(writer -> Thread.startVirtualThread(() -> writer.write(stopped))).toList();
        try {
            goOn(writers);
            event.run();
            goOn(writers);
            remaining.forEach(HazelcastProcess::awaitReady);
            goOn(writers);
        } finally {
            stopped.set(true);
        }
        for (var thread : threads) {
            thread.join();
        }
        var outage = Duration.ofNanos(writers.stream().mapToLong(writer -> writer.longestNanos).max().orElseThrow());
        long lost = writers.stream().filter(Writer::lost).count();
        LOG.atInfo()
                .addKeyValue("writes", writers.stream().mapToLong(writer -> writer.writes.get()).sum())
                .addKeyValue("longestPause", outage)
                .addKeyValue("errors", errors)
                .addKeyValue("lost", lost)
                .log(what);
        assertEquals(0, lost, "acknowledged writes are lost");
        assertTrue(outage.compareTo(Load.LONGEST_OUTAGE) < 0, () -> "an outage of " + outage);
    }

    @Test
    void nothingAcknowledgedIsLostWithMembers() throws InterruptedException {
        writeAround("a member was killed", members.getFirst()::close, members.subList(1, 3));
        writeAround("it came back", members.getFirst()::restart, members);
        writeAround("another one was killed", members.getLast()::close, members.subList(0, 2));

        members.getFirst().close();
        Awaitility.await("one of three, who writes nothing").until(this::refused);
    }

    private boolean refused() {
        try {
            var _ = store.ask(open -> open.write(new EntryId("lost", "refused"), OpenStore.entry(1), EntryStore.NONE));
            return false;
        } catch (SwarmException e) {
            return e.code().equals(ErrorCode.UNAVAILABLE);
        }
    }

    /** With Hazelcast's own settings they would wait for a minute. */
    @Test
    void theOthersGoOnWithoutAFrozenMember() throws InterruptedException {
        writeAround("a member was frozen", members.getFirst()::freeze, members.subList(1, 3));
        writeAround("it was thawed", members.getFirst()::thaw, members);
    }
}

package io.claudeflow.swarm.hivemind.adapter.raft;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.codec.EntryCodec;
import io.claudeflow.swarm.hivemind.codec.SnapshotCodec;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A volume that real Ratis wrote and that has lost data on the disk: 500 seeded cases of each kind. */
@Tag("fault")
class PowerFailureIT {
    private static final UUID GROUP = UUID.fromString("2b1f5c1e-0000-4000-8000-000000000003");
    private static final int TASKS = 240;
    private static final int CASES = 500;
    private static final int PAGE = 4_096;

    @TempDir
    static Path folder;

    private static List<Integer> ports = List.of();

    private static final List<Saved> WHOLE = new ArrayList<>();

    /** A file, without most of the zeros of its preallocated space. */
    private record Saved(String name, byte[] bytes, long length) {}

    @BeforeAll
    static void write() throws Exception {
        ports = Replica.freePorts(1);
        var volume = folder.resolve("written");
        // Each start begins a new segment, so that old ones are deleted.
        for (int start = 0; start < 4; start++) {
            var replica = new Replica(volume, GROUP, 0, ports);
            replica.start();
            await().until(replica::leads);
            for (int i = start * TASKS / 4; i < (start + 1) * TASKS / 4; i++) {
                replica.submit(Samples.submit("t" + i, TaskOrigin.KUBERNETES, Samples.SPEC));
            }
            if (start == 3) {
                // As after a kill: closing would write a last snapshot.
                save(volume, replica.files());
            }
            replica.close();
        }
    }

    private static void save(Path volume, Set<Path> files) throws IOException {
        for (var file : files) {
            var bytes = Files.readAllBytes(file);
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] == 0) {
                end--;
            }
            WHOLE.add(new Saved(volume.relativize(file).toString(), Arrays.copyOf(bytes, end),
                    Math.min(bytes.length, end + 4 * PAGE)));
        }
    }

    private static Path copy(String name) throws IOException {
        var volume = folder.resolve(name);
        for (var saved : WHOLE) {
            var file = volume.resolve(saved.name());
            Files.createDirectories(file.getParent());
            try (var out = new RandomAccessFile(file.toFile(), "rw")) {
                out.write(saved.bytes());
                out.setLength(saved.length());
            }
        }
        return volume;
    }

    /** Where the zeros at the end of a file begin. */
    private static int end(Path file) {
        return WHOLE.stream()
                .filter(saved -> file.endsWith(saved.name()))
                .mapToInt(saved -> saved.bytes().length)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aLogWithoutItsLastPages() throws Exception {
        int mended = 0;
        for (int seed = 0; seed < CASES; seed++) {
            var random = new SplittableRandom(seed);
            var volume = copy("log-" + seed);
            var log = files(volume, "log_inprogress_\\d+").getLast();
            lose(log, random);
            var said = claim(volume, 1);
            assertEquals(null, said, "seed " + seed);
            mended += tasks(volume);
            delete(volume);
        }
        assertTrue(mended > CASES * TASKS / 2, "most of most logs is there: " + mended);
    }

    @Test
    void aSnapshotWithoutItsLastPages() throws Exception {
        int refused = 0;
        int opened = 0;
        for (int seed = 0; seed < CASES; seed++) {
            var random = new SplittableRandom(seed);
            var volume = copy("snapshot-" + seed);
            var snapshots = files(volume, "snapshot\\.\\d+_\\d+");
            for (var snapshot : snapshots.subList(random.nextInt(2), snapshots.size())) {
                lose(snapshot, random);
            }
            boolean alone = random.nextBoolean();
            var said = claim(volume, alone ? 1 : 3);
            if (said == null) {
                assertEquals(TASKS, tasks(volume), "seed " + seed);
                opened++;
            } else if (alone) {
                assertTrue(said.contains("restore the volume"), said);
                refused++;
            } else {
                assertEquals("joins anew", said, "seed " + seed);
            }
            delete(volume);
        }
        assertTrue(refused > 0 && opened > 0, refused + " refused, " + opened + " opened");
    }

    /** The last entry is incomplete, and is followed by the zeros of the preallocated space. */
    @Test
    void theOnlyReplicaOpensWithoutTheEntryThatWasNeverWhole() throws Exception {
        var volume = copy("torn");
        var log = files(volume, "log_inprogress_\\d+").getLast();
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            long end = end(log);
            file.seek(end - 20);
            file.write(new byte[20]);
        }
        var replica = new Replica(volume, GROUP, 0, ports);
        try {
            replica.start();
            await().until(replica::leads);
            assertEquals(TASKS - 1, replica.tasks());
        } finally {
            replica.close();
        }
    }

    @Test
    void anEntryThatOthersFollowIsNotDropped() throws Exception {
        var volume = copy("middle");
        var log = files(volume, "log_inprogress_\\d+").getLast();
        var before = Files.readAllBytes(log);
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(40);
            file.write(new byte[8]);
        }
        var damaged = Files.readAllBytes(log);
        assertTrue(before.length == damaged.length);
        var said = Objects.requireNonNull(claim(volume, 1));
        assertTrue(said.contains("is damaged from entry") && said.contains("restore the volume"), said);
        assertEquals(0, Arrays.compare(damaged, Files.readAllBytes(log)), "it was changed");
        assertEquals("joins anew", claim(volume, 3));
    }

    /** Zeroes or cuts the end of what was written: up to three pages. */
    private static void lose(Path of, SplittableRandom random) throws IOException {
        long end = end(of);
        long from = Math.max(9, (end - 1 - random.nextInt(3 * PAGE)) / 512 * 512);
        try (var file = new RandomAccessFile(of.toFile(), "rw")) {
            if (random.nextBoolean()) {
                file.setLength(from);
            } else {
                file.seek(from);
                file.write(new byte[(int) (end - from)]);
            }
        }
    }

    /** The result of claiming the volume; null: the replica opens it; else the error. */
    private static @Nullable String claim(Path volume, int founders) {
        var config = new RaftConfig(GROUP, 0, 0, IntStream.range(0, founders).boxed().toList(), false, "127.0.0.1",
                ports.getFirst(), _ -> "127.0.0.1:1", volume, Certificates.NONE, TimeoutScale.UNCHANGED,
                () -> Long.MAX_VALUE, 1L << 30);
        try {
            forgetVoters(volume);
            return new ReplicaVolume(config).claim().joining() ? "joins anew" : null;
        } catch (SwarmException | IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Makes the number of voters that of the founders. */
    private static void forgetVoters(Path volume) throws IOException {
        for (var file : files(volume, "raft-meta.conf")) {
            Files.delete(file);
        }
    }

    /** The number of tasks in the volume's snapshot and log, which must have no gap between them. */
    private static int tasks(Path volume) throws IOException {
        long[] next = {0};
        var image = LedgerImage.empty(0);
        var snapshots = files(volume, "snapshot\\.\\d+_\\d+");
        if (!snapshots.isEmpty()) {
            try (var in = Files.newInputStream(snapshots.getLast())) {
                image = SnapshotCodec.read(in);
            }
            next[0] = index(snapshots.getLast()) + 1;
        }
        var ledger = new Ledger(image);
        for (var segment : files(volume, "log_.*")) {
            LogSegment.readSegmentFile(segment.toFile(),
                    Objects.requireNonNull(LogSegmentPath.matchLogSegment(segment)).getStartEnd(),
                    SizeInBytes.valueOf(RaftSettings.MAX_ENTRY_BYTES), CorruptionPolicy.EXCEPTION, null, entry -> {
                        assertTrue(entry.getIndex() <= next[0], "a gap before " + entry.getIndex());
                        if (entry.getIndex() == next[0]) {
                            next[0]++;
                            if (entry.hasStateMachineLogEntry()) {
                                ledger.apply(EntryCodec.read(
                                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()));
                            }
                        }
                    });
        }
        return ledger.image().tasks().size();
    }

    /** By the first index in their names, the last one first. */
    private static List<Path> files(Path volume, String name) throws IOException {
        try (var files = Files.walk(volume)) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .sorted(Comparator.comparingLong(PowerFailureIT::index))
                    .toList();
        }
    }

    private static long index(Path file) {
        var digits = file.getFileName().toString().replaceAll("-\\d+$", "").replaceAll(".*\\D", "");
        return digits.isEmpty() ? 0 : Long.parseLong(digits);
    }

    private static void delete(Path volume) throws IOException {
        FileUtils.deleteFully(volume);
    }
}

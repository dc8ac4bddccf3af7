package io.claudeflow.swarm.memory.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.port.Folder;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderRoomTest {
    private static final byte[] PART = new byte[1 << 20];

    /** Counts in MiB, on a disk of 100 GiB. */
    private static final class CountedFolder implements Folder {
        long used;
        long free;

        CountedFolder(long used, long free) {
            this.used = used;
            this.free = free;
        }

        @Override
        public Future<Usage> usage() {
            return Future.succeededFuture(new Usage(used << 20, free << 20, 100L << 30));
        }

        @Override
        public Future<Void> put(String name, byte[] content) {
            used++;
            free--;
            return Future.succeededFuture();
        }

        @Override
        public Future<byte[]> get(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Void> delete(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<List<String>> owners() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Void> retain(String owner, Set<String> names, Instant before) {
            throw new UnsupportedOperationException();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 50000, 0, stored", "1000, 50000, 1, MemoryFull", "0, 1000, 1, stored", "0, 64, 1, DiskFull",
        "1000, 10, 0, DiskFull"})
    void oldFilesAreAskedToGiveWayUnlessSomethingElseHasFilledTheDisk(long used, long free, int searches,
            String outcome) {
        var room = new FolderRoom(new CountedFolder(used, free), 1_000L << 20, () -> 0);
        var asked = new ArrayList<Long>();
        room.reclaimWith(bytes -> {
            asked.add(bytes);
            return Future.succeededFuture(0L);
        });

        var put = room.put("t/task/1/0", PART, true);

        assertEquals(outcome, put.cause() instanceof SwarmException refused ? refused.code().name() : "stored");
        assertEquals(searches, asked.size());
    }

    @Test
    void gatewaysThatShareAFolderOvershootByAtMostAHundredthEach() {
        var folder = new CountedFolder(0, 50_000);
        var gateways = List.of(new FolderRoom(folder, 1_000L << 20, () -> 0),
                new FolderRoom(folder, 1_000L << 20, () -> 0));

        for (int part = 0; part < 2_000; part++) {
            var _ = gateways.get(part % 2).put("t/task/1/" + part, PART, true);
        }

        assertEquals(1_005, folder.used, 5);
    }
}

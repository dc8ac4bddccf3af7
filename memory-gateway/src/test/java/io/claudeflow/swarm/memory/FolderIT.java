package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.bus.TaskStores;
import io.claudeflow.swarm.memory.adapter.folder.DiskFolder;
import io.claudeflow.swarm.memory.adapter.walk.EntryPages;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.artifact.FolderMaintenance;
import io.claudeflow.swarm.memory.artifact.FolderRoom;
import io.claudeflow.swarm.memory.artifact.SavedFiles;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of tasks in a folder, with their entries in a real Redis. */
class FolderIT {
    private static final long MIB = StoredArchive.PART_BYTES;
    private static final InstantSource CLOCK = InstantSource.system();

    /** A memory, with the stores of a gateway that has a folder and of one that has none. Tasks named "deleted" no longer exist. */
    private static final class Swarm implements AutoCloseable, TaskDirectory {
        final RedisProcess redis;
        final OpenMemory open;
        final Path files;
        final FolderRoom room;
        final TaskStores withFolder;
        final TaskStores without;

        Swarm(Path folder, long limit) throws IOException {
            files = Files.createDirectories(folder.resolve("files"));
            var users = Files.writeString(folder.resolve("with-admin.acl"),
                    RedisUsers.acl(ServerProcess.PASSWORD).strip() + "\nuser admin on nopass ~* +@all\n");
            redis = RedisProcess.start(folder, "--aclfile", users.toString(), "--appendonly", "yes");
            open = new OpenMemory(MemoryBackend.REDIS, redis);
            room = open.ask(() -> Future.succeededFuture(new FolderRoom(
                    new DiskFolder(Objects.requireNonNull(Vertx.currentContext()).owner(), files), limit,
                    System::nanoTime)));
            withFolder = TaskStores.of(open.cache, open.memory, this, null, room, CLOCK);
            without = TaskStores.of(open.cache, open.memory, this, null, null, CLOCK);
        }

        void store(TaskStores stores, String task, int parts) {
            for (int at = 0; at < parts; at++) {
                int number = at;
                open.ask(() -> stores.artifacts().put(run(task), number, content(number)));
            }
            open.ask(() -> stores.artifacts().complete(run(task), parts, parts * MIB));
        }

        void assertOpens(TaskStores stores, String task, int parts) {
            for (int at = 0; at < parts; at++) {
                int number = at;
                assertArrayEquals(content(number), open.ask(() -> stores.artifacts().get(run(task), number)));
            }
        }

        List<String> names() throws IOException {
            try (var all = Files.walk(files)) {
                return all.filter(Files::isRegularFile)
                        .map(file -> files.relativize(file).toString())
                        .sorted()
                        .toList();
            }
        }

        void limitMemory(long bytes) throws IOException {
            var address = URI.create("redis://" + redis.address());
            try (var socket = new Socket(address.getHost(), address.getPort())) {
                socket.getOutputStream()
                        .write(("AUTH admin any\r\nCONFIG SET maxmemory " + bytes + "\r\n")
                                .getBytes(StandardCharsets.US_ASCII));
                assertEquals("+OK\r\n+OK\r\n",
                        new String(socket.getInputStream().readNBytes(10), StandardCharsets.US_ASCII));
            }
        }

        @Override
        public Future<Set<String>> deleted(Set<String> taskUids) {
            return Future.succeededFuture(taskUids.stream().filter("deleted"::equals).collect(Collectors.toSet()));
        }

        @Override
        public Future<List<SpareUploads.Upload>> spareUploads(Set<String> names) {
            return Future.succeededFuture(List.of());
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

        @Override
        public void close() {
            open.close();
            redis.close();
        }
    }

    private static Artifacts.Run run(String task) {
        return new Artifacts.Run(task, "task", 1);
    }

    private static byte[] content(int number) {
        var bytes = new byte[StoredArchive.PART_BYTES];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    @Test
    void atTheLimitDeletedTasksGiveWayAndThenTheUploadIsRefusedAndDiscarded(@TempDir Path folder) throws IOException {
        try (var swarm = new Swarm(folder, 4 * MIB)) {
            swarm.store(swarm.withFolder, "deleted", 3);
            swarm.store(swarm.withFolder, "sha256:ab", 2);

            var refused = assertThrows(SwarmException.class, () -> swarm.store(swarm.withFolder, "large", 3));

            assertEquals(MemoryCodes.FULL, refused.code());
            assertTrue(refused.getMessage().contains("spec.artifacts.size"), refused::getMessage);
            assertEquals(new FileSpace(FileSpace.FOLDER, 2 * MIB, 4 * MIB, 2 * MIB, 4 * MIB),
                    swarm.open.ask(swarm.room::space));
            var entries = swarm.open.ask(() -> swarm.open.cache.list(Artifacts.NAMESPACE, "parts/", "", 10))
                    .stream()
                    .map(part -> "entry " + part.id().key() + " " + part.stored().entry().labels().type());
            assertEquals(Files.readAllLines(Path.of("src/test/resources/golden/artifacts-folder-1.txt")),
                    Stream.concat(entries, swarm.names().stream().map(name -> "file " + name)).toList());
            swarm.assertOpens(swarm.withFolder, "sha256:ab", 2);
            assertEquals(ErrorCode.UNAVAILABLE,
                    assertThrows(SwarmException.class, () -> swarm.assertOpens(swarm.without, "sha256:ab", 1)).code(),
                    "a gateway without the folder does not take the files for lost");
        }
    }

    @Test
    void partsLeaveAMemoryThatTakesNoMoreAndItsFileShrinks(@TempDir Path folder) throws IOException {
        try (var swarm = new Swarm(folder, 100 * MIB)) {
            swarm.store(swarm.without, "old", 30);
            swarm.limitMemory(12 * MIB);
            // A kill between the file and its entry leaves this behind.
            Files.write(Files.createDirectory(swarm.files.resolve("old")).resolve("task_1_0"), content(0));

            swarm.store(swarm.withFolder, "new", 1);
            swarm.open.ask(() -> new FolderMaintenance(swarm.open.memory, swarm.room, CLOCK).move(Long.MAX_VALUE));
            swarm.open.ask(swarm.open.cache::shrinkFiles);

            assertEquals(31, swarm.names().size());
            swarm.assertOpens(swarm.withFolder, "old", 30);
            assertTrue(swarm.open.ask(swarm.open.cache::usage).usedBytes() < 8 * MIB);
            Awaitility.await("a small append-only file").ignoreExceptions().until(() -> {
                try (var all = Files.walk(folder)) {
                    return all.filter(file -> file.getFileName().toString().startsWith("appendonly."))
                            .allMatch(file -> file.toFile().length() < MIB);
                }
            });
        }
    }

    @Test
    void onlyOldFilesWithoutAnEntryAreDeleted(@TempDir Path folder) throws IOException {
        try (var swarm = new Swarm(folder, 4 * MIB)) {
            swarm.store(swarm.withFolder, "sha256:ab", 1);
            Files.writeString(swarm.files.resolve("sha256_ab/.unfinished"), "");
            Files.writeString(Files.createDirectory(swarm.files.resolve("lost")).resolve("task_1_0"), "");

            swarm.open.ask(new FolderMaintenance(swarm.open.memory, swarm.room, CLOCK)::dropOrphans);
            assertEquals(3, swarm.names().size());

            var later = InstantSource.offset(CLOCK, Duration.ofHours(1));
            swarm.open.ask(new FolderMaintenance(swarm.open.memory, swarm.room, later)::dropOrphans);
            assertEquals(List.of("sha256_ab/task_1_0"), swarm.names());
        }
    }

    @Test
    void aBackupHasTheFilesForSwarmsWithAndWithoutAFolder(@TempDir Path folder) throws IOException {
        var pages = new ArrayList<byte[]>();
        try (var swarm = new Swarm(folder.resolve("first"), 4 * MIB)) {
            swarm.store(swarm.withFolder, "task", 3);
            var saved = new EntryPages(swarm.open.cache, new SavedFiles(swarm.room), CLOCK);
            for (String next = ""; next != null;) {
                var cursor = next;
                var page = swarm.open.ask(() -> saved.read(cursor));
                assertTrue(page.bytes().length < 2 * MIB, "a page stays small enough for the bus");
                pages.add(page.bytes());
                next = page.next();
            }
        }
        try (var swarm = new Swarm(folder.resolve("with"), 4 * MIB)) {
            restore(swarm, swarm.room, pages);
            restore(swarm, swarm.room, pages);
            assertEquals(3, swarm.names().size());
            swarm.assertOpens(swarm.withFolder, "task", 3);
        }
        try (var swarm = new Swarm(folder.resolve("small"), 2 * MIB)) {
            var refused = assertThrows(SwarmException.class, () -> restore(swarm, swarm.room, pages));
            assertTrue(refused.getMessage().contains("spec.artifacts.size"), refused::getMessage);
        }
        try (var swarm = new Swarm(folder.resolve("without"), 0)) {
            restore(swarm, null, pages);
            swarm.assertOpens(swarm.without, "task", 3);
        }
    }

    private static void restore(Swarm swarm, @Nullable FolderRoom room, List<byte[]> pages) {
        var target = new EntryPages(swarm.open.cache, new SavedFiles(room), CLOCK);
        pages.forEach(page -> swarm.open.ask(() -> target.write(new PartTransfer.Import(0, page, false, null, false))));
    }
}

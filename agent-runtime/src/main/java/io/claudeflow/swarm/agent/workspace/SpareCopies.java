package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.PristineFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps the working copy of an item for the next item of its task, because undoing changes is much faster than unpacking. Any thread; blocks. */
final class SpareCopies {
    private static final Duration MAX_IDLE = Duration.ofSeconds(5);

    private final Path folder;
    private final Deque<Spare> spares = new ConcurrentLinkedDeque<>();
    private boolean prepared;

    private record Spare(String taskUid, Path path, PristineFolder state) {}

    SpareCopies(Path workspace) {
        folder = workspace.toAbsolutePath().resolve(".swarm/copies");
    }

    /** Replaces an empty folder by a spare copy. Null: there is none. */
    @Nullable
    PristineFolder take(String taskUid, Path work) throws IOException {
        for (var spare : spares) {
            if (spare.taskUid().equals(taskUid) && spares.remove(spare)) {
                Files.move(spare.path(), work, StandardCopyOption.ATOMIC_MOVE);
                return spare.state();
            }
        }
        return null;
    }

    /** Moves a folder away whose changes are undone. */
    void keep(String taskUid, Path work, PristineFolder state) throws IOException {
        var spare = new Spare(taskUid,
                Files.move(work, prepare().resolve(UUID.randomUUID().toString()), StandardCopyOption.ATOMIC_MOVE),
                state);
        spares.addFirst(spare);
        var path = spare.path();
        CompletableFuture.delayedExecutor(MAX_IDLE.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> expire(path));
    }

    private void expire(Path path) {
        try {
            if (spares.stream().filter(spare -> spare.path().equals(path)).anyMatch(spares::remove)) {
                new Folder(path).remove();
            }
        } catch (IOException e) {
            // The next start of the agent removes it.
        }
    }

    private synchronized Path prepare() throws IOException {
        if (!prepared) {
            new Folder(Files.createDirectories(folder)).remove();
            prepared = true;
        }
        return Files.createDirectories(folder);
    }
}

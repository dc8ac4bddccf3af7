package io.claudeflow.swarm.workspace.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/** Deletes folders in the background. Deleting the copy of a large project takes as long as making it, and the next step would wait for that. */
public record Trash(Path machineFolder) {
    /** While that many folders wait, a step deletes its own, so the trash cannot grow. */
    private static final int MAX_FOLDERS = 2;

    /** The folder is gone from its place when this returns. Blocks. */
    public void discard(Path folder) throws IOException {
        if (!moveIn(folder)) {
            FileTrees.remove(folder);
        }
        emptyLater();
    }

    private boolean moveIn(Path folder) {
        try {
            if (FileTrees.children(root()).size() >= MAX_FOLDERS) {
                return false;
            }
            Files.move(folder, Files.createDirectories(root()).resolve(UUID.randomUUID().toString()),
                    StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (IOException diskFullOrOtherDisk) {
            return false;
        }
    }

    /** Also deletes what a process that has ended has left. */
    public void emptyLater() {
        Thread.ofPlatform().daemon().name("trash").start(this::empty);
    }

    void empty() {
        for (var folder : FileTrees.children(root())) {
            try (var lock = new MachineLock(machineFolder, "trash " + FileTrees.name(folder))) {
                if (lock.acquire(MachineLock.Mode.ALONE, () -> false)) {
                    FileTrees.remove(folder);
                }
            } catch (IOException e) {
                // The next step tries again.
            }
        }
    }

    private Path root() {
        return machineFolder.resolve("trash");
    }
}

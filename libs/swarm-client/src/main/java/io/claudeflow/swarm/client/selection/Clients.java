package io.claudeflow.swarm.client.selection;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The commands that use a swarm which has started by itself: a folder with an empty file for each process ID. The folder exists only while
 * the swarm may stop by itself.
 */
public record Clients(DataDirectory data) {
    private Path folder() {
        return data.path().resolve("clients");
    }

    public boolean tracked() {
        return Files.isDirectory(folder());
    }

    public void track() throws IOException {
        Files.createDirectories(folder());
    }

    /** Keeps the swarm running for as long as this process lives. */
    public void join() {
        try {
            Files.write(own(), new byte[0]);
        } catch (IOException e) {
            // Without the folder, the swarm does not stop by itself.
        }
    }

    /** Undoes {@link #join}. */
    public void leave() {
        try {
            Files.deleteIfExists(own());
        } catch (IOException e) {
            // The swarm also notices the end of this process.
        }
    }

    private Path own() {
        return folder().resolve(Long.toString(ProcessHandle.current().pid()));
    }

    /** Whether a command uses the swarm now. */
    public boolean any() {
        try {
            return files().stream().anyMatch(Clients::alive);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a command has run since the last call, or still runs. Forgets the commands that have ended. */
    public boolean sweep() throws IOException {
        var files = files();
        for (var file : files) {
            if (!alive(file)) {
                Files.deleteIfExists(file);
            }
        }
        return !files.isEmpty();
    }

    /** Ends the tracking unless a command has joined, in one atomic step. Returns whether it has ended it. */
    public boolean closeIfEmpty() throws IOException {
        try {
            return Files.deleteIfExists(folder());
        } catch (DirectoryNotEmptyException e) {
            return false;
        }
    }

    /** Ends the tracking, so that the swarm no longer stops by itself. */
    public void close() throws IOException {
        while (tracked() && !closeIfEmpty()) {
            for (var file : files()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private List<Path> files() throws IOException {
        try (var files = Files.list(folder())) {
            return files.toList();
        }
    }

    private static boolean alive(Path file) {
        var name = file.getFileName().toString();
        return name.matches("\\d{1,18}") && ProcessHandle.of(Long.parseLong(name)).filter(Processes::runs).isPresent();
    }
}

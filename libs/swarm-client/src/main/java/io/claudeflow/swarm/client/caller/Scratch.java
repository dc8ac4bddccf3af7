package io.claudeflow.swarm.client.caller;

import io.claudeflow.swarm.workspace.environment.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A temporary folder that is deleted when it is closed, or when a signal ends the process. Any thread. */
public final class Scratch implements Closeable {
    private static final Set<Scratch> OPEN = ConcurrentHashMap.newKeySet();

    private final Path folder;

    private Scratch(Path folder) {
        this.folder = folder;
    }

    /** Makes a folder whose name begins with that prefix. */
    public static Scratch create(String prefix) throws IOException {
        var scratch = new Scratch(Files.createTempDirectory(prefix));
        OPEN.add(scratch);
        return scratch;
    }

    public Path folder() {
        return folder;
    }

    static void closeAll() {
        for (var scratch : OPEN) {
            try {
                scratch.close();
            } catch (IOException e) {
                // The system cleans its temporary folder.
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        FileTrees.remove(folder);
        OPEN.remove(this);
    }
}

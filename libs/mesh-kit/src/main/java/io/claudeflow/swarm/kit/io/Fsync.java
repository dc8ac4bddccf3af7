package io.claudeflow.swarm.kit.io;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Makes writes survive a power failure. */
public final class Fsync {
    private Fsync() {}

    /** Forces a file's content, or a folder's entries, to the disk. Blocks. */
    public static void force(Path path) throws IOException {
        try (var channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}

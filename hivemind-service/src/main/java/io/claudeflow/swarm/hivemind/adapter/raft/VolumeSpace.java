package io.claudeflow.swarm.hivemind.adapter.raft;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers whether a replica's volume is nearly full, so that requests need not ask the file system. Any thread. */
final class VolumeSpace {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeSpace.class);

    private final Vertx vertx;
    private final ReplicaVolume volume;
    private final Path path;
    private volatile boolean full;

    VolumeSpace(Vertx vertx, ReplicaVolume volume, Path path) {
        this.vertx = vertx;
        this.volume = volume;
        this.path = path;
    }

    boolean full() {
        return full;
    }

    /** Reads the free space. Blocks. */
    void read() throws IOException {
        boolean filled = volume.full();
        if (filled && !full) {
            LOG.atWarn()
                    .addKeyValue("volume", path)
                    .log("the volume is nearly full: new tasks are refused until there is room");
        }
        full = filled;
    }

    /** The same in the background. */
    void check() {
        vertx.executeBlocking(() -> {
            read();
            return null;
        }, false)
                .onFailure(cause -> LOG.atWarn()
                        .addKeyValue("volume", path)
                        .setCause(cause)
                        .log("the volume's room cannot be read"));
    }
}

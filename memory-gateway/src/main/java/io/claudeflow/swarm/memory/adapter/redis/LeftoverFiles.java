package io.claudeflow.swarm.memory.adapter.redis;

import io.vertx.core.Future;
import io.vertx.core.file.FileSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files that a Redis copy leaves on its volume and never reads again: the snapshot that it has received from its primary, and
 * the temporary files of a synchronisation or a rewrite during which it was killed. Each can be as large as all entries, and Redis starts
 * from its append-only file alone.
 *
 * <p>Used on one Vert.x context.
 */
final class LeftoverFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LeftoverFiles.class);
    private static final String NAMES = "dump\\.rdb|temp-.*\\.rdb|temp-rewriteaof-.*\\.aof";

    private final FileSystem files;
    private final String folder;
    /** The run id of the Redis whose volume was clean while it had nothing to do; empty: the volume has to be listed. */
    private String clean = "";

    /** @param folder the Redis data directory */
    LeftoverFiles(FileSystem files, Path folder) {
        this.files = files;
        this.folder = folder.toString();
    }

    /**
     * Reads the server's state, and deletes the files that it does not use. They are listed before the state is read, so none of them
     * belongs to work that has begun since.
     */
    Future<RedisInfo> deleteAround(Supplier<Future<RedisInfo>> state) {
        boolean listed = clean.isEmpty();
        var found = listed
                ? files.readDir(folder, NAMES).otherwise(List.of())
                : Future.succeededFuture(List.<String>of());
        return found.compose(paths -> state.get().compose(facts -> {
            var run = facts.word("run_id");
            clean = facts.settled() && (listed || run.equals(clean)) ? run : "";
            return Future.join(paths.stream().filter(path -> unused(path, facts)).map(this::delete).toList())
                    .map(facts);
        }));
    }

    private static boolean unused(String path, RedisInfo facts) {
        return path.endsWith(".rdb") ? !facts.synchronising() : !facts.rewriting();
    }

    /** A file that Redis has renamed in the meantime is no failure. */
    private Future<?> delete(String path) {
        return files.delete(path).recover(cause -> files.exists(path).onSuccess(there -> {
            if (there) {
                LOG.atWarn()
                        .addKeyValue("file", path)
                        .setCause(cause)
                        .log("a file that Redis has left cannot be deleted");
            }
        }).mapEmpty());
    }
}

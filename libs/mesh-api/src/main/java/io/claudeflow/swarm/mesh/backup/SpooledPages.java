package io.claudeflow.swarm.mesh.backup;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** The pages of a part that is written and read as a whole. They pass through a temporary file, on a worker thread. */
public final class SpooledPages implements PartServer.Pages {
    private final WorkerExecutor worker;
    private final Path folder;
    private final Content content;
    /** Names the present export in cursors, so that the pages of two are never mixed. */
    private String export = "";

    /** A whole part. Both methods may block. */
    public interface Content {
        /** Writes it to a file, and returns the number of its items. */
        long save(Path file) throws IOException;

        /** How many of the items that were saved last are {@linkplain PartTransfer.Page#incidental incidental}. */
        default long incidental() {
            return 0;
        }

        /** Takes what {@link #save} has written; an empty file: the backup does not have this part. */
        void restore(Path file) throws IOException;
    }

    /** Create it on the context of a verticle, which closes the worker. */
    public SpooledPages(Vertx vertx, Path folder, Content content) {
        worker = vertx.createSharedWorkerExecutor("backup-" + UUID.randomUUID(), 1, 1, TimeUnit.HOURS);
        this.folder = folder;
        this.content = content;
    }

    @Override
    public Future<PartTransfer.Page> read(String cursor) {
        return blocking(() -> {
            var file = Files.createDirectories(folder).resolve("backup-export");
            long items = 0;
            long incidental = 0;
            long offset = 0;
            if (cursor.isEmpty()) {
                export = UUID.randomUUID() + "/";
                items = content.save(file);
                incidental = content.incidental();
            } else if (!export.isEmpty() && cursor.startsWith(export)) {
                offset = Long.parseLong(cursor.substring(export.length()));
            } else {
                throw new IOException("its export was interrupted");
            }
            byte[] bytes;
            try (var in = Files.newInputStream(file)) {
                in.skipNBytes(offset);
                bytes = in.readNBytes(PartTransfer.PAGE_BYTES);
            }
            if (offset + bytes.length < Files.size(file)) {
                return new PartTransfer.Page(bytes, items, export + (offset + bytes.length), incidental);
            }
            Files.delete(file);
            return new PartTransfer.Page(bytes, items, null, incidental);
        });
    }

    @Override
    public Future<Void> write(PartTransfer.Import page) {
        return blocking(() -> {
            var file = Files.createDirectories(folder).resolve("backup-import");
            if (page.offset() == 0) {
                Files.deleteIfExists(file);
            } else if (file.toFile().length() != page.offset()) {
                throw new IOException("its import was interrupted");
            }
            Files.write(file, page.bytes(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (page.last()) {
                content.restore(file);
                Files.delete(file);
            }
            return page;
        }).mapEmpty();
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return worker.executeBlocking(work)
                .recover(cause -> Future.failedFuture(cause instanceof IOException
                        ? new SwarmException(ErrorCode.UNAVAILABLE, String.valueOf(cause.getMessage()), cause)
                        : cause));
    }
}

package io.claudeflow.swarm.operator.backup;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.spec.ClusterNames;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Makes one backup. */
final class Backup {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    /** The order in which the parts are saved. Each part refers to data in the later parts, so everything that a finished task refers to is saved too. */
    private static final List<BackupPart> SAVE_ORDER = List.of(BackupPart.SWARMTASKS, BackupPart.LEDGER,
            BackupPart.MEMORY,
            BackupPart.MODELS);

    private final BackupStore store;
    /** Sends requests to the hive-mind, the memory and the neural service, which each export their part. */
    private final Services services;
    private final Consumer<String> progress;
    private final Duration retryTimeout;
    private final Map<BackupPart, String> gaps = new EnumMap<>(BackupPart.class);

    /** @param gaps an explanation for each part that could not be read, and is therefore missing or copied from an earlier backup */
    record Stored(BackupId id, Map<BackupPart, String> gaps) {}

    /** @param patience how long the export from a failing service is retried */
    Backup(BackupStore store, Services services, Consumer<String> progress, Duration patience) {
        this.store = store;
        this.services = services;
        this.progress = progress;
        this.retryTimeout = patience;
    }

    /** Makes the backup and stores it. Throws if no backup could be stored, for example because no service has answered. */
    Stored make(BackupId initialId, ClusterNames swarm, BackupOrder order) throws IOException, InterruptedException {
        var file = store.scratch("partial");
        try {
            BackupId id;
            try (var out = new BackupFile.Writer(file)) {
                for (var part : SAVE_ORDER) {
                    if (part == BackupPart.SWARMTASKS || order.parts().contains(part)) {
                        save(part, order.clusterUid(), out);
                    }
                }
                if (gaps.keySet().containsAll(order.parts())) {
                    throw new IOException("no service has answered: " + String.join(" ", gaps.values()));
                }
                id = gaps.isEmpty() ? initialId : initialId.incomplete();
                var source = store.restoredFrom(order.clusterUid());
                out.finish(id, swarm, BackupOrder.NOTHING.equals(source) ? null : source);
            }
            progress.accept("checking and storing the file");
            store.add(id, file);
            return new Stored(id, gaps);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void save(BackupPart part, String clusterUid, BackupFile.Writer out)
            throws IOException, InterruptedException {
        Long firstFailureNanos = null;
        while (true) {
            try {
                export(part, out);
                return;
            } catch (SwarmException e) {
                firstFailureNanos = firstFailureNanos == null ? System.nanoTime() : firstFailureNanos;
                if (System.nanoTime() - firstFailureNanos >= retryTimeout.toNanos()) {
                    gaps.put(part, "The " + part.word() + " could not be read (" + e.getMessage() + "), and "
                            + copyFromEarlierBackup(part, clusterUid, out));
                    return;
                }
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    private void export(BackupPart part, BackupFile.Writer out) throws IOException {
        progress.accept("saving the " + part.word());
        out.begin(part);
        long items = 0;
        long incidental = 0;
        long bytes = 0;
        for (var cursor = ""; cursor != null;) {
            var page = services.ask(part, new PartTransfer.Export(cursor));
            out.page(page.bytes());
            items += page.items();
            incidental += page.incidental();
            bytes += page.bytes().length;
            progress.accept("saving the " + part.word() + ", " + (bytes >> 20) + " MiB so far");
            cursor = page.next();
        }
        out.end(part, items, incidental, null);
    }

    /**
     * Copies the part from this SwarmCluster's previous backup, or else from the backup that the SwarmCluster was restored from, so that the newest
     * backup is always the best one to restore. Returns the end of a sentence that tells the user what was done.
     */
    private String copyFromEarlierBackup(BackupPart part, String clusterUid, BackupFile.Writer out) throws IOException {
        var origin = store.restoredFrom(clusterUid);
        var previous = store.list()
                .keySet()
                .stream()
                .filter(other -> clusterUid.startsWith(other.swarm()) || other.toString().equals(origin))
                .findFirst();
        if (previous.isEmpty()) {
            return "is left out.";
        }
        try (var file = store.open(previous.get().toString())) {
            var stored = file.part(part);
            if (stored == null) {
                return "is left out.";
            }
            out.begin(part);
            file.pages(part, (page, _) -> out.page(page));
            var source = Objects.requireNonNullElse(stored.copiedFrom(), file.manifest().id());
            out.end(part, stored.items(), stored.incidental(), source);
            return "is that of " + source + ".";
        }
    }
}

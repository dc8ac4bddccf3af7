package io.claudeflow.swarm.operator.backup;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.io.Fsync;
import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Restores a new swarm from a backup. It may be repeated after any failure, because every service skips what it has already. */
final class Restore {
    private static final Map<BackupPart, String> SECTIONS = Map.of(BackupPart.MEMORY, "spec.memory", BackupPart.MODELS,
            "spec.neural");

    private final BackupStore store;
    private final Services services;
    private final Consumer<String> progress;

    Restore(BackupStore store, Services services, Consumer<String> progress) {
        this.store = store;
        this.services = services;
        this.progress = progress;
    }

    /** Returns a sentence about what was restored. Nothing is written unless the whole file is sound and the swarm can take all of it. */
    String run(BackupOrder order, String from) throws IOException {
        var marker = store.scratch("restore-" + order.clusterUid());
        // Once something has been written, neither a newer backup nor a changed spec may mix another one into it.
        var id = Files.exists(marker) ? Files.readString(marker) : resolved(from);
        if (id.equals(BackupOrder.NOTHING)) {
            begin(marker, id);
            emptyLedger();
            return "There is no backup to restore, so the swarm has started empty.";
        }
        progress.accept("checking the backup " + id);
        try (var file = store.open(id)) {
            requireRoom(file, order.parts());
            begin(marker, id);
            if (file.part(BackupPart.LEDGER) == null) {
                emptyLedger();
            }
            for (var part : BackupPart.values()) {
                if (part == BackupPart.LEDGER ? file.part(part) != null : items(file, part) > 0) {
                    send(file, part);
                }
            }
            services.restored();
            return "The backup " + id + " has brought back " + counted(items(file, BackupPart.LEDGER), "task", "tasks")
                    + ", "
                    + counted(items(file, BackupPart.MEMORY), "entry", "entries") + " and "
                    + counted(items(file, BackupPart.MODELS), "model", "models") + "."
                    + gaps(file);
        } catch (IOException | SwarmException e) {
            throw new IOException("backup " + id + ": " + e.getMessage(), e);
        }
    }

    private String resolved(String from) throws IOException {
        var folder = from.substring(0, from.lastIndexOf('/') + 1);
        if (!from.equals(folder + BackupOrder.LATEST)) {
            return from;
        }
        var all = store.list(folder);
        if (all.isEmpty() && !folder.isEmpty()) {
            throw new IOException("the swarm " + folder + " has no backups at spec.hiveMind.backup.path");
        }
        return all.isEmpty() ? BackupOrder.NOTHING : folder + all.firstEntry().getKey();
    }

    private static void requireRoom(BackupFile file, Set<BackupPart> parts) throws IOException {
        for (var section : SECTIONS.entrySet()) {
            if (items(file, section.getKey()) > 0 && !parts.contains(section.getKey())) {
                throw new IOException("it has the " + section.getKey().word() + " of its swarm; add "
                        + section.getValue() + " to this one");
            }
        }
    }

    private void begin(Path marker, String id) throws IOException {
        var partial = Files.writeString(store.scratch("partial"), id);
        Fsync.force(partial);
        Files.move(partial, marker, StandardCopyOption.ATOMIC_MOVE);
    }

    private void emptyLedger() {
        services.ask(BackupPart.LEDGER, new PartTransfer.Import(0, new byte[0], true));
    }

    private void send(BackupFile file, BackupPart part) throws IOException {
        long all = Objects.requireNonNull(file.part(part)).bytes();
        var sent = new AtomicLong();
        file.pages(part, (page, last) -> {
            progress.accept("restoring the " + part.word() + ", " + 100 * sent.get() / all + " %");
            try {
                services.ask(part, new PartTransfer.Import(sent.getAndAdd(page.length), page, last));
            } catch (SwarmException e) {
                throw new IOException("the " + part.word() + " cannot be written yet: " + e.getMessage(), e);
            }
        });
    }

    private static long items(BackupFile file, BackupPart part) {
        var stored = file.part(part);
        return stored == null ? 0 : stored.items();
    }

    private static String counted(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    private static String gaps(BackupFile file) {
        var older = file.manifest()
                .parts()
                .entrySet()
                .stream()
                .filter(part -> part.getValue().copiedFrom() != null)
                .map(part -> " Its " + part.getKey() + " is that of " + part.getValue().copiedFrom() + ".")
                .collect(Collectors.joining());
        return file.part(BackupPart.LEDGER) == null ? older + " It has no ledger." : older;
    }
}

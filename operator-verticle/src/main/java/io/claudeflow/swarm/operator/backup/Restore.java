package io.claudeflow.swarm.operator.backup;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.operator.shared.reference.RestoredTasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Restores a new swarm from a backup. It may be repeated after any failure, because every service skips what it has already. */
final class Restore {
    private static final Map<BackupPart, String> SECTIONS = Map.of(BackupPart.MEMORY, "spec.memory", BackupPart.MODELS,
            "spec.neural");

    private final BackupStore store;
    private final Services services;
    private final Consumer<String> progress;
    private RestoredTasks tasks = RestoredTasks.NONE;

    Restore(BackupStore store, Services services, Consumer<String> progress) {
        this.store = store;
        this.services = services;
        this.progress = progress;
    }

    /** Returns a sentence about what was restored. Nothing is written unless the whole file is sound and the swarm can take all of it. */
    String run(BackupOrder order, String from) throws IOException {
        var folder = from.substring(0, from.lastIndexOf('/') + 1);
        var latest = from.equals(folder + BackupOrder.LATEST) ? LatestBackup.find(store, folder) : null;
        // Once something has been written, neither a newer backup nor a changed spec may mix another one into it.
        var id = Objects.requireNonNullElse(store.restoredFrom(order.clusterUid()),
                latest == null ? from : latest.id());
        if (id.equals(BackupOrder.NOTHING)) {
            store.beginRestore(order.clusterUid(), id);
            emptyLedger();
            return "There is no backup to restore, so the swarm has started empty.";
        }
        progress.accept("checking the backup " + id);
        try (var file = store.open(id)) {
            requireRoom(file, order.parts());
            store.beginRestore(order.clusterUid(), id);
            if (file.part(BackupPart.LEDGER) == null) {
                emptyLedger();
            }
            for (var part : BackupPart.values()) {
                if (part == BackupPart.LEDGER ? file.part(part) != null : file.items(part) > 0) {
                    send(file, part);
                }
            }
            services.restored();
            return summary(id, file, latest != null && latest.id().equals(id) ? latest.remark() : "");
        } catch (IOException | SwarmException e) {
            throw new IOException("backup " + id + ": " + e.getMessage(), e);
        }
    }

    private static void requireRoom(BackupFile file, Set<BackupPart> parts) throws IOException {
        for (var section : SECTIONS.entrySet()) {
            if (file.items(section.getKey()) > 0 && !parts.contains(section.getKey())) {
                throw new IOException("it has the " + section.getKey().word() + " of its swarm; add "
                        + section.getValue() + " to this one, without enabled: false");
            }
        }
    }

    private void emptyLedger() {
        services.ask(BackupPart.LEDGER, new PartTransfer.Import(0, new byte[0], true, null, false));
    }

    private void send(BackupFile file, BackupPart part) throws IOException {
        long all = Objects.requireNonNull(file.part(part)).bytes();
        var origin = file.manifest().namespace() + "/" + file.manifest().name();
        boolean ended = BackupId.parse(file.manifest().id())
                .filter(id -> id.cause() == BackupId.Cause.FINAL)
                .isPresent();
        var sent = new AtomicLong();
        file.pages(part, (page, last) -> {
            progress.accept("restoring the " + part.word() + ", " + 100 * sent.get() / all + " %");
            try {
                var transfer = new PartTransfer.Import(sent.getAndAdd(page.length), page, last, origin, ended);
                if (part == BackupPart.SWARMTASKS) {
                    tasks = tasks.plus(services.restoreTasks(transfer));
                } else {
                    services.ask(part, transfer);
                }
            } catch (SwarmException e) {
                throw new IOException("the " + part.word() + " cannot be written yet: " + e.getMessage(), e);
            }
        });
    }

    private String summary(String id, BackupFile file, String remark) {
        boolean hasTasks = file.part(BackupPart.SWARMTASKS) != null;
        var sentences = new ArrayList<String>();
        sentences.add("The backup " + id + " has brought back "
                + (hasTasks ? counted(tasks.restored(), "SwarmTask", "SwarmTasks") + ", " : "")
                + "a ledger with " + counted(file.items(BackupPart.LEDGER), "task", "tasks") + ", "
                + counted(file.items(BackupPart.MEMORY), "entry", "entries") + " and "
                + counted(file.items(BackupPart.MODELS), "model", "models") + ".");
        if (tasks.suspended() > 0) {
            sentences.add(counted(tasks.suspended(), "SwarmTask is", "SwarmTasks are")
                    + " suspended, because the earlier swarm may still be running; see kubectl get swarmtasks -l "
                    + RestoredTasks.SUSPENDED_LABEL + ", and set spec.suspend to false.");
        }
        if (tasks.skipped() > 0) {
            sentences.add(counted(tasks.skipped(), "SwarmTask was", "SwarmTasks were")
                    + " left out, because a different task or another SwarmCluster's task has the same name: "
                    + String.join(", ", tasks.examples())
                    + (tasks.skipped() > tasks.examples().size() ? " and others." : "."));
        }
        if (!hasTasks) {
            sentences.add(
                    "It has no SwarmTasks, so the results and artifacts of those that no longer exist are dropped.");
        }
        file.manifest().parts().forEach((name, part) -> {
            if (part.copiedFrom() != null) {
                sentences.add("Its " + name + " is that of " + part.copiedFrom() + ".");
            }
        });
        if (file.part(BackupPart.LEDGER) == null) {
            sentences.add("It has no ledger.");
        }
        if (BackupId.parse(file.manifest().id()).filter(saved -> !saved.complete()).isPresent()) {
            Stream.of(BackupPart.MEMORY, BackupPart.MODELS)
                    .filter(part -> file.part(part) == null)
                    .forEach(part -> sentences.add("It has no " + part.word() + "."));
        }
        sentences.add(remark);
        return String.join(" ", sentences).strip();
    }

    private static String counted(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }
}

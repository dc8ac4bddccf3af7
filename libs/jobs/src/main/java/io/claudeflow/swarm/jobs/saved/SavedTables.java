package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The saved tables of one swarm. Those of a local swarm are in its data directory, so deleting that directory erases them too. Any thread may use it,
 * and its calls block.
 */
public final class SavedTables {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{12}");
    private static final int DIGEST_CHARS = 16;

    private final Path root;
    private final Caller caller;
    private final SwarmSelection where;
    private final SwarmConnection swarm;
    private final Map<String, Open> open = new ConcurrentHashMap<>();

    private record Open(TableFolder folder, SavedTable table) {}

    /** @param selected selects the API server of the connection */
    public SavedTables(Caller caller, SwarmSelection selected, SwarmConnection swarm) {
        this.caller = caller;
        this.swarm = swarm;
        where = new SwarmSelection(selected.kubeconfig(), selected.name(), selected.dataDirectory(), swarm.namespace(),
                swarm.name());
        // A local SwarmCluster takes over the corrections of an earlier one, so it gets the tables too. No swarm can be called .saved-tables.
        root = where.localData(caller)
                .map(data -> data.path().resolve("saved-tables").resolve(swarm.namespace()))
                .orElseGet(() -> DataDirectory.of(caller, null, null)
                        .path()
                        .resolveSibling(".saved-tables")
                        .resolve(Sha256.hex(swarm.api().address() + " " + swarm.namespace() + " " + swarm.name())
                                .substring(0, DIGEST_CHARS)));
    }

    /** Goes on with the tables that were running when their console ended. */
    public void resume() {
        for (var one : all()) {
            try {
                one.folder().removeLeftovers();
                if (one.folder().exists()) {
                    one.table().resume();
                }
            } catch (IOException | SwarmException e) {
                caller.listener()
                        .warn("the table in " + root.resolve(one.folder().id()) + " cannot be opened: "
                                + e.getMessage());
            }
        }
    }

    /** The tables that can be opened, the one that has changed last first. {@link #resume} warns of the others. */
    public List<TableSummary> list() throws InterruptedException {
        var summaries = new ArrayList<TableSummary>();
        for (var one : all()) {
            try {
                summaries.add(one.table().summary());
            } catch (SwarmException deletedOrDamaged) {
                // One table must not hide the others.
            }
        }
        summaries.sort(Comparator.comparing((TableSummary one) -> Instant.parse(one.updated())).reversed());
        return summaries;
    }

    /** Throws NotFound. */
    public SavedTable get(String id) {
        if (!ID.matcher(id).matches() || !new TableFolder(root.resolve(id)).exists()) {
            throw TableFolder.missing();
        }
        return open(id).table();
    }

    /** Makes a table without documents. Throws Invalid. */
    public SavedTable create(TableDefinition definition) {
        var state = new TableState();
        var _ = definition.applyTo(state, false, caller);
        var id = newId();
        try {
            TableFolder.create(root.resolve(id)).save(state);
        } catch (IOException e) {
            throw unusable(e);
        }
        return get(id);
    }

    /** Returns the table that goes on from a task of {@code swarm extract}. The first call makes it, with the task's rows and documents. Throws Invalid. */
    public synchronized SavedTable ofTask(String name) throws InterruptedException {
        var parts = TaskImport.parts(swarm.api(), swarm.task(name));
        for (var summary : list()) {
            if (summary.tasks().contains(parts.getFirst().name())) {
                return get(summary.id());
            }
        }
        var id = newId();
        try {
            var folder = TableFolder.create(root.resolve(id));
            try {
                new TaskImport(folder, swarm.api()).fill(parts);
            } finally {
                if (!folder.exists()) {
                    folder.delete();
                }
            }
        } catch (IOException e) {
            throw unusable(e);
        }
        return get(id);
    }

    private static String newId() {
        return UUID.randomUUID().toString().substring(24);
    }

    private List<Open> all() {
        try (var folders = Files.list(root)) {
            return folders.map(folder -> String.valueOf(folder.getFileName()))
                    .filter(ID.asMatchPredicate())
                    .map(this::open)
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private Open open(String id) {
        return open.computeIfAbsent(id, _ -> {
            var folder = new TableFolder(root.resolve(id));
            return new Open(folder, new SavedTable(folder, caller, where, swarm));
        });
    }

    private SwarmException unusable(IOException cause) {
        return new SwarmException(ErrorCode.EXHAUSTED,
                "The tables in " + root + " cannot be used: " + cause.getMessage(),
                cause);
    }
}

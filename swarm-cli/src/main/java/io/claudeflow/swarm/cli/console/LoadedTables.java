package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.saved.SavedTable;
import io.claudeflow.swarm.jobs.saved.SavedTables;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.jobs.table.results.TaskCorrections;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the table that a request of the page names. Any thread may use it, and its calls block. */
final class LoadedTables {
    /** The beginning of the paths of a table. Its kind is {@code tasks} for a task with items, or {@code tables} for a saved table. */
    static final String PATH = "/api/{kind}/{name}";

    private final SwarmConnection swarm;
    private final SavedTables savedTables;
    /** Reading 10,000 rows takes seconds, so a filter or another page uses the last table again. */
    private volatile @Nullable Loaded last;

    /**
     * @param version changes with the status of a SwarmTask or the rows of a saved table, and with the corrections of its submitter; empty: the table is read each time
     * @param refusal why this person cannot correct the table; empty: they can
     * @param saved null: the table is that of a task
     */
    record Loaded(NamedTask task, String version, ItemResults results, OutputTable table, List<String> warnings,
            String refusal, @Nullable SavedTable saved) {}

    LoadedTables(SwarmConnection swarm, SavedTables savedTables) {
        this.swarm = swarm;
        this.savedTables = savedTables;
    }

    /** Returns the saved table that a request names, or null if it names a task. Throws NotFound. */
    private @Nullable SavedTable saved(Call call) {
        return switch (call.get("kind")) {
            case "tasks" -> null;
            case "tables" -> savedTables.get(call.get("name"));
            default -> throw new SwarmException(ErrorCode.NOT_FOUND, "a table belongs to tasks or to tables");
        };
    }

    /** Changes with the corrections that apply to the table. */
    String versionOfCorrections(Call call) throws InterruptedException {
        return versionOfCorrections(named(call)).orElse("unknown");
    }

    private NamedTask named(Call call) throws InterruptedException {
        if (saved(call) instanceof SavedTable saved) {
            return saved.task();
        }
        var task = swarm.task(call.get("name"));
        return task.resource() != null
                ? task
                : swarm.on(() -> task.withSubmitter(swarm.hivemind()), "hivemind");
    }

    /** Empty: the memory does not answer. Reading the table then warns of that. */
    private Optional<String> versionOfCorrections(NamedTask task) throws InterruptedException {
        try {
            return Optional.of(swarm.on(() -> TaskCorrections.version(task, swarm::memory), "memory"));
        } catch (SwarmException unreadable) {
            return Optional.empty();
        }
    }

    /** Like {@link #load}, but the table may lack the latest corrections. So the next document or save does not wait until all rows are read again. */
    Loaded loadWithAnyCorrections(Call call) throws InterruptedException {
        if (saved(call) instanceof SavedTable saved) {
            var known = last;
            return known != null && saved.equals(known.saved()) && known.version().startsWith(saved.version() + " ")
                    ? known
                    : load(call);
        }
        var resource = named(call).resource();
        var known = last;
        return known != null && resource != null && known.task().resource() != null
                && known.task().resource().uid().equals(resource.uid())
                && known.version().startsWith(new TaskTables(swarm).version(resource) + " ") ? known : load(call);
    }

    /**
     * Returns the table as the page has got it last, even if its job has gone on since. Empty: another table was loaded last. The API server is still
     * asked for a task, so a person who may no longer read that task is refused.
     */
    Optional<Loaded> lastLoaded(Call call) throws InterruptedException {
        if (saved(call) instanceof SavedTable saved) {
            return Optional.ofNullable(last).filter(known -> saved.equals(known.saved()));
        }
        var uid = named(call).uid();
        return Optional.ofNullable(last).filter(known -> known.saved() == null && known.task().uid().equals(uid));
    }

    Loaded load(Call call) throws InterruptedException {
        if (saved(call) instanceof SavedTable saved) {
            return load(saved);
        }
        var task = named(call);
        var resource = task.resource();
        var version = resource == null
                ? ""
                : versionOfCorrections(task).map(own -> new TaskTables(swarm).version(resource) + " " + own)
                        .orElse("");
        var known = last;
        if (known == null || version.isEmpty() || !known.task().uid().equals(task.uid())
                || !known.version().equals(version) || !known.warnings().isEmpty()) {
            known = swarm.on(() -> read(task, version), "hivemind", "memory");
            last = known;
        }
        return known;
    }

    private Loaded load(SavedTable saved) throws InterruptedException {
        var task = saved.task();
        var version = saved.versionWithCorrections(task);
        var known = last;
        if (known == null || !saved.equals(known.saved()) || !known.version().equals(version)
                || !known.warnings().isEmpty()) {
            var warnings = new ArrayList<String>();
            var rows = saved.rows(task, warnings::add);
            known = new Loaded(task, version, rows.results(), rows.table(), warnings, refusal(task), saved);
            last = known;
        }
        return known;
    }

    private Loaded read(NamedTask task, String version) throws InterruptedException {
        var warnings = new ArrayList<String>();
        var results = new TaskTables(swarm).read(task, warnings::add);
        var table = ResultTable.of(results);
        new TaskTables(swarm).noteCount(task, table);
        return new Loaded(task, version, results, table, warnings, refusal(task), null);
    }

    private String refusal(NamedTask task) {
        try {
            TaskCorrections.requireOwn(task, swarm.api().person());
            return "";
        } catch (SwarmException e) {
            return String.valueOf(e.getMessage());
        }
    }
}

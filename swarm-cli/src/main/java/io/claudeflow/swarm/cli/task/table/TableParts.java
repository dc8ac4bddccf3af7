package io.claudeflow.swarm.cli.task.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Joins the runs of several tasks into one table. Only those of one task are in the heap at a time. Blocks. */
public final class TableParts {
    /** The field of a run that names its task. */
    static final String TASK = "task";

    private final @Nullable TableFile file;
    private final Terminal terminal;
    private final StoredRuns runs = new StoredRuns();
    private final Map<String, String> typedRows = new HashMap<>();
    /** The first task, and the form of its table. All tasks ask the same question. */
    private @Nullable NamedTask first;
    private ItemResults form = new ItemResults(List.of(), Map.of(), false, true);
    private boolean hasDuplicates;

    /** @param summary the lines about the rows to check */
    public record Written(List<JsonNode> runs, OutputTable table, List<String> summary) {}

    /** @param file will get the table; null: the caller only asks for the results */
    public TableParts(@Nullable TableFile file, Terminal terminal) {
        this.file = file;
        this.terminal = terminal;
    }

    /**
     * Returns the whole results of the table to which a task belongs, with the corrections of its submitter.
     *
     * @param file will get that table. Throws Invalid if it would lack a part
     */
    public static ItemResults whole(KubeApi api, NamedTask task, Map<String, String> query, @Nullable TableFile file,
            Terminal terminal) throws InterruptedException {
        if (TablePart.of(task.resource()).isEmpty()) {
            return TaskRuns.whole(api, task, TaskRuns.runs(api, task, query), file, terminal);
        }
        var table = new TableParts(file, terminal);
        for (var part : tasks(api, task, file, terminal)) {
            table.add(api, part, TaskRuns.runs(api, part, query), false);
        }
        return table.results(api);
    }

    /** Returns only some runs of that table, with the digests of their items and without corrections. */
    static ItemResults selected(KubeApi api, NamedTask task, Predicate<JsonNode> wanted, Terminal terminal)
            throws InterruptedException {
        var table = new TableParts(null, terminal);
        for (var part : tasks(api, task, null, terminal)) {
            var own = TaskRuns.runs(api, part, Map.of()).stream().filter(wanted).toList();
            if (!own.isEmpty()) {
                table.add(api, part, own, true);
            }
        }
        return table.with(table.runs);
    }

    private static List<NamedTask> tasks(KubeApi api, NamedTask task, @Nullable TableFile file, Terminal terminal) {
        var part = TablePart.of(task.resource()).orElseThrow();
        var tasks = TablePart.all(api, Objects.requireNonNull(task.resource()));
        if (tasks.size() < part.count()) {
            var lack = "the table of " + task.name() + " has " + part.count() + " parts, and the swarm has only "
                    + tasks.size() + " of them; to complete it, run the same swarm extract again, or: swarm task wait "
                    + task.name();
            Usage.require(file == null || file.isStandardOutput(),
                    lack + ". To see the rows so far: swarm task items " + task.name() + " -o csv");
            terminal.warn(lack);
        }
        return tasks.stream().map(one -> new NamedTask(one.name(), one, task.swarm())).toList();
    }

    /** Reads the runs of the next task, which has ended. */
    public void add(KubeApi api, NamedTask task) throws InterruptedException {
        add(api, task, TaskRuns.runs(api, task, Map.of()), false);
    }

    private void add(KubeApi api, NamedTask task, List<JsonNode> own, boolean needsContents)
            throws InterruptedException {
        try (var memory = new LazyMemory(() -> Services.memory(api, task.swarm()))) {
            var results = ItemResults.uncorrected(task, own, memory, terminal::warn);
            // The digests may follow from the task's inputs, which can give way to those of later tasks.
            if (file != null && file.isWorkbook()) {
                WorkbookRuns.describe(task, own, file);
                new TaskCorrections(task, results, memory, terminal::warn).findAllContents();
            } else if (needsContents || !TaskCorrections.read(task, own, memory, _ -> {}).isEmpty()) {
                new TaskCorrections(task, results, memory, terminal::warn).findContents();
            }
            if (first == null) {
                first = task;
                form = results.with(List.of(), Map.of());
            }
            own.forEach(run -> ((ObjectNode) run).put(TASK, task.name()));
            append(results);
        }
    }

    /** Adds a failed row for each of these items, which no task has got. */
    public void addUnrun(ItemList items, String reason) {
        var own = items.names()
                .stream()
                .<JsonNode>map(name -> JsonNodeFactory.instance.objectNode()
                        .put("subtask", "each")
                        .put("item", name)
                        .put("phase", "Cancelled")
                        .put("message", reason))
                .toList();
        var results = form.with(items.duplicates().addTo(own), Map.of());
        try {
            append(items.documents() ? results : results.withData(items.data()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void append(ItemResults results) {
        typedRows.putAll(results.typedRows());
        hasDuplicates |= results.runs().stream().anyMatch(run -> run.has("duplicateOf"));
        runs.addAll(results.runs());
    }

    /** Call it once, after at least one {@link #add}. */
    public Written write(KubeApi api) throws InterruptedException {
        var target = Objects.requireNonNull(file);
        var results = results(api);
        var table = results.table(terminal::warn);
        var selection = api.selection(first().swarm().namespace());
        boolean more = target.write(table, results.storeState(), first().name() + selection, terminal);
        TableCollection.record(api, first(), target, terminal);
        return new Written(runs, table, RowsToCheck.summary(table,
                RowsToCheck.taskToRetry(table, runs, first().name()) + selection, target, more));
    }

    private ItemResults results(KubeApi api) throws InterruptedException {
        if (hasDuplicates) {
            // A duplicate is in the task of its original.
            runs.sortByItem();
        }
        var results = with(runs);
        try (var memory = new LazyMemory(() -> Services.memory(api, first().swarm()))) {
            TaskRuns.correct(api, first(), results, memory, file, terminal);
        }
        return results;
    }

    private ItemResults with(List<JsonNode> all) {
        return form.with(all, typedRows);
    }

    private NamedTask first() {
        if (first == null) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "no task of the table has run; run the command again");
        }
        return first;
    }
}

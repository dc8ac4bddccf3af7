package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.runs.LazyMemory;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Joins the runs of several tasks into one table. Only the runs of one task are in the heap at a time. Blocks. */
public final class TableParts {
    /** The field of a run that names its task. */
    static final String TASK = "task";

    private final @Nullable TableFile file;
    private final Listener listener;
    private final StoredRuns runs = new StoredRuns();
    private final Map<String, String> typedRows = new HashMap<>();
    /** The first task. All tasks ask the same question, so its table has the same form as the whole table. */
    private @Nullable NamedTask first;
    private ItemResults form = new ItemResults(List.of(), Map.of(), false, true);
    private boolean hasDuplicates;

    /** @param file the file that will get the table; null if the caller only asks for the results */
    public TableParts(@Nullable TableFile file, Listener listener) {
        this.file = file;
        this.listener = listener;
    }

    /**
     * Returns the whole results of the table to which a task belongs, with the corrections of its submitter.
     *
     * @param file the file that will get the table. With a file, the method throws Invalid if a part is missing from a table that was not cancelled
     */
    public static ItemResults whole(KubeApi api, NamedTask task, Map<String, String> query, @Nullable TableFile file,
            Listener listener) throws InterruptedException {
        if (TablePart.of(task.resource()).isEmpty()) {
            return TaskRuns.whole(api, task, TaskRuns.runs(api, task, query), file, listener);
        }
        var table = new TableParts(file, listener);
        for (var part : tasks(api, task, file, listener)) {
            table.add(api, part, TaskRuns.runs(api, part, query), false);
        }
        return table.results(api);
    }

    /** Returns the runs of that table for a list. They have their corrections, but long results may be shortened. */
    public static List<JsonNode> listed(KubeApi api, NamedTask task, Map<String, String> query, Listener listener)
            throws InterruptedException {
        return TablePart.of(task.resource()).isPresent()
                ? whole(api, task, query, null, listener).runs()
                : TaskRuns.corrected(api, task, TaskRuns.runs(api, task, query), listener);
    }

    /** Returns only some runs of that table, with the digests of their items and without corrections. */
    static ItemResults selected(KubeApi api, NamedTask task, Predicate<JsonNode> wanted, Listener listener)
            throws InterruptedException {
        var table = new TableParts(null, listener);
        for (var part : tasks(api, task, null, listener)) {
            var own = TaskRuns.runs(api, part, Map.of()).stream().filter(wanted).toList();
            if (!own.isEmpty()) {
                table.add(api, part, own, true);
            }
        }
        return table.with(table.runs);
    }

    /** Returns the rows that the table of a part has now, with their corrections. The runs are in the heap, so that several threads can read them. */
    public static ItemResults soFar(KubeApi api, NamedTask task, Consumer<String> warnings)
            throws InterruptedException {
        var table = new TableParts(null, new Listener() {
            @Override
            public void say(String message) {}

            @Override
            public void warn(String warning) {
                warnings.accept(warning);
            }
        });
        var parts = begun(api, task);
        int count = TablePart.of(task.resource()).orElseThrow().count();
        if (parts.size() < count) {
            warnings.accept("only " + parts.size() + " of the table's " + count
                    + " parts have begun, so the rows of the other parts are missing");
        }
        for (var part : parts) {
            boolean hasEnded = TaskEnd.of(Objects.requireNonNull(part.resource())).isPresent();
            table.add(api, part, TaskRuns.runs(api, part, Map.of()), hasEnded);
        }
        if (parts.isEmpty()) {
            return table.form;
        }
        var results = table.results(api);
        return results.with(List.copyOf(results.runs()), results.typedRows());
    }

    /** The hive-mind has no runs of a part that was never submitted to it. */
    private static List<NamedTask> begun(KubeApi api, NamedTask task) {
        return TablePart.all(api, Objects.requireNonNull(task.resource()))
                .stream()
                .filter(part -> TaskView.ofResource(part).itemCount().isPresent())
                .map(part -> new NamedTask(part.name(), part, task.swarm()))
                .toList();
    }

    /** A table that was cancelled will get no further parts, so its file does not have to wait for them. */
    private static List<NamedTask> tasks(KubeApi api, NamedTask task, @Nullable TableFile file, Listener listener) {
        var part = TablePart.of(task.resource()).orElseThrow();
        var tasks = begun(api, task);
        if (tasks.size() < part.count()) {
            var lack = "the table of " + task.name() + " has " + part.count() + " parts, and the swarm has only "
                    + tasks.size() + " of them; to complete it, run the same swarm extract again, or: swarm task wait "
                    + task.name();
            boolean isCancelled = TablePart.all(api, Objects.requireNonNull(task.resource()))
                    .stream()
                    .anyMatch(TablePart::isCancelled);
            Usage.require(file == null || file.isStandardOutput() || isCancelled,
                    lack + ". To see the rows so far: swarm task items " + task.name() + " -o csv");
            listener.warn(lack + api.selection(task.swarm().namespace()));
        }
        return tasks;
    }

    /** Reads the runs of the next task, which has ended. */
    public void add(KubeApi api, NamedTask task) throws InterruptedException {
        add(api, task, TaskRuns.runs(api, task, Map.of()), false);
    }

    void add(KubeApi api, NamedTask task, List<JsonNode> own, boolean needsContents)
            throws InterruptedException {
        try (var memory = new LazyMemory(() -> Services.memory(api, task.swarm()))) {
            var results = ResultLoader.uncorrected(task, own, memory, listener::warn);
            // The digests may be computed from the task's inputs, so they are found before the inputs of later tasks can evict these inputs.
            if (file != null && file.isWorkbook()) {
                WorkbookRuns.describe(task, own, file);
                new TaskCorrections(task, results, memory, listener::warn).findAllContents();
            } else if (needsContents || !TaskCorrections.read(task, own, memory, _ -> {}).isEmpty()) {
                new TaskCorrections(task, results, memory, listener::warn).findContents();
            }
            if (first == null) {
                first = task;
                form = results.with(List.of(), Map.of());
            }
            own.forEach(run -> ((ObjectNode) run).put(TASK, task.name()));
            append(results);
        }
    }

    /** Adds a failed row for each of these items, which were never submitted in a task. */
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

    /** Delivers the whole table. Call this method once, after at least one {@link #add}. */
    public DeliveredTable deliver(KubeApi api, TableRecipient recipient) throws InterruptedException {
        var results = results(api);
        return DeliveredTable.of(api, first(), results, results.table(listener::warn), file, recipient, listener);
    }

    ItemResults results(KubeApi api) throws InterruptedException {
        if (hasDuplicates) {
            // A duplicate is listed in the task of its original, so the runs are not yet in the order of their items.
            runs.sortByItem();
        }
        try (var memory = new LazyMemory(() -> Services.memory(api, first().swarm()))) {
            return TaskRuns.correct(api, first(), with(runs), memory, file, listener);
        }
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

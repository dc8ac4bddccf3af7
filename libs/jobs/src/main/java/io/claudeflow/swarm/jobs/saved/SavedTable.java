package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.extract.ExtractJob;
import io.claudeflow.swarm.jobs.submit.ModelRequest;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.jobs.table.layout.ReviewMark;
import io.claudeflow.swarm.jobs.table.results.ResultLoader;
import io.claudeflow.swarm.jobs.table.results.TaskCorrections;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One saved table. Any thread may use it, and its calls block. They throw NotFound when the table has been deleted. */
public final class SavedTable {
    private final TableFolder folder;
    private final Caller caller;
    private final SwarmSelection where;
    private final SwarmConnection swarm;
    private final Object counting = new Object();
    private volatile Count count = new Count("", 0);
    /** The batch that this process runs. */
    private volatile @Nullable BatchRun running;

    /** The rows to check in one version of the table. */
    private record Count(String version, long toCheck) {}

    /** The table with its corrections, and with the marks that follow from all its batches. */
    public record Rows(ItemResults results, OutputTable table) {}

    SavedTable(TableFolder folder, Caller caller, SwarmSelection where, SwarmConnection swarm) {
        this.folder = folder;
        this.caller = caller;
        this.where = where;
        this.swarm = swarm;
    }

    /** Also takes over the table if it runs, and its console has ended. While the swarm is away, the marks are the last that were counted. */
    public TableSummary summary() throws InterruptedException {
        resume();
        var batch = running;
        boolean swarmIsAway = batch != null && batch.swarmIsAway();
        var phase = folder.state().phase;
        var summary = TableSummary.of(folder, swarmIsAway ? count.toCheck() : toCheck(), swarmIsAway);
        // A page stops asking when the table has ended, so that answer must have the last count.
        return phase == folder.state().phase ? summary : summary();
    }

    private long toCheck() throws InterruptedException {
        if (!folder.read(DocumentLog::hasRuns)) {
            return 0;
        }
        synchronized (counting) {
            try {
                var task = task();
                if (!versionWithCorrections(task).equals(count.version())) {
                    var _ = rows(task, _ -> {});
                }
            } catch (SwarmException swarmIsAway) {
                // The summary is needed most when something is wrong.
            }
            return count.toCheck();
        }
    }

    /** Returns a task that stands for the table where a task is needed, as for storing corrections. No swarm has that task. */
    public NamedTask task() {
        return folder.state().asTask(folder.id(), swarm.cluster(), swarm.api().person());
    }

    /** Changes when an uncorrected row or the question does. */
    public long version() {
        return folder.read(DocumentLog::version);
    }

    /** Begins with the {@link #version} and a blank, and also changes with the corrections. */
    public String versionWithCorrections(NamedTask task) throws InterruptedException {
        return version() + " " + swarm.on(() -> TaskCorrections.version(task, swarm::memory), "memory");
    }

    /**
     * Throws Unavailable while the swarm is away, because the rows would lack their corrections.
     *
     * @param task what {@link #task} has returned
     */
    public Rows rows(NamedTask task, Consumer<String> warnings) throws InterruptedException {
        var version = versionWithCorrections(task);
        var runs = folder.read(DocumentLog::runs);
        var results = swarm.on(() -> ResultLoader.corrected(task, runs, swarm::memory, folder::text, warnings),
                "memory");
        var table = ResultTable.of(results);
        count = new Count(version, ReviewMark.all(results, table).size());
        return new Rows(results, table);
    }

    public List<Document> documents() {
        return folder.read(DocumentLog::documents);
    }

    /** Returns the file of an item; empty if the table was made from a task that had lost the file. {@link #add} puts such a file back. */
    public Optional<Path> file(String item) {
        return folder.read(log -> log.find(item).flatMap(document -> log.pathOf(document.content())))
                .map(folder.documents()::resolve)
                .filter(Files::exists);
    }

    /** Returns the text that an agent has read in the document with this SHA-256. */
    public Optional<String> text(String content) {
        return folder.text(content);
    }

    /** Stores the documents of a file, which wait for the next batch. Throws TooLarge at one of the {@link DropLimits}. */
    public Dropped add(String name, InputStream bytes) {
        Usage.require(!name.isBlank(), "The file has no name.");
        return FileDrop.add(folder, DropLimits.DEFAULT, name, bytes);
    }

    /** Removes a document with its rows, for example a second copy of an invoice. */
    public void remove(String path) {
        folder.change((state, log) -> {
            if (log.find(path).isEmpty()) {
                throw new SwarmException(ErrorCode.NOT_FOUND, "The table has no such document.");
            }
            if (log.queued().contains(path)) {
                requireStopped(state);
                BatchRun.abandon(state, tasks());
            }
            log.remove(path);
            Files.deleteIfExists(folder.documents().resolve(path));
        });
    }

    /** Until a full batch has run, another question or another model discards the rows of the sample. */
    public void change(TableDefinition definition) {
        folder.change((state, log) -> {
            if (!definition.applyTo(state, log.isFixed(), caller)) {
                return;
            }
            requireStopped(state);
            BatchRun.abandon(state, tasks());
            state.measuredDocuments = 0;
            if (!log.isFixed()) {
                log.clear();
                state.phase = TableState.Phase.IDLE;
            }
        });
    }

    /** Begins to run a few of the waiting documents, whose cost gives the projection for the others. */
    public void sample() {
        begin(TableState.Phase.SAMPLING, null);
    }

    /**
     * Begins to run the waiting documents, or the failed ones if none waits.
     *
     * @param maxCost the most that they may cost; null: the limit of the batch that was stopped, or else the default budget
     */
    public void run(@Nullable BigDecimal maxCost) {
        Usage.require(maxCost == null || ModelRequest.isMaxCost(maxCost),
                "The cost limit has to be an amount above zero, such as 2.50.");
        begin(TableState.Phase.RUNNING, maxCost);
    }

    private void begin(TableState.Phase phase, @Nullable BigDecimal maxCost) {
        folder.change((state, log) -> {
            if (state.phase == phase) {
                // The request was repeated, perhaps from another tab.
                return;
            }
            Usage.require(!state.phase.isActive(), "The table is at work. Try again when it has ended or stopped.");
            Usage.require(!state.fields.isEmpty(), "Name at least one column.");
            var paths = toRun(log.documents());
            Usage.require(!paths.isEmpty(), "No document waits. Add documents first.");
            boolean isSample = phase == TableState.Phase.SAMPLING;
            boolean hasNewLimit = maxCost != null && (state.maxCost == null || state.maxCost.compareTo(maxCost) != 0);
            // The swarm cancels a task that has been suspended for too long.
            if (isSample || hasNewLimit
                    || !state.task.isEmpty() && tasks().find(state.task).filter(TablePart::isCancelled).isPresent()) {
                BatchRun.abandon(state, tasks());
            }
            if (maxCost != null || !EnumSet
                    .of(TableState.Phase.STOPPED, TableState.Phase.BUDGET_SPENT, TableState.Phase.FAILED)
                    .contains(state.phase)) {
                state.maxCost = maxCost;
            }
            if (state.task.isEmpty()) {
                state.costBefore = state.spent();
            }
            log.queue(isSample ? ItemList.spread(paths, ExtractJob.SAMPLE_ITEMS) : paths, isSample);
            state.phase = phase;
            state.failure = "";
        });
        resume();
    }

    private static List<String> toRun(List<Document> documents) {
        boolean anyWaits = documents.stream().anyMatch(Document::waits);
        return documents.stream()
                .filter(one -> anyWaits ? one.waits() : one.progress() == Document.Progress.FAILED)
                .map(Document::path)
                .toList();
    }

    /** Asks the console that runs the table to stop it. The table keeps its rows, and {@link #run} goes on with it. */
    public void stop() {
        folder.change((state, _) -> state.phase = state.phase.isActive() ? TableState.Phase.STOPPING : state.phase);
        resume();
    }

    /** Deletes the folder, and the tasks of the table with their copies of its documents. Kept answers and corrections stay in the swarm. */
    public void delete() {
        folder.append(_ -> {
            var state = folder.state();
            requireStopped(state);
            BatchRun.abandon(state, tasks());
            state.ownTasks().forEach(name -> tasks().find(name).ifPresent(tasks()::delete));
            folder.delete();
        });
    }

    private static void requireStopped(TableState state) {
        Usage.require(!state.phase.isActive(), "The table is running. Stop it first.");
    }

    private Tasks tasks() {
        return new Tasks(swarm.api(), swarm.namespace());
    }

    /** Runs the batch on a thread of its own, unless there is none, or this or another process runs it already. */
    synchronized void resume() {
        if (running != null || !folder.state().phase.isActive() || ProcessEnd.signalled()) {
            return;
        }
        var lock = folder.lock("run");
        try {
            if (lock.acquire(MachineLock.Mode.ALONE, () -> false)) {
                var batch = new BatchRun(folder, caller, where);
                running = batch;
                Thread.ofPlatform().daemon().name("table-" + folder.id()).start(() -> runBatch(batch, lock));
            }
        } catch (IOException e) {
            throw folder.failure(e);
        }
    }

    private void runBatch(BatchRun batch, MachineLock lock) {
        try {
            try (lock) {
                batch.run();
            } finally {
                running = null;
            }
            // A request may have begun the next batch while this thread still had the lock.
            resume();
        } catch (SwarmException | IOException | InterruptedException e) {
            if (folder.exists() && !ProcessEnd.signalled()) {
                caller.listener().warn("the table " + folder.id() + " has stopped running: " + e.getMessage());
            }
        }
    }
}

package io.claudeflow.swarm.cli.task.result;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.task.table.AnswerTable;
import io.claudeflow.swarm.cli.task.table.RepositoryTable;
import io.claudeflow.swarm.cli.task.table.TableCollection;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.patch.Distrust;
import io.claudeflow.swarm.jobs.result.TaskFollower;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.jobs.table.marks.UnreadMarks;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.jobs.table.results.WorkbookRuns;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.tables.table.CsvWriter;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Waits for one task, and prints its result on standard output, and all else on standard error. The commands and the MCP tools share it. Its
 * methods return the exit code, and throw {@link TaskWait#NOT_ENDED} when the timeout is over.
 */
public final class TaskOutput {
    private final KubeApi api;
    private final Terminal terminal;
    private final @Nullable Sample sample;
    private final @Nullable TableFile file;

    /**
     * @param runs those of the table that was printed or written; empty if there was none
     * @param summary the lines about the rows to check
     */
    public record PrintedTable(List<JsonNode> runs, @Nullable OutputTable table, List<String> summary) {
        static final PrintedTable NONE = new PrintedTable(List.of(), null, List.of());
    }

    /** A task that has ended, and whose result has been printed. */
    public record Printed(TaskView task, int exitCode, PrintedTable table) {}

    public TaskOutput(KubeApi api, Terminal terminal) {
        this(api, terminal, null, null);
    }

    /** @param file gets the table of the items; null: standard output does */
    public TaskOutput(KubeApi api, Terminal terminal, @Nullable Sample sample, @Nullable TableFile file) {
        this.file = file;
        this.sample = sample;
        this.api = api;
        this.terminal = terminal;
    }

    /** Only names the task, unless it is to wait. {@code created} is false if an equal one was running already. */
    public int submitted(KubeObject swarm, KubeObject task, boolean created, boolean wait, @Nullable Duration timeout)
            throws InterruptedException {
        if (!wait) {
            terminal.line("swarmtask.swarm.claudeflow.io/" + task.name() + (created ? " created" : " unchanged"));
            if (Templates.watchesIssues(task)) {
                terminal.say(
                        "To see its issues, and any problem with its repositories: swarm task items " + task.name()
                                + api.selection(task.namespace()));
            }
            return ExitCode.OK;
        }
        if (created) {
            terminal.say("swarmtask/" + task.name() + ": submitted");
        }
        return await(new NamedTask(task.name(), task, swarm), timeout);
    }

    /** A SwarmTask needs its swarm only for details, because it may have been created before that, or have outlived it. */
    public int await(ServiceOptions where, String name, @Nullable Duration timeout) throws InterruptedException {
        var resource = new Tasks(api, where.namespace(api)).find(name).orElse(null);
        return resource == null
                ? await(where.named(api, name), timeout)
                : await(resource, () -> where.named(api, name), timeout);
    }

    public int await(NamedTask task, @Nullable Duration timeout) throws InterruptedException {
        return await(task.resource(), () -> task, timeout);
    }

    private int await(@Nullable KubeObject resource, NamedTask.Lookup task, @Nullable Duration timeout)
            throws InterruptedException {
        var follower = new TaskFollower(api, terminal, task, false);
        try (var jobs = resource != null && Jobs.kind(resource).isPresent()
                ? FollowedJobs.withoutRepetition(terminal)
                : null) {
            if (jobs != null && file != null) {
                jobs.hint(job -> withFile("wait", job.name(), file) + api.selection(job.namespace()));
            }
            return print(task, follower.await(resource, timeout, jobs, tableLater(resource)), follower, false)
                    .exitCode();
        }
    }

    /** Waits like {@link #await}, with less progress, and with the tokens at the end.  */
    public Printed awaitJob(NamedTask task, @Nullable Duration timeout, FollowedJobs jobs) throws InterruptedException {
        var follower = new TaskFollower(api, terminal, () -> task, true);
        var ended = follower.await(task.resource(), timeout, jobs, tableLater(task.resource()));
        jobs.requireNotInterrupted();
        var printed = print(() -> task, ended, follower, true);
        follower.sayUsage(ended);
        return printed;
    }

    private @Nullable String tableLater(@Nullable KubeObject task) {
        return task == null || file == null ? null : "To get its table later: " + withFile("wait", task.name(), file);
    }

    private Printed print(NamedTask.Lookup task, TaskView ended, TaskFollower follower, boolean job)
            throws InterruptedException {
        var swarmTask = ended.resource();
        if (swarmTask != null && Templates.hasRepositories(swarmTask)) {
            return new Printed(ended, printRepositories(swarmTask, ended.status(), follower), PrintedTable.NONE);
        }
        var status = ended.status();
        var verdict = follower.readVerdict(ended);
        var selection = follower.selection(ended);
        var end = TaskEnd.of(ended).orElseThrow();
        var table = printTable(task, ended, follower);
        var rows = table.runs();
        printResult(follower, ended, !rows.isEmpty());
        follower.warnOf(status);
        follower.sayEnd(ended);
        if (file != null && sample == null
                && rows.stream()
                        .anyMatch(row -> !row.path("phase").asText().equals("Completed") && !UnreadMarks.isCut(row)
                                && !row.path("message").asText().contains(ResultFlaws.LIST_TOO_LONG))) {
            terminal.say(
                    "To repeat what has failed, and write the table again: " + withFile("retry", ended.name(), file)
                            + selection);
        }
        if (file != null && rows.isEmpty()) {
            terminal.warn(file.path() + " was not written, because the task has no items that have run");
        }
        if (rows.isEmpty() && ended.hasItems()) {
            terminal.say("For a table of its items: swarm task items " + ended.name() + " -o csv" + selection);
        }
        if (sample != null) {
            sample.projection(status, rows).forEach(terminal::say);
        }
        boolean delivers = follower.sayVerdict(verdict, ended);
        if (!job && !delivers && end.exitCode() == 0 && status.result().hasChanges()) {
            var distrust = swarmTask != null
                    ? Distrust.ofEnded(api, swarmTask, task)
                    : status.isDistrusted() ? new Distrust(List.of(status.proof())) : Distrust.NONE;
            if (distrust.exists()) {
                distrust.explain(terminal);
                Distrust.sayCommands(terminal, "swarm task diff " + ended.name() + selection, "", false);
                return new Printed(ended, ExitCode.FAILED, table);
            }
            terminal.say("To get its changes: swarm task diff " + ended.name() + selection + " | git apply");
            if (swarmTask != null && swarmTask.json().path("spec").has("continues")) {
                terminal.say(
                        "They include the patch of the task that it continues. If you have applied that, undo it first with git apply --reverse.");
            }
        }
        table.summary().forEach(terminal::say);
        boolean lacksAnswers = end.exitCode() == ExitCode.OK && rows.stream().anyMatch(UnreadMarks::isCut);
        return new Printed(ended, lacksAnswers ? ExitCode.FAILED : end.exitCode(), table);
    }

    private static String withFile(String command, String task, TableFile table) {
        return "swarm task " + command + " " + task + " --output '" + table.path().toString().replace("'", "'\\''")
                + "'";
    }

    /** The result of a template is the table of its repositories. */
    private int printRepositories(KubeObject ended, TaskStatus status, TaskFollower follower) {
        var end = TaskEnd.of(ended).orElseThrow();
        var table = RepositoryRows.read(api, ended);
        if (!table.rows().isEmpty()) {
            RepositoryTable.print(terminal, table, false);
        }
        follower.warnOf(status);
        terminal.say(end.sentence());
        if (status.usage() != null) {
            terminal.say(status.usage().line());
        }
        terminal.say("For the whole results: swarm task items " + ended.name() + " -o csv"
                + api.selection(ended.namespace()));
        if (!ended.json().path("spec").has("pullRequest")) {
            terminal.say("For the patch of one repository: swarm task diff TASK" + api.selection(ended.namespace()));
        }
        if (ended.number("status.repositories.failed", 0) > 0) {
            terminal.say("To see why one has failed: swarm task logs TASK" + api.selection(ended.namespace()));
            terminal.say("To repeat only those that have failed: swarm task retry " + ended.name()
                    + api.selection(ended.namespace()));
        }
        return end.exitCode();
    }

    /** The result of a sample, and of a task with rows or --explode, is a table, unless a prompt has combined them. */
    private PrintedTable printTable(NamedTask.Lookup task, TaskView ended, TaskFollower follower)
            throws InterruptedException {
        var selection = follower.selection(ended);
        boolean combines = ended.hasOwnStep();
        boolean asked = file != null || sample != null || !combines && Explode.of(ended.resource()).given();
        boolean needed = asked || ended.hasSources() || !combines && ended.hasUploadedItems();
        if (!needed || !ended.status().result().hasSubtasks()) {
            return PrintedTable.NONE;
        }
        var results = TableParts.whole(api, task.get(), Map.of(), file, terminal);
        if ((combines || !asked && results.columns().isEmpty()) && TaskRuns.hasCorrections(results.runs())) {
            follower.warn(List.of((combines
                    ? "the combined answer lacks the corrections, because no model gets them"
                    : "the printed result lacks the corrections") + "; they are in the table of the items"));
        }
        var table = results.table(warning -> follower.warn(List.of(warning)));
        RowsToCheck.outdated(ended.status().warnings(), results.runs()).forEach(follower::suppress);
        var toRetry = RowsToCheck.taskToRetry(table, results.runs(), ended.name()) + selection;
        var summary = RowsToCheck.summary(table, toRetry, file);
        if (file != null) {
            boolean more = file.write(table, WorkbookRuns.storeState(results.runs()), ended.name() + selection, terminal);
            summary = RowsToCheck.summary(table, toRetry, file, more);
            if (file.isStandardOutput()) {
                AnswerTable.print(table, ended.name() + selection, terminal);
            }
        } else if (asked || !combines && !results.columns().isEmpty()) {
            CsvWriter.lines(table).forEach(terminal::line);
        } else {
            return new PrintedTable(List.of(), null, summary);
        }
        TableCollection.record(api, task.get(), file, terminal);
        // The table has the whole results, so the warning that their combination is cut does not apply.
        follower.suppress(ResultFlaws.RESULT_CUT);
        return new PrintedTable(results.runs(), table, summary);
    }

    private void printResult(TaskFollower follower, TaskView ended, boolean hasTable) throws InterruptedException {
        var result = !hasTable || ended.hasOwnStep() ? follower.wholeResult(ended.status().result()).stripTrailing() : "";
        if (!result.isEmpty() && sample != null && file == null) {
            terminal.say("The combined answer: " + result);
        } else if (!result.isEmpty()) {
            terminal.line(result);
        }
    }
}

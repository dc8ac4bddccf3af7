package io.claudeflow.swarm.cli.task.result;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.task.patch.CandidateProgress;
import io.claudeflow.swarm.cli.task.patch.Distrust;
import io.claudeflow.swarm.cli.task.repository.PullRequests;
import io.claudeflow.swarm.cli.task.table.AnswerTable;
import io.claudeflow.swarm.cli.task.table.RepositoryTable;
import io.claudeflow.swarm.cli.task.table.TableCollection;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.jobs.table.marks.UnreadMarks;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.jobs.table.results.WorkbookRuns;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.agent.ResultFlaws;
import io.claudeflow.swarm.tables.table.CsvWriter;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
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
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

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
        var progress = new CandidateProgress(api, task, terminal, this::warn);
        try (var jobs = resource != null && Jobs.kind(resource).isPresent()
                ? FollowedJobs.withoutRepetition(terminal)
                : null) {
            if (jobs != null && file != null) {
                jobs.hint(job -> withFile("wait", job.name(), file) + api.selection(job.namespace()));
            }
            return print(task, follow(resource, task, progress, timeout, false, jobs), progress, false).exitCode();
        }
    }

    /** Waits like {@link #await}, with less progress, and with the tokens at the end. The job itself says what becomes of a patch. */
    public Printed awaitJob(NamedTask task, @Nullable Duration timeout, FollowedJobs jobs) throws InterruptedException {
        var progress = new CandidateProgress(api, () -> task, terminal, this::warn).brief();
        var ended = follow(task.resource(), () -> task, progress, timeout, true, jobs);
        jobs.requireNotInterrupted();
        var printed = print(() -> task, ended, progress, true);
        var usage = ended.status().usage();
        if (!ended.status().hasCandidates()) {
            terminal.say(usage == null ? "No model was called." : usage.line());
        }
        return printed;
    }

    private TaskView follow(@Nullable KubeObject resource, NamedTask.Lookup task, CandidateProgress progress,
            @Nullable Duration timeout, boolean job, @Nullable FollowedJobs jobs) throws InterruptedException {
        if (resource != null) {
            Templates.refuseEndless(resource);
        }
        if (resource != null && jobs != null) {
            jobs.follow(api, resource);
        }
        TaskView ended;
        try (progress) {
            var wait = new TaskWait(api, terminal).brief(job).followedBy(jobs).observedBy(progress::observe);
            if (resource == null) {
                var named = task.get();
                ended = wait.await(named, () -> Services.hivemind(api, named.swarm()), timeout);
            } else {
                ended = wait.await(resource.namespace(), resource.name(), timeout);
            }
        } catch (SwarmException e) {
            if (resource != null && e.code().blame() != ErrorCode.Blame.USER) {
                var selection = api.selection(resource.namespace());
                if (file != null) {
                    terminal.say("The task is not lost. To get its table later: "
                            + withFile("wait", resource.name(), file) + selection);
                } else if (job) {
                    terminal.say("The task is not lost. To get its patch when it has ended: swarm task diff "
                            + resource.name() + selection);
                }
            }
            throw e;
        }
        return ended;
    }

    private Printed print(NamedTask.Lookup task, TaskView ended, CandidateProgress progress, boolean job)
            throws InterruptedException {
        var swarmTask = ended.resource();
        if (swarmTask != null && Templates.hasRepositories(swarmTask)) {
            return new Printed(ended, printRepositories(swarmTask, ended.status()), PrintedTable.NONE);
        }
        var status = ended.status();
        warn(ended.costWarnings());
        var verdict = status.hasCandidates()
                ? new TaskVerdict(api, selection(ended)).lines(task, ended, progress)
                : List.<String>of();
        var end = TaskEnd.of(ended).orElseThrow();
        var table = printTable(task, ended);
        var rows = table.runs();
        if (job && status.hasCandidates()) {
            // Standard output is for the patch.
            // Without a patch, the job ends with the model's answer.
            if (status.result().hasChanges()) {
                wholeResult(task, status.result()).lines().map(Phrases::printable).forEach(terminal::say);
            }
        } else {
            printResult(task, ended, !rows.isEmpty());
        }
        // The verdict says that a patch is not proven.
        warn(status.warnings().stream().filter(warning -> !warning.equals(status.proof())).toList());
        if (job && (status.stoppedAsPassing() || status.stoppedAsMissing())) {
            return new Printed(ended, end.exitCode(), table);
        }
        terminal.say(status.hasCandidates()
                ? end.sentence().lines().map(Phrases::printable).collect(Collectors.joining("\n"))
                : end.sentence());
        var reuse = status.reuse();
        if (reuse != null) {
            boolean retried = swarmTask != null && swarmTask.json().path("spec").has("rerun");
            terminal.say("Items: " + reuse.reused() + " reused, " + reuse.ran() + " run."
                    + (retried ? " These counts include the runs before the retry." : ""));
        }
        if (file != null && sample == null
                && rows.stream()
                        .anyMatch(row -> !row.path("phase").asText().equals("Completed") && !UnreadMarks.isCut(row)
                                && !row.path("message").asText().contains(ResultFlaws.LIST_TOO_LONG))) {
            terminal.say(
                    "To repeat what has failed, and write the table again: " + withFile("retry", ended.name(), file)
                            + selection(ended));
        }
        if (file != null && rows.isEmpty()) {
            terminal.warn(file.path() + " was not written, because the task has no items that have run");
        }
        if (rows.isEmpty() && ended.hasItems()) {
            terminal.say("For a table of its items: swarm task items " + ended.name() + " -o csv" + selection(ended));
        }
        if (sample != null) {
            sample.projection(status, rows).forEach(terminal::say);
        }
        verdict.stream().map(Phrases::printable).forEach(terminal::say);
        var delivery = swarmTask == null ? List.<String>of() : PullRequests.outcome(swarmTask, selection(ended));
        delivery.forEach(line -> terminal.say(line.replaceAll("[\\p{Cc}\\p{Cf}]", "?")));
        if (!job && delivery.isEmpty() && end.exitCode() == 0 && status.result().hasChanges()) {
            var distrust = swarmTask != null
                    ? Distrust.ofEnded(api, swarmTask, task)
                    : status.isDistrusted() ? new Distrust(List.of(status.proof())) : Distrust.NONE;
            if (distrust.exists()) {
                distrust.explain(terminal);
                Distrust.sayCommands(terminal, "swarm task diff " + selected(ended), "", false);
                return new Printed(ended, ExitCode.FAILED, table);
            }
            terminal.say("To get its changes: swarm task diff " + selected(ended) + " | git apply");
            if (swarmTask != null && swarmTask.json().path("spec").has("continues")) {
                terminal.say(
                        "They include the patch of the task that it continues. If you have applied that, undo it first with git apply --reverse.");
            }
        }
        table.summary().forEach(terminal::say);
        boolean lacksAnswers = end.exitCode() == ExitCode.OK && rows.stream().anyMatch(UnreadMarks::isCut);
        return new Printed(ended, lacksAnswers ? ExitCode.FAILED : end.exitCode(), table);
    }

    /** The task's name with the options that select its swarm, so that a hint can be copied. */
    private String selected(TaskView task) {
        return task.name() + selection(task);
    }

    private String selection(TaskView task) {
        var resource = task.resource();
        return api.selection(resource == null ? api.namespace() : resource.namespace());
    }

    private static String withFile(String command, String task, TableFile table) {
        return "swarm task " + command + " " + task + " --output '" + table.path().toString().replace("'", "'\\''")
                + "'";
    }

    /** The result of a template is the table of its repositories. */
    private int printRepositories(KubeObject ended, TaskStatus status) {
        var end = TaskEnd.of(ended).orElseThrow();
        var table = RepositoryRows.read(api, ended);
        if (!table.rows().isEmpty()) {
            RepositoryTable.print(terminal, table, false);
        }
        // The verdict says that a patch is not proven.
        warn(status.warnings().stream().filter(warning -> !warning.equals(status.proof())).toList());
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
    private PrintedTable printTable(NamedTask.Lookup task, TaskView ended) throws InterruptedException {
        boolean combines = ended.hasOwnStep();
        boolean asked = file != null || sample != null || !combines && Explode.of(ended.resource()).given();
        boolean needed = asked || ended.hasSources() || !combines && ended.hasUploadedItems();
        if (!needed || !ended.status().result().hasSubtasks()) {
            return PrintedTable.NONE;
        }
        var results = TableParts.whole(api, task.get(), Map.of(), file, terminal);
        if ((combines || !asked && results.columns().isEmpty()) && TaskRuns.hasCorrections(results.runs())) {
            warn(List.of((combines
                    ? "the combined answer lacks the corrections, because no model gets them"
                    : "the printed result lacks the corrections") + "; they are in the table of the items"));
        }
        var table = results.table(warning -> warn(List.of(warning)));
        RowsToCheck.outdated(ended.status().warnings(), results.runs()).forEach(warned::add);
        var toRetry = RowsToCheck.taskToRetry(table, results.runs(), ended.name()) + selection(ended);
        var summary = RowsToCheck.summary(table, toRetry, file);
        if (file != null) {
            boolean more = file.write(table, WorkbookRuns.storeState(results.runs()), selected(ended), terminal);
            summary = RowsToCheck.summary(table, toRetry, file, more);
            if (file.isStandardOutput()) {
                AnswerTable.print(table, selected(ended), terminal);
            }
        } else if (asked || !combines && !results.columns().isEmpty()) {
            CsvWriter.lines(table).forEach(terminal::line);
        } else {
            return new PrintedTable(List.of(), null, summary);
        }
        TableCollection.record(api, task.get(), file, terminal);
        // The table has the whole results, so the warning that their combination is cut does not apply.
        warned.add(ResultFlaws.RESULT_CUT);
        return new PrintedTable(results.runs(), table, summary);
    }

    private void printResult(NamedTask.Lookup task, TaskView ended, boolean hasTable) throws InterruptedException {
        var result = !hasTable || ended.hasOwnStep() ? wholeResult(task, ended.status().result()).stripTrailing() : "";
        if (!result.isEmpty() && sample != null && file == null) {
            terminal.say("The combined answer: " + result);
        } else if (!result.isEmpty()) {
            terminal.line(result);
        }
    }

    private void warn(List<String> warnings) {
        warnings.stream()
                // More steps may have the same warning by the end of the task.
                .filter(warning -> warned.add(warning.replaceFirst("^(check|candidate)/[^:]*: ", "")))
                .forEach(terminal::warn);
    }

    /** The status has only the beginning and the end of a long result, so that is read from the shared memory. */
    private String wholeResult(NamedTask.Lookup named, TaskStatus.Result result)
            throws InterruptedException {
        var shown = result.text();
        if (!result.truncated()) {
            return shown;
        }
        var reason = "a part of it was not kept";
        var kept = HeadAndTail.name(shown);
        if (kept.isPresent()) {
            try (var memory = Services.memory(api, named.get().swarm())) {
                return new String(memory.get(AgentVariables.RESULTS + "/" + kept.get()), StandardCharsets.UTF_8);
            } catch (SwarmException e) {
                reason = "it " + ResultFlaws.lost(String.valueOf(e.getMessage()));
            }
        }
        terminal.warn("this is not the whole result: " + reason);
        return shown;
    }

}

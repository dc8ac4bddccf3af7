package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.cli.task.table.AnswerTable;
import io.claudeflow.swarm.cli.task.table.TableCollection;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.client.task.Interrupted;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A table of {@code swarm extract} that needs several tasks, from its first part to its one summary. Blocks. */
final class TableJob implements Closeable {
    private final CommandContext context;
    private final JobSwarm swarm;
    private final PartLoop loop;
    private final int count;
    private final @Nullable PartSource source;
    private @Nullable TableRecord record;
    /** The inputs that this object has read itself. */
    private @Nullable ExtractInput ownInput;

    private TableJob(CommandContext context, JobSwarm swarm, String table, int count, @Nullable TableRecord record,
            @Nullable PartSource source) {
        this.context = context;
        this.swarm = swarm;
        this.count = count;
        this.record = record;
        this.source = source;
        loop = new PartLoop(swarm, table, count, source, record == null ? TaskBudget.NONE : record.budget(),
                context.terminal());
    }

    /** Runs the table of a command to its end. */
    static TableWait.Ended run(CommandContext context, JobRunner runner, ExtractInput input, TableItems.Limits limits,
            @Nullable Duration timeout) throws InterruptedException, IOException {
        var swarm = runner.connect();
        try (var _ = swarm.api(); var table = begin(context, swarm, runner.models(), input, limits)) {
            return table.finish(Objects.requireNonNull(input.question().request().items().outputFile(context)), timeout);
        }
    }

    /** Starts the table, and returns the name of its first task, with which {@link #follow} goes on. */
    static String create(CommandContext context, JobRunner runner, ExtractInput input, TableItems.Limits limits)
            throws InterruptedException, IOException {
        var swarm = runner.connect();
        try (var _ = swarm.api(); var table = begin(context, swarm, runner.models(), input, limits)) {
            return table.firstName();
        }
    }

    /** Returns the first task of the unfinished table that the same command has begun. */
    static Optional<String> unfinished(CommandContext context, JobRunner runner, ExtractInput input)
            throws InterruptedException {
        var swarm = runner.connect();
        try (var _ = swarm.api()) {
            return unfinished(context, swarm, identity(swarm, runner.models(), input, input.digest()))
                    .map(found -> found.table() + "-1");
        }
    }

    private static Optional<TableRecord> unfinished(CommandContext context, JobSwarm swarm, String identity) {
        return TableRecord.unfinished(context, identity).stream().filter(found -> {
            var tasks = TablePart.all(swarm.api(), swarm.namespace(), found.table());
            return !tasks.isEmpty() && tasks.stream().noneMatch(TablePart::isCancelled);
        }).findFirst();
    }

    /** The budget is no part of it, so that another one does not make the command pay beside a part that still runs. */
    private static String identity(JobSwarm swarm, List<String> named, ExtractInput input, String digest) {
        var request = input.question().request();
        var models = named.isEmpty() ? new ModelList(swarm.cluster()).defaults() : named;
        return Sha256.hex(Arrays.asList(digest, swarm.cluster().uid(), swarm.api().person(), request.namePrefix(), models,
                request.items().explode(), request.items().sources()).toString());
    }

    /** Takes over the unfinished table of the same command, or else begins a new one. */
    private static TableJob begin(CommandContext context, JobSwarm swarm, List<String> models, ExtractInput input, TableItems.Limits limits)
            throws InterruptedException, IOException {
        var question = input.question().with(request -> request.model.names = models);
        var digest = input.digest();
        var identity = identity(swarm, models, input, digest);
        var earlier = unfinished(context, swarm, identity).orElse(null);
        var job = input.job().recorded(question);
        var budget = question.budgetOfTable(input.items().contents(), swarm.cluster());
        var record = earlier != null
                ? earlier.with(job, budget, false)
                : new TableRecord(question.request().namePrefix() + UUID.randomUUID().toString().substring(0, 8),
                        identity, digest,
                        context.directory(), job, models, limits, budget, false);
        var source = new PartSource(swarm, input, record);
        record.save(context);
        if (earlier == null) {
            warnOfOthers(swarm, question, context.terminal());
        }
        var table = new TableJob(context, swarm, record.table(), source.parts().size(), record, source);
        try {
            table.loop.open();
            if (earlier != null && !earlier.budget().equals(budget)) {
                table.loop.changeBudget(budget);
            }
            table.loop.retryFailed();
            table.loop.begin();
            context.terminal().say("task: " + table.firstName());
            context.terminal()
                    .say(earlier == null
                            ? "The table has " + table.count
                                    + " parts, and each is a task. The name of any one stands for the whole table."
                            : "The table goes on from an earlier command, which has begun " + table.loop.tasks().size()
                                    + " of its " + table.count + " parts.");
            return table;
        } catch (InterruptedException | RuntimeException e) {
            table.close();
            throw e;
        }
    }

    private static void warnOfOthers(JobSwarm swarm, Submission question, Terminal terminal) {
        KubeObject
                .itemsOf(new PagedList(swarm.api(), TaskPaths.all(swarm.namespace()),
                        Map.of("labelSelector", ExtractJob.labelSelector(question))).outlines())
                .stream()
                .filter(task -> TaskEnd.of(task).isEmpty() && !Interrupted.is(task))
                .forEach(task -> terminal.warn("swarmtask/" + task.name()
                        + " still runs with the same question, so both may pay for the same items; to stop it: swarm task cancel "
                        + swarm.selected(task.name())));
    }

    /** Goes on with the table to which a task belongs, also if an earlier process has begun it. */
    static TableWait.Ended follow(CommandContext context, JobSwarm swarm, KubeObject part, TableFile file,
            @Nullable Duration timeout) throws InterruptedException {
        try (var table = open(context, swarm, part, false, true)) {
            return table.finish(file, timeout);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * @param wantsInputs whether the inputs are read even if each part has its task
     * @param needsAll whether a part without a task is an error if it cannot be submitted
     */
    static TableJob open(CommandContext context, JobSwarm swarm, KubeObject part, boolean wantsInputs, boolean needsAll)
            throws InterruptedException, IOException {
        var place = TablePart.of(part).orElseThrow();
        var record = TableRecord.find(context, place.table()).orElse(null);
        int present = TablePart.all(swarm.api(), part).size();
        ExtractInput input = null;
        if (wantsInputs || present < place.count()) {
            try {
                input = readAgain(context, record);
            } catch (SwarmException e) {
                Usage.require(!needsAll || present == place.count(),
                        "the table of " + part.name() + " has " + place.count() + " parts, and only " + present
                                + " were submitted. This command cannot submit the others, because "
                                + e.getMessage()
                                + ". Run swarm extract again, which pays for no kept answer. To see the rows so far: swarm task items "
                                + swarm.selected(part.name()) + " -o csv");
            }
        }
        var table = new TableJob(context, swarm, place.table(), place.count(), record,
                input == null || record == null ? null : new PartSource(swarm, input, record));
        table.ownInput = input;
        try {
            table.loop.open();
            return table;
        } catch (InterruptedException | RuntimeException e) {
            table.close();
            throw e;
        }
    }

    /** Throws Invalid with a reason that continues a sentence. */
    private static ExtractInput readAgain(CommandContext context, @Nullable TableRecord record)
            throws InterruptedException, IOException {
        if (record == null) {
            throw new SwarmException(ErrorCode.INVALID, "the table was begun on another machine, or by another user");
        }
        var job = ExtractJob.ofRecord(record.job());
        Usage.require(!job.rows || RowItems.isFile(record.directory(), job.inputs.getFirst()),
                "its rows came from a pipe, or their file is gone");
        var input = job.read(new CommandContext(context.terminal(), context.variables(), record.directory()),
                request -> request.sandbox = record.job().path("sandbox").asBoolean() ? Boolean.TRUE : null);
        if (!input.digest().equals(record.inputs())) {
            input.close();
            throw new SwarmException(ErrorCode.INVALID, "its inputs have changed since");
        }
        return input;
    }

    PartLoop loop() {
        return loop;
    }

    /** Replaces the limits that are given. What the table has spent counts towards them. */
    void changeBudget(TaskBudget given) {
        var total = record == null ? given : given.over(record.budget());
        loop.changeBudget(total);
        if (record != null) {
            record = record.with(record.job(), total, record.ended());
            record.save(context);
        }
    }

    private String firstName() {
        var first = loop.tasks().firstEntry();
        if (first == null) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the table has no task, because they were deleted, or because each document is too large for this swarm");
        }
        return first.getValue().name();
    }

    /** Waits for all parts, writes their table, and prints the summary. */
    TableWait.Ended finish(TableFile file, @Nullable Duration timeout) throws InterruptedException {
        var terminal = context.terminal();
        var parts = new TableParts(file, terminal);
        var name = firstName();
        try {
            loop.run((number, task, reason) -> {
                if (task != null) {
                    parts.add(swarm.api(), new NamedTask(task.name(), swarm.tasks().get(task.name()), swarm.cluster()));
                } else {
                    Usage.require(source != null, "part " + number
                            + " of the table has no task; run swarm extract again, which pays for no kept answer");
                    parts.addUnrun(Objects.requireNonNull(source).items(number), reason);
                }
            }, timeout);
        } catch (SwarmException e) {
            if (e.code().blame() != ErrorCode.Blame.USER && !e.code().equals(TaskWait.NOT_ENDED)) {
                terminal.say("The table is not lost. To go on, run the same command again, or: "
                        + command("wait", name, file));
            }
            throw e;
        }
        swarm.jobs().requireNotInterrupted();
        var written = parts.write(swarm.api());
        if (file.isStandardOutput()) {
            AnswerTable.print(written.table(), swarm.selected(name), terminal);
            TableCollection.record(swarm.api(), new NamedTask(name, swarm.tasks().get(name), swarm.cluster()), file,
                    terminal);
        }
        if (record != null) {
            record.with(record.job(), record.budget(), true).save(context);
        }
        long unfinished = written.runs()
                .stream()
                .filter(run -> !run.path("phase").asText().equals("Completed"))
                .count();
        var whole = PartSummary.whole(loop.spenders(), loop.stop(), unfinished, written.runs().size());
        var status = TaskStatus.ofResource(whole);
        PartSummary.warnings(List.copyOf(loop.tasks().values())).forEach(terminal::warn);
        summarize(whole.name(), status, file);
        written.summary().forEach(terminal::say);
        terminal.say(status.usage() == null ? "No model was called." : status.usage().line());
        return new TableWait.Ended(swarm.target(), new NamedTask(whole.name(), whole, swarm.cluster()), status,
                unfinished == 0 ? ExitCode.OK : ExitCode.FAILED,
                new TaskOutput.PrintedTable(written.runs(), written.table(), written.summary()));
    }

    private void summarize(String name, TaskStatus status, TableFile file) {
        var terminal = context.terminal();
        boolean complete = status.phase().equals("Completed");
        terminal.say(Phrases.printable("The table of " + name + ", in " + count + " parts, is "
                + (complete ? "complete" : "not complete: " + status.message())));
        if (status.reuse() != null) {
            terminal.say("Items: " + status.reuse().reused() + " reused, " + status.reuse().ran() + " run.");
        }
        if (status.reason().equals(TaskCodes.KEY_REFUSED)) {
            terminal.say("To correct the key: swarm llm use PROVIDER/MODEL --key-env NAME" + swarm.selected(""));
        }
        if (!complete) {
            boolean spent = status.reason().equals(GatewayProtocol.BUDGET_SPENT.name())
                    && loop.spenders().stream().anyMatch(TableBudget::isSpent);
            terminal.say(
                    "To run the items without an answer, and write the table again: " + command("retry", name, file)
                            + (!spent
                                    ? ""
                                    : record != null && record.budget().cost() != null
                                            ? " --max-cost DOLLARS"
                                            : " --tokens N"));
        }
    }

    private String command(String verb, String name, TableFile file) {
        return "swarm task " + verb + " " + swarm.selected(name)
                + (file.isStandardOutput()
                        ? verb.equals("retry") ? " --wait" : ""
                        : " --output " + Phrases.quoted(file.path().toString()));
    }

    @Override
    public void close() throws IOException {
        loop.close();
        if (ownInput != null) {
            ownInput.close();
        }
    }
}

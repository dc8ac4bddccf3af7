package io.claudeflow.swarm.jobs.extract;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Listener;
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
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.extract.items.RowItems;
import io.claudeflow.swarm.jobs.extract.items.TableItems;
import io.claudeflow.swarm.jobs.extract.parts.PartLoop;
import io.claudeflow.swarm.jobs.extract.parts.PartSource;
import io.claudeflow.swarm.jobs.extract.parts.PartSummary;
import io.claudeflow.swarm.jobs.extract.parts.TableBudget;
import io.claudeflow.swarm.jobs.extract.parts.TableRecord;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.InterruptedTable;
import io.claudeflow.swarm.jobs.table.results.TableParts;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import io.claudeflow.swarm.jobs.table.sums.GivenRules;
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
    private final Caller caller;
    private final JobSwarm swarm;
    private final PartLoop loop;
    private final int count;
    private final @Nullable PartSource source;
    private @Nullable TableRecord record;
    /** The inputs that this object has read itself. */
    private @Nullable ExtractInput ownInput;

    private TableJob(Caller caller, JobSwarm swarm, String table, int count, @Nullable TableRecord record,
            @Nullable PartSource source) {
        this.caller = caller;
        this.swarm = swarm;
        this.count = count;
        this.record = record;
        this.source = source;
        loop = new PartLoop(swarm, table, count, source, record == null ? TaskBudget.NONE : record.budget(),
                caller.listener());
    }

    /** Runs the table of a command to its end. */
    static ExtractOutcome.Ended run(JobRunner runner, ExtractInput input, TableItems.Limits limits,
            TableRecipient recipient, @Nullable Duration timeout) throws InterruptedException, IOException {
        var swarm = runner.connect();
        try (var _ = swarm.api(); var table = begin(runner.caller(), swarm, runner.models(), input, limits)) {
            return table.finish(input.file(runner.caller()), recipient, timeout);
        }
    }

    /** Starts the table, and returns the name of its first task, with which {@link #follow} goes on. */
    static String create(JobRunner runner, ExtractInput input, TableItems.Limits limits)
            throws InterruptedException, IOException {
        var swarm = runner.connect();
        try (var _ = swarm.api(); var table = begin(runner.caller(), swarm, runner.models(), input, limits)) {
            return table.firstName();
        }
    }

    /** Returns the first task of the unfinished table that the same command has begun. */
    static Optional<String> unfinished(JobRunner runner, ExtractInput input)
            throws InterruptedException {
        var swarm = runner.connect();
        try (var _ = swarm.api()) {
            return unfinished(runner.caller(), swarm, identity(swarm, runner.models(), input, input.digest()))
                    .map(found -> found.table() + "-1");
        }
    }

    private static Optional<TableRecord> unfinished(Caller caller, JobSwarm swarm, String identity) {
        return TableRecord.unfinished(caller, identity).stream().filter(found -> {
            var tasks = TablePart.all(swarm.api(), swarm.namespace(), found.table());
            return !tasks.isEmpty() && tasks.stream().noneMatch(TablePart::isCancelled);
        }).findFirst();
    }

    /** Identifies a table. The budget is left out, so that a command with another budget goes on with the same table instead of paying twice. */
    private static String identity(JobSwarm swarm, List<String> named, ExtractInput input, String digest) {
        var request = input.question().request();
        var models = named.isEmpty() ? new ModelList(swarm.cluster()).defaults() : named;
        return Sha256
                .hex(Arrays.asList(digest, swarm.cluster().uid(), swarm.api().person(), request.namePrefix(), models,
                        request.items().explode(), request.items().sources())
                        + (input.request().flex() ? " flex" : ""));
    }

    /** Takes over the unfinished table of the same command, or else begins a new one. */
    private static TableJob begin(Caller caller, JobSwarm swarm, List<String> models, ExtractInput input,
            TableItems.Limits limits)
            throws InterruptedException, IOException {
        var question = input.question().with(request -> request.models = models);
        var digest = input.digest();
        var identity = identity(swarm, models, input, digest);
        var earlier = unfinished(caller, swarm, identity).orElse(null);
        var job = input.request().recorded(question);
        var budget = question.budgetOfTable(input.items().contents(), swarm.cluster());
        var record = earlier != null
                ? earlier.with(job, budget, false)
                : new TableRecord(question.request().namePrefix() + UUID.randomUUID().toString().substring(0, 8),
                        identity, digest,
                        input.directory(), job, models, limits, budget, false);
        var source = new PartSource(swarm, input.question(), input.items(), record);
        record.save(caller);
        if (earlier == null) {
            warnOfOthers(swarm, input, caller.listener());
        }
        var table = new TableJob(caller, swarm, record.table(), source.parts().size(), record, source);
        try {
            table.loop.open();
            if (earlier != null && !earlier.budget().equals(budget)) {
                table.loop.changeBudget(budget);
            }
            // The table gets the rules of this command, also if an earlier command has submitted its first parts.
            table.loop.tasks()
                    .values()
                    .forEach(task -> swarm.tasks()
                            .annotating(GivenRules.annotations(GivenRules.of(
                                    question.request().annotations())))
                            .annotate(task));
            table.loop.retryFailed();
            table.loop.begin();
            caller.listener().say("task: " + table.firstName());
            caller.listener()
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

    private static void warnOfOthers(JobSwarm swarm, ExtractInput input, Listener listener) {
        KubeObject
                .itemsOf(new PagedList(swarm.api(), TaskPaths.all(swarm.namespace()),
                        Map.of("labelSelector", input.labelSelector())).outlines())
                .stream()
                .filter(task -> TaskEnd.of(task).isEmpty() && !Interrupted.is(task))
                .forEach(task -> listener.warn("swarmtask/" + task.name()
                        + " still runs with the same question, so both may pay for the same items; to stop it: swarm task cancel "
                        + swarm.selected(task.name())));
    }

    /** Goes on with the table to which a task belongs, also if an earlier process has begun it. */
    static ExtractOutcome.Ended follow(Caller caller, JobSwarm swarm, KubeObject part, TableFile file,
            TableRecipient recipient, @Nullable Duration timeout) throws InterruptedException {
        try (var table = open(caller, swarm, part, false, true)) {
            return table.finish(file, recipient, timeout);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * @param wantsInputs whether the inputs are read even if each part has its task
     * @param needsAll whether a part without a task is an error if it cannot be submitted
     */
    static TableJob open(Caller caller, JobSwarm swarm, KubeObject part, boolean wantsInputs, boolean needsAll)
            throws InterruptedException, IOException {
        var place = TablePart.of(part).orElseThrow();
        var record = TableRecord.find(caller, place.table()).orElse(null);
        int present = TablePart.all(swarm.api(), part).size();
        ExtractInput input = null;
        if (wantsInputs || present < place.count()) {
            try {
                input = readAgain(caller, record);
            } catch (SwarmException e) {
                Usage.require(!needsAll || present == place.count(),
                        "the table of " + part.name() + " has " + place.count() + " parts, and only " + present
                                + " were submitted. This command cannot submit the others, because "
                                + e.getMessage()
                                + ". Run swarm extract again, which pays for no kept answer. To see the rows so far: swarm task items "
                                + swarm.selected(part.name()) + " -o csv");
            }
        }
        var table = new TableJob(caller, swarm, place.table(), place.count(), record,
                input == null || record == null
                        ? null
                        : new PartSource(swarm, input.question(), input.items(), record));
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
    private static ExtractInput readAgain(Caller caller, @Nullable TableRecord record)
            throws InterruptedException, IOException {
        if (record == null) {
            throw new SwarmException(ErrorCode.INVALID, "the table was begun on another machine, or by another user");
        }
        var job = ExtractRequest.ofRecord(record.job());
        Usage.require(!job.rows() || RowItems.isFile(record.directory(), job.inputs().getFirst()),
                "its rows came from a pipe, or their file is gone");
        var input = ExtractInput.read(job, caller.in(record.directory()),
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
            record.save(caller);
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

    /** Waits for all parts, delivers their table, and reports the summary. */
    ExtractOutcome.Ended finish(TableFile file, TableRecipient recipient, @Nullable Duration timeout)
            throws InterruptedException {
        var listener = caller.listener();
        var parts = new TableParts(file, listener);
        var name = firstName();
        var soFar = new InterruptedTable(swarm.cluster(), file, source == null ? null : source::items, listener);
        swarm.jobs().afterSuspension(client -> soFar.write(client, new Tasks(client, swarm.namespace()).get(name)));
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
                listener.say("The table is not lost. To go on, run the same command again, or: "
                        + command("wait", name, file));
            }
            throw e;
        }
        swarm.jobs().requireNotInterrupted();
        var delivered = parts.deliver(swarm.api(), recipient);
        if (record != null) {
            record.with(record.job(), record.budget(), true).save(caller);
        }
        long unfinished = delivered.runs()
                .stream()
                .filter(run -> !run.path("phase").asText().equals("Completed"))
                .count();
        var whole = PartSummary.whole(loop.spenders(), loop.stop(), unfinished, delivered.runs().size());
        var status = TaskStatus.ofResource(whole);
        PartSummary.warnings(List.copyOf(loop.tasks().values())).forEach(listener::warn);
        summarize(whole.name(), status, file);
        delivered.summary().forEach(listener::say);
        listener.say(status.usage() == null ? "No model was called." : status.usage().line());
        return ExtractOutcome.of(new NamedTask(whole.name(), whole, swarm.cluster()), status, delivered,
                unfinished == 0 ? ExitCode.OK : ExitCode.FAILED);
    }

    private void summarize(String name, TaskStatus status, TableFile file) {
        var listener = caller.listener();
        boolean complete = status.phase().equals("Completed");
        listener.say(Phrases.printable("The table of " + name + ", in " + count + " parts, is "
                + (complete ? "complete" : "not complete: " + status.message())));
        if (status.reuse() != null) {
            listener.say("Items: " + status.reuse().reused() + " reused, " + status.reuse().ran() + " run.");
        }
        if (status.reason().equals(TaskCodes.KEY_REFUSED)) {
            listener.say("To correct the key: swarm llm use PROVIDER/MODEL --key-env NAME" + swarm.selected(""));
        }
        if (!complete) {
            boolean spent = status.reason().equals(GatewayProtocol.BUDGET_SPENT.name())
                    && (loop.isOverBudget() || loop.spenders().stream().anyMatch(TableBudget::isSpent));
            listener.say(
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

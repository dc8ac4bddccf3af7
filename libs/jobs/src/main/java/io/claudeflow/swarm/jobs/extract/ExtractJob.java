package io.claudeflow.swarm.jobs.extract;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.extract.items.RowItems;
import io.claudeflow.swarm.jobs.extract.items.TableItems;
import io.claudeflow.swarm.jobs.result.EndedItems;
import io.claudeflow.swarm.jobs.result.TaskFollower;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.jobs.table.results.InterruptedTable;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns documents, or the rows of a table, into a table of answers. The caller's listener gets the progress and the questions. The job keeps its
 * inputs open until it is closed.
 *
 * {@snippet :
 * var request = new ExtractRequest.Builder();
 * request.inputs = List.of("invoices");
 * request.fields = "payer, amount:number";
 * try (var job = ExtractJob.of(request.build(), caller);
 *         var runner = new JobRunner(caller, SwarmSource.running(where))) {
 *     if (job.run(runner, TableRecipient.NONE, null) instanceof ExtractOutcome.Complete complete) {
 *         var rows = complete.delivered().table().rows();
 *     }
 * }
 * }
 */
public final class ExtractJob implements Closeable {
    private static final int MAX_ITEMS_WITHOUT_QUESTION = 100;
    public static final int SAMPLE_ITEMS = 5;

    private final ExtractInput input;

    private ExtractJob(ExtractInput input) {
        this.input = input;
    }

    /** Checks the request and reads its inputs, without a swarm. Throws Invalid. */
    public static ExtractJob of(ExtractRequest request, Caller caller) throws InterruptedException, IOException {
        return confined(request, caller, _ -> {});
    }

    /**
     * The same as {@link #of}, for a caller that may not do all that the user may. That caller has to check the paths of the request itself.
     *
     * @param limits restricts the task before any file is read for it
     */
    public static ExtractJob confined(ExtractRequest request, Caller caller, Consumer<TaskRequest.Builder> limits)
            throws InterruptedException, IOException {
        return new ExtractJob(ExtractInput.read(request, caller, limits));
    }

    /** Returns the job's first task in a swarm with unlimited room, for a dry run. */
    public Submission firstTask() {
        return input.firstTask(input.widestLimits());
    }

    /** Returns how many tasks the job needs in a swarm with unlimited room. */
    public int leastTasks() {
        return input.items().cut(input.widestLimits()).size();
    }

    /** Creates the job's first task without a question, and returns its name. Further tasks are created while {@link #follow} waits. */
    public String start(JobRunner runner) throws InterruptedException, IOException {
        var limits = input.limits(runner);
        return input.fitsOneTask(limits)
                ? runner.submit(input.firstTask(limits)).task().name()
                : TableJob.create(runner, input, limits);
    }

    /**
     * Runs the job to its end. Before a large table, a listener that can ask gets a sample and a question. Throws {@link TaskWait#NOT_ENDED} when the
     * timeout is over.
     *
     * @param recipient gets the table of the sample, and the whole table if the request names no file
     */
    public ExtractOutcome run(JobRunner runner, TableRecipient recipient, @Nullable Duration timeout)
            throws InterruptedException, IOException {
        var caller = runner.caller();
        var limits = input.limits(runner);
        if (input.items().count() > MAX_ITEMS_WITHOUT_QUESTION && !input.request().yes()
                && caller.listener().canAsk()) {
            var declined = askForAllItems(runner, limits, recipient, timeout);
            if (declined.isPresent()) {
                return declined.get();
            }
        }
        if (input.fitsOneTask(limits)) {
            return follow(runner, runner.submit(input.firstTask(limits)).task().name(), input.file(caller), recipient,
                    timeout);
        }
        if (input.items() instanceof RowItems
                && !RowItems.isFile(caller.directory(), input.request().inputs().getFirst())) {
            // Only the same command can submit the further parts of rows that came from a pipe.
            runner.jobs().hint(_ -> "");
        }
        return TableJob.run(runner, input, limits, recipient, timeout);
    }

    /** Returns nothing if the person wants all items to run. */
    private Optional<ExtractOutcome> askForAllItems(JobRunner runner, TableItems.Limits limits,
            TableRecipient recipient, @Nullable Duration timeout) throws InterruptedException {
        var listener = runner.caller().listener();
        // After an interruption, a sample would pay again for items that the first task is working on.
        var unfinished = input.fitsOneTask(limits) ? Optional.<String>empty() : TableJob.unfinished(runner, input);
        var running = unfinished.isPresent() ? unfinished : runner.findRunning(input.labelSelector());
        listener.say(running
                .map(task -> task
                        + " has these fields, and has not ended. If it has the same items, this command goes on with it.")
                .orElse("A sample of " + SAMPLE_ITEMS + " items runs first; --yes skips it."));
        int exitCode = running.isPresent() ? ExitCode.OK : runSample(runner, limits, recipient, timeout);
        if (listener.confirm("Go on with all " + input.items().count() + " items?")) {
            return Optional.empty();
        }
        listener.say("No file was written. " + running.map(task -> "To stop the task: swarm task cancel " + task)
                .orElse("The answers of the sample are kept."));
        return Optional.of(new ExtractOutcome.Declined(exitCode));
    }

    /** Returns the exit code of the sample. Its task lacks the label of the tasks that have all items. */
    private int runSample(JobRunner runner, TableItems.Limits limits, TableRecipient recipient,
            @Nullable Duration timeout) throws InterruptedException {
        var some = input.fitsOneTask(limits)
                ? input.firstTask(limits)
                : input.question().withItems(input.items().sample(SAMPLE_ITEMS, limits));
        var hintOfTable = runner.jobs().hint();
        // Only the same command goes on from a sample to the table.
        runner.jobs().hint(_ -> "");
        var submitted = runner.submit(some.with(task -> {
            task.labels = Map.of();
            task.items.sample = SAMPLE_ITEMS;
            task.items.sampleOf = input.items().count();
            task.items.output = TableFile.STANDARD_OUTPUT;
        }));
        var ended = follow(runner, submitted.task().name(), submitted.sample(), TableFile.NONE, recipient, timeout);
        runner.jobs().forget(Objects.requireNonNull(ended.task().resource()));
        runner.jobs().hint(hintOfTable);
        return ended.exitCode();
    }

    /**
     * Waits for the job to which a task belongs, and delivers its table. An earlier process may have started the job. Throws
     * {@link TaskWait#NOT_ENDED} when the timeout is over.
     *
     * @param recipient gets the table if the file is {@link TableFile#NONE}
     */
    public static ExtractOutcome.Ended follow(JobRunner runner, String name, TableFile file, TableRecipient recipient,
            @Nullable Duration timeout) throws InterruptedException {
        return follow(runner, name, null, file, recipient, timeout);
    }

    private static ExtractOutcome.Ended follow(JobRunner runner, String name, @Nullable Sample sample, TableFile file,
            TableRecipient recipient, @Nullable Duration timeout) throws InterruptedException {
        var listener = runner.caller().listener();
        var swarm = runner.connect(name);
        try (var api = swarm.api()) {
            var resource = swarm.tasks().get(name);
            if (TablePart.of(resource).isPresent()) {
                return TableJob.follow(runner.caller(), swarm, resource, file, recipient, timeout);
            }
            var soFar = new InterruptedTable(swarm.cluster(), file, null, listener);
            swarm.jobs().afterSuspension(client -> soFar.write(client, new Tasks(client, swarm.namespace()).get(name)));
            var follower = new TaskFollower(api, listener, () -> new NamedTask(name, resource, swarm.cluster()), true);
            var last = follower.await(resource, timeout, swarm.jobs(), EndedItems.howToGetLater(name, file));
            swarm.jobs().requireNotInterrupted();
            follower.warn(last.costWarnings());
            var items = EndedItems.deliver(follower, last, sample, file, recipient);
            follower.warnOf(last.status());
            follower.sayEnd(last);
            items.sayNextSteps(follower);
            items.summary().forEach(listener::say);
            follower.sayUsage(last);
            return ExtractOutcome.of(new NamedTask(name, last.resource(), swarm.cluster()), last.status(),
                    items.delivered(), items.exitCode());
        }
    }

    @Override
    public void close() throws IOException {
        input.close();
    }
}

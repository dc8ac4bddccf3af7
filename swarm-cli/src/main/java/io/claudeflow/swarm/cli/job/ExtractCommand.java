package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.submit.PromptOptions;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.submit.Submission;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm extract}. */
@Command(name = "extract", sortOptions = false, customSynopsis = "swarm extract INPUT… --fields FIELDS [OPTIONS]", description = {
    "Turn documents, or the rows of a table, into a table of answers.",
    "Answers are kept for 100 days, so the same command again pays only for what is new or has failed.", "",
    "  swarm extract invoices/ --fields 'payer, amount:number, due:date' --output invoices.xlsx",
    "  swarm extract 'scans/**/*.pdf' --fields 'status:paid|open, lines[](part, amount:number)'",
    "  swarm extract reviews.csv --fields 'happy:boolean' --prompt 'Is this customer happy?'"}, exitCodeList = {
        "0:every item has its answer", "1:an item has failed, and the table has the others",
        "other:as for 'swarm task submit', which also has the rarer options"})
public final class ExtractCommand implements Callable<Integer> {
    private static final int MAX_ITEMS_WITHOUT_QUESTION = 100;
    private static final int SAMPLE_ITEMS = 5;

    private final CommandContext context;
    @Mixin
    private ExtractJob job = new ExtractJob();
    @Option(names = {"-y", "--yes"}, description = "With more than 100 items, skip the sample and the question.")
    private boolean yes;
    @Mixin
    private JobOptions options = new JobOptions();

    public ExtractCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        try (var runner = options.runner(context); var input = read()) {
            var terminal = context.terminal();
            if (options.dryRun) {
                options.preview(input.firstTask(input.widestLimits()), terminal);
                int parts = input.items().cut(input.widestLimits()).size();
                if (parts > 1) {
                    terminal.say("It is the first of at least " + parts + " tasks, which share one budget.");
                }
                return ExitCode.OK;
            }
            var limits = input.limits(runner, terminal);
            boolean oneTask = input.items().cut(limits).size() == 1;
            int count = input.items().count();
            if (count > MAX_ITEMS_WITHOUT_QUESTION && !yes && terminal.canAsk()) {
                // After Ctrl-C, a sample would pay again for items that the first task is working on.
                var unfinished = oneTask ? Optional.<String>empty() : TableJob.unfinished(context, runner, input);
                var running = unfinished.isPresent()
                        ? unfinished
                        : runner.findRunning(ExtractJob.labelSelector(input.question()));
                terminal.say(running
                        .map(task -> task
                                + " has these fields, and has not ended. If it has the same items, this command goes on with it.")
                        .orElse("A sample of " + SAMPLE_ITEMS + " items runs first; --yes skips it."));
                int exitCode = running.isPresent()
                        ? ExitCode.OK
                        : runSample(runner, oneTask
                                ? input.firstTask(limits)
                                : input.question().withItems(input.items().sample(SAMPLE_ITEMS, limits)), count);
                if (!terminal.confirm("Go on with all " + count + " items?")) {
                    terminal.say(
                            "No file was written. " + running.map(task -> "To stop the task: swarm task cancel " + task)
                                    .orElse("The answers of the sample are kept."));
                    return exitCode;
                }
            }
            var ending = new WaitCommand(context).with("--output",
                    job.output.equals(TableFile.STANDARD_OUTPUT) ? null : Path.of(job.output));
            // Only the same command can submit the further parts of rows that came from a pipe.
            boolean resumable = oneTask || !input.isPiped(context);
            runner.jobs().hint(task -> resumable ? options.waitCommand(task, ending, context) : "");
            var ended = oneTask
                    ? TableWait.run(context, runner, input.firstTask(limits), options.waitTimeout)
                    : TableJob.run(context, runner, input, limits, options.waitTimeout);
            return options.finish(TableWait.report(ended, terminal.warnings()), context);
        }
    }

    private ExtractInput read() throws InterruptedException, IOException {
        var prompt = new PromptOptions();
        prompt.prompt = job.prompt;
        job.prompt = prompt.text(null, context);
        return job.read(context, _ -> {});
    }

    /** A sample prints its rows, and lacks the label of the tasks that have all items. */
    private int runSample(JobRunner runner, Submission submission, int allItems) throws InterruptedException {
        var sample = submission.with(request -> {
            request.labels = Map.of();
            request.items.sample = SAMPLE_ITEMS;
            request.items.sampleOf = allItems;
            request.items.output = TableFile.STANDARD_OUTPUT;
        });
        // Only the same command goes on from a sample to the table.
        runner.jobs().hint(_ -> "");
        var ended = TableWait.run(context, runner, sample, options.waitTimeout);
        runner.jobs().forget(Objects.requireNonNull(ended.task().resource()));
        return ended.exitCode();
    }
}

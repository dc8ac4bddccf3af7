package io.claudeflow.swarm.cli.job;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.patch.IgnoredFolder;
import io.claudeflow.swarm.cli.task.submit.Submission;
import io.claudeflow.swarm.client.caller.ExitCode;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm fix}. */
@Command(name = "fix", sortOptions = false, customSynopsis = "swarm fix CHECK [OPTIONS]", description = {
    "Make a failing command pass, and get the patch.",
    "Models take turns on copies of this folder, until one has a good patch. A terminal is asked before the patch is applied, and a script gets it on standard output.",
    "", "  swarm fix 'pytest -q'",
    "  swarm fix 'pytest -q' --prompt 'Totals ignore the discount.'",
    "  swarm fix 'npm test' --setup 'npm ci' --repo URL --pull-request --prompt - < issue.md", "",
    "It also takes --env, --borrow-path, --no-borrow and --timeout of 'swarm task submit'."}, exitCodeList = {
        "0:there is a patch, or nothing to fix",
        "1:no patch has passed, the swarm distrusts the patch, the model has changed no file, or the patch could not be applied",
        "other:as for 'swarm task submit'"})
public final class FixCommand implements Callable<Integer> {
    private final CommandContext context;
    @Option(names = "--apply", description = "Write the patch to your files without asking, unless the swarm distrusts it.")
    private boolean apply;
    @Mixin
    private FixJob job = new FixJob();
    @Mixin
    private JobOptions options = new JobOptions();

    public FixCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        require(!apply || job.repository == null,
                "--apply does not go with --repo; use --pull-request, or run the command in a clone without --repo");
        var terminal = context.terminal();
        var ignored = job.repository == null ? IgnoredFolder.of(context) : Optional.<IgnoredFolder>empty();
        var root = ignored.map(IgnoredFolder::top).orElse(context.directory());
        var inRoot = new CommandContext(terminal, context.variables(), root);
        var request = job.request(inRoot);
        ignored.ifPresent(folder -> {
            terminal.say(
                    "git ignores this folder, so the task gets " + root + ", and runs the check in " + folder.quoted());
            request.vote.check = folder.entering(job.check);
        });
        request.vote.stopIfMissing = terminal.canAsk();
        var submission = new Submission(request, inRoot);
        try (var runner = options.runner(context)) {
            if (options.dryRun) {
                runner.preview(submission);
                return ExitCode.OK;
            }
            var folder = job.repository == null ? root : null;
            var ending = new WaitCommand(context).with("--patch", folder == null)
                    .with("--folder", folder)
                    .with("--apply", apply);
            runner.jobs().hint(task -> options.waitCommand(task, ending, context));
            var ended = runner.run(submission, options.waitTimeout);
            if (ended.status().stoppedAsMissing() && terminal
                    .confirm(
                            "The check may fail only because something is hidden or missing. Call the models anyway?")) {
                request.vote.stopIfMissing = false;
                runner.jobs().forget(Objects.requireNonNull(ended.task().resource()));
                ended = runner.run(submission, options.waitTimeout);
            }
            return options.finish(new FixPatch(context, folder, apply).finish(ended), context);
        }
    }
}

package io.claudeflow.swarm.cli.job;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.input.BorrowOptions;
import io.claudeflow.swarm.cli.task.submit.PatchOptions;
import io.claudeflow.swarm.cli.task.submit.PromptOptions;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.jobs.fix.FixDelivery;
import io.claudeflow.swarm.jobs.fix.FixJob;
import io.claudeflow.swarm.jobs.fix.FixRequest;
import io.claudeflow.swarm.jobs.fix.UsualCheck;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
    @Parameters(paramLabel = "CHECK", arity = "0..1", description = "The shell command that has to pass, in quotes. Without it, your project's test command is proposed.")
    private @Nullable String check;
    @Option(names = "--at-once", description = "Start all candidates together, and let judges choose. It costs more.")
    private boolean atOnce;
    @Option(names = "--apply", description = "Write the patch to your files without asking, unless the swarm distrusts it.")
    private boolean apply;
    @Mixin
    private PromptOptions prompt = new PromptOptions();
    @Mixin
    private PatchOptions patch = new PatchOptions();
    @Mixin
    private BorrowOptions borrowed = new BorrowOptions();
    @Mixin
    private JobOptions options = new JobOptions();

    public FixCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var terminal = context.terminal();
        var job = FixJob.of(request(), context);
        try (var runner = options.runner(context)) {
            if (options.dryRun) {
                options.preview(job.submission(), terminal);
                return ExitCode.OK;
            }
            patch.warnOfUnreadInput(prompt.prompt, terminal);
            var ending = new WaitCommand(context).with("--patch", job.folder() == null)
                    .with("--folder", job.folder())
                    .with("--apply", apply);
            runner.jobs().hint(task -> options.waitCommand(task, ending, context));
            var delivered = new FixDelivery(context, apply, new PatchPrinter(terminal))
                    .deliver(job.run(runner, options.waitTimeout.limit));
            return options.finish(delivered.report(terminal.warnings()), context);
        }
    }

    private FixRequest request() {
        require(patch.urls.size() <= 1, "--repo is given twice; for several repositories, use swarm task submit");
        require(!apply || patch.urls.isEmpty(),
                "--apply does not go with --repo; use --pull-request, or run the command in a clone without --repo");
        require(!patch.inTurn || !atOnce, "--in-turn does not go with --at-once; remove one of them");
        if (prompt.prompt == null && Boolean.TRUE.equals(patch.stdin)) {
            prompt.prompt = "-";
        }
        var request = new FixRequest.Builder();
        request.check = check == null ? proposedCheck() : check;
        request.atOnce = atOnce;
        request.prompt = prompt.text(patch.stdin, context);
        request.tokens = prompt.budget.tokens;
        request.maxCost = prompt.budget.maxCost;
        request.flex = Boolean.TRUE.equals(prompt.budget.flex);
        request.turns = patch.turns;
        request.candidates = patch.candidates;
        request.noPatchReview = patch.noPatchReview;
        request.repairs = patch.repairs;
        request.parts = patch.parts;
        request.requireProof = patch.requireProof;
        request.protect = patch.protect;
        request.setup = patch.setup;
        request.sandbox = patch.sandbox;
        request.network = patch.network;
        request.timeout = patch.timeout;
        request.execution = patch.execution;
        request.pullRequest = patch.pullRequest;
        request.tokenVariable = patch.tokenVariable;
        request.author = patch.author;
        request.repository = patch.urls.isEmpty() ? null : patch.urls.getFirst();
        request.borrow = borrowed.borrow;
        request.borrowPaths = borrowed.named.paths;
        request.variables = borrowed.named.variables;
        return request.build();
    }

    /** Returns the project's test command if a person agrees to it. Throws Invalid otherwise. */
    private String proposedCheck() {
        var usual = patch.urls.isEmpty() ? UsualCheck.of(context.directory()) : Optional.<String>empty();
        var missing = "CHECK is missing, which is the command that has to pass with the patch";
        var proposed = usual.orElseThrow(() -> new SwarmException(ErrorCode.INVALID,
                missing + "; give your test command before the options, as in: swarm fix 'pytest -q'"));
        require(context.terminal().confirmAtKeyboard("You have named no check. Use '" + proposed + "'?"),
                missing + "; to use this project's tests, begin the command with: swarm fix '" + proposed + "'");
        return proposed;
    }
}

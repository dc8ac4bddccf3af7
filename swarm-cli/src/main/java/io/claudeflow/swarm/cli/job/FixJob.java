package io.claudeflow.swarm.cli.job;

import static io.claudeflow.swarm.client.caller.Usage.require;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.submit.MaxCost;
import io.claudeflow.swarm.cli.task.submit.TaskRequest;
import io.claudeflow.swarm.client.task.TaskFolder;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Describes the job that turns a check into a patch, with its defaults. The command, and through it Python, and the MCP server fill its fields. */
public final class FixJob {
    private static final int MAX_CANDIDATES = 101;
    /** In dollars. It is the default of mini-swe-agent too. */
    private static final BigDecimal DEFAULT_COST = BigDecimal.valueOf(3);
    private static final String DEFAULT_PROMPT = "Make the failing check pass\n\nFind the cause, and fix it with a small change. Do not skip or remove tests, and change what a test expects only if that is wrong.";

    @Parameters(paramLabel = "CHECK", description = "The shell command that has to pass, in quotes.")
    public String check = "";
    @Option(names = "--prompt", paramLabel = "TEXT", description = "What to change, even if the check passes; - reads standard input.")
    public @Nullable String prompt;
    @Option(names = "--candidates", paramLabel = "N", description = "How many attempts the models get. Default: one for each of several models, or 3.")
    public @Nullable Integer candidates;
    @Option(names = "--in-turn", description = "Start a candidate only if the one before it has no good patch. This is the default.")
    public boolean inTurn;
    @Option(names = "--at-once", description = "Start all candidates together, and let judges choose. It costs more.")
    public boolean atOnce;
    @Option(names = "--no-patch-review", description = "Do not ask a model to review a patch that has passed.")
    public boolean noPatchReview;
    @Option(names = "--repairs", paramLabel = "N", description = "How often a candidate goes on after its check has failed. Default: 2.")
    public @Nullable Integer repairs;
    @Option(names = "--require-proof", description = "Fail unless the check fails without the patch's fix, and passes with it.")
    public boolean requireProof;
    @Option(names = "--setup", paramLabel = "SCRIPT", description = "Installs dependencies. By default a local swarm borrows yours.")
    public @Nullable String setup;
    @Option(names = "--network", negatable = true, description = TaskRequest.NETWORK_HELP)
    public @Nullable Boolean network;
    @Option(names = "--protect", paramLabel = "GLOB", description = "Reject a patch that changes such a file; may be repeated.")
    public List<String> protect = List.of();
    @Option(names = "--repo", paramLabel = "URL", description = "Work on the default branch of this http(s) repository instead.")
    public @Nullable String repository;
    @Option(names = "--pull-request", description = "With --repo: deliver the patch as a draft pull request.")
    public boolean pullRequest;
    @Option(names = "--token-env", paramLabel = "NAME", description = "The variable with the token for --repo. Default: GH_TOKEN or GITLAB_TOKEN.")
    public @Nullable String tokenVariable;
    @Option(names = "--max-cost", paramLabel = "DOLLARS", converter = MaxCost.class, description = "What the calls may cost. Default: 3, if all prices are known and --tokens is not given.")
    public @Nullable BigDecimal maxCost;
    @Option(names = "--tokens", paramLabel = "N", description = "The budget in tokens. The default is printed at the start.")
    public @Nullable Long tokens;

    // Warnings recommend these rarer options of swarm task submit, so each of them has to work here too.
    @Option(names = "--borrow-path", hidden = true)
    public List<Path> borrowPaths = List.of();
    @Option(names = "--env", hidden = true)
    public List<String> variables = List.of();
    @Option(names = "--borrow", negatable = true, hidden = true)
    public @Nullable Boolean borrow;
    @Option(names = "--sandbox", negatable = true, hidden = true)
    public @Nullable Boolean sandbox;
    @Option(names = "--stdin", negatable = true, hidden = true)
    public @Nullable Boolean stdin;
    @Option(names = "--timeout", hidden = true)
    public @Nullable String timeout;
    @Option(names = "--turns", hidden = true)
    public @Nullable Integer turns;
    @Option(names = "--execution", hidden = true)
    public @Nullable String execution;
    @Option(names = "--author", hidden = true)
    public @Nullable String author;

    /** The task for the files in the context's folder, or for the repository. Throws Invalid. */
    public TaskRequest request(CommandContext context) {
        require(!check.isBlank(), "CHECK is empty; name the command that has to pass, such as 'pytest -q'");
        require(prompt == null || !prompt.isBlank(), "--prompt is empty; say what to change, or leave it out");
        require(candidates == null || candidates >= 1 && candidates <= MAX_CANDIDATES,
                "--candidates may be 1 to " + MAX_CANDIDATES);
        require(!inTurn || !atOnce, "--in-turn does not go with --at-once; remove one of them");
        require(repository != null || !pullRequest && tokenVariable == null,
                "--pull-request and --token-env need --repo");
        require(author == null || pullRequest, "--author needs --pull-request");
        boolean named = !borrowPaths.isEmpty() || !variables.isEmpty();
        require(!named || repository == null,
                "--borrow-path and --env do not go with --repo; run the command in a clone without --repo, or set the variable in --setup");
        require(!named || !Boolean.FALSE.equals(borrow),
                "--borrow-path and --env do not go with --no-borrow; remove one of them");
        require(repository != null || !context.home().startsWith(context.directory()),
                "the models would get all files in " + context.directory()
                        + "; change to the folder of a project first");
        boolean readsInput = Boolean.TRUE.equals(stdin);
        var request = TaskRequest.ofJob(JobLabel.FIX,
                Objects.requireNonNullElse(prompt, readsInput ? "-" : DEFAULT_PROMPT),
                tokens);
        request.model.maxCost = maxCost;
        request.defaultCost = DEFAULT_COST;
        request.model.stdin = stdin;
        request.model.tools = List.of("shell");
        request.model.turns = turns;
        request.vote.check = check;
        request.vote.candidates = candidates;
        request.vote.swarmChoosesCount = true;
        request.vote.inTurn = !atOnce;
        request.vote.noPatchReview = noPatchReview && !atOnce;
        request.vote.repairs = repairs;
        request.vote.requireProof = requireProof;
        request.vote.protect = protect;
        request.vote.stopIfPassing = prompt == null && !readsInput;
        request.annotations = repository == null
                ? Map.of(TaskFolder.ANNOTATION, context.directory().toString())
                : Map.of();
        request.setup = setup;
        request.sandbox = sandbox;
        request.network = network;
        request.timeout = timeout;
        request.execution = execution;
        request.inputs.paths = repository == null ? List.of(Path.of(".")) : List.of();
        request.inputs.borrow = borrow;
        request.inputs.named.paths = borrowPaths;
        request.inputs.named.variables = variables;
        request.repositories.urls = repository == null ? List.of() : List.of(repository);
        request.repositories.pullRequest = pullRequest;
        request.repositories.tokenVariable = tokenVariable;
        request.repositories.author = author;
        return request;
    }
}

package io.claudeflow.swarm.cli.task.submit;

import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.jobs.submit.TaskRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code swarm task submit} and {@code swarm fix} share: for candidates, for their commands, and for pull requests. */
public final class PatchOptions {
    @Option(names = "--stdin", negatable = true, description = "Append standard input to the prompt. With --no-stdin it is never read.")
    public @Nullable Boolean stdin;
    @Option(names = "--turns", paramLabel = "N", description = "The most answers of the model in each conversation. Default: 40, and 200 with a shell and inputs.")
    public @Nullable Integer turns;

    @Option(names = "--candidates", paramLabel = "N", description = "How many agents answer independently. If the answers to a prompt differ, their models judge them.")
    public @Nullable Integer candidates;
    @Option(names = "--in-turn", description = "Start a candidate only if the one before it has no good patch. One review replaces the judges. Default for --candidates: one for each of several models, or 3.")
    public boolean inTurn;
    @Option(names = "--parts", paramLabel = "N", description = "With --in-turn: the most agents that share a failure of the check in many files. Default: 8; 1 turns this off.")
    public @Nullable Integer parts;
    @Option(names = "--no-patch-review", description = "With --in-turn: do not ask a model to review a patch that has passed.")
    public boolean noPatchReview;
    @Option(names = "--require-proof", description = "Fail unless a patch is proven: the check has to fail without its fix, and pass with it.")
    public boolean requireProof;
    @Option(names = "--repairs", paramLabel = "N", description = "How often the models go on with the output of their checks when no patch passes. One of these rounds asks for a test if no patch is proven. Default: 2, and 0 with --no-baseline.")
    public @Nullable Integer repairs;
    @Option(names = "--protect", paramLabel = "GLOB", description = "Reject a patch that adds, changes or deletes such a file. The pattern is written as in .gitignore; may be repeated.")
    public List<String> protect = List.of();

    @Option(names = "--setup", paramLabel = "SCRIPT", description = "Installs dependencies in each copy of the inputs, instead of borrowing them. Later commands get the variables that it exports.")
    public @Nullable String setup;
    @Option(names = "--sandbox", negatable = true, description = "Keep commands from your files, the network, the agent's token and other tasks. Default: a model's shell, its checks, and scripts that get its files.")
    public @Nullable Boolean sandbox;
    @Option(names = "--network", negatable = true, description = "Give the sandbox the network, for tests that need a database or a registry. By default only --setup has it, and a check that seems to need it stops the task; --no-network goes on.")
    public @Nullable Boolean network;
    @Option(names = "--execution", paramLabel = "agent|job", description = "Whether it runs on an agent or as a Job. Default: as the SwarmCluster says.")
    public @Nullable String execution;
    @Option(names = "--timeout", paramLabel = "TIME", description = "How long an attempt may run, for example 10m. Default: no limit.")
    public @Nullable String timeout;

    @Option(names = "--repo", paramLabel = "URL", description = "A git repository, whose files are the input; may be repeated. Each of several gets a task of its own, with its own budget.")
    public List<String> urls = List.of();
    @Option(names = "--token-env", paramLabel = "NAME", description = "The variable with the token for the repositories, which a Secret keeps as long as the task. Default, if a token is needed: GH_TOKEN or GITHUB_TOKEN for github.com, "
            + "GH_ENTERPRISE_TOKEN for the server in GH_HOST, and GITLAB_TOKEN for the server in GITLAB_HOST, or else for gitlab.com.")
    public @Nullable String tokenVariable;
    @Option(names = "--pull-request", description = "Deliver the patch of each repository as a draft pull request. It needs a token that may write.")
    public boolean pullRequest;
    @Option(names = "--author", paramLabel = "AUTHOR", description = "The author of the commits of pull requests, as 'Name <address>', for servers that accept only known authors.")
    public @Nullable String author;

    /** Warns if a pipe or a file seems to be meant for the model. It reads nothing, because the input may belong to a loop around the command. */
    public void warnOfUnreadInput(@Nullable String prompt, Terminal terminal) {
        if (stdin == null && !"-".equals(prompt) && StandardInput.mayHaveData()) {
            terminal.warn(
                    "standard input is not sent to the model; --stdin appends it to the prompt, and --no-stdin hides this warning");
        }
    }

    void fill(TaskRequest.Builder request) {
        request.model.turns = turns;
        request.vote.candidates = candidates;
        request.vote.inTurn = inTurn;
        request.vote.noPatchReview = noPatchReview;
        request.vote.requireProof = requireProof;
        request.vote.repairs = repairs;
        request.vote.parts = parts;
        request.vote.protect = protect;
        request.setup = setup;
        request.sandbox = sandbox;
        request.network = network;
        request.execution = execution;
        request.timeout = timeout;
        request.repositories.urls = urls;
        request.repositories.tokenVariable = tokenVariable;
        request.repositories.pullRequest = pullRequest;
        request.repositories.author = author;
    }
}

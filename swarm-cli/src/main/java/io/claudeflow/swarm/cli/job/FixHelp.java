package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.job.JobHelp.Shown;
import java.util.List;
import picocli.CommandLine;

/** The options in the help of {@code swarm fix}. */
public final class FixHelp {
    private FixHelp() {}

    public static CommandLine of(FixCommand command) {
        return JobHelp.of(command, List.of(
                new Shown("--apply"),
                new Shown("--prompt", "What to change, even if the check passes; - reads standard input."),
                new Shown("--candidates",
                        "How many attempts the models get. Default: one for each of several models, or 3."),
                new Shown("--parts",
                        "The most agents that share a failure in many files. Default: 8; 1 turns this off."),
                new Shown("--in-turn",
                        "Start a candidate only if the one before it has no good patch. This is the default."),
                new Shown("--at-once"),
                new Shown("--no-patch-review", "Do not ask a model to review a patch that has passed."),
                new Shown("--repairs", "How often a candidate goes on after its check has failed. Default: 2."),
                new Shown("--require-proof",
                        "Fail unless the check fails without the patch's fix, and passes with it."),
                new Shown("--setup", "Installs dependencies. By default a local swarm borrows yours."),
                new Shown("--network"),
                new Shown("--protect", "Reject a patch that changes such a file; may be repeated."),
                new Shown("--repo", "Work on the default branch of this http(s) repository instead."),
                new Shown("--pull-request", "With --repo: deliver the patch as a draft pull request."),
                new Shown("--token-env", "The variable with the token for --repo. Default: GH_TOKEN or GITLAB_TOKEN."),
                new Shown("--max-cost",
                        "What the calls may cost. Default: 3, if all prices are known and --tokens is not given."),
                new Shown("--tokens", "The budget in tokens. The default is printed at the start."),
                new Shown("--flex"),
                new Shown("--model"),
                new Shown("--endpoint"),
                new Shown("--key-env"),
                new Shown("--context"),
                JobHelp.SWARM,
                new Shown("--report"),
                new Shown("--dry-run")));
    }
}

package io.claudeflow.swarm.cli.task.submit;

import io.claudeflow.swarm.jobs.submit.RepositoryRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code swarm task submit} for a list of repositories, and for their issues. */
final class RepositoryOptions {
    @Option(names = "--repos", paramLabel = "FILE", description = "A file with up to 1,000 such addresses, one on each line. A # begins a comment.")
    private @Nullable String file;
    @Option(names = "--issue-label", paramLabel = "LABEL", description = "Look for open issues with this label every two minutes, and open a pull request for each. It needs --max-cost or --tokens. With --check and without --candidates, it implies --in-turn.")
    private @Nullable String issueLabel;
    @Option(names = "--maintainer", paramLabel = "USER", description = "With --issue-label: only the labels and comments of this user count; may be repeated. Default: everybody who may push.")
    private List<String> maintainers = List.of();
    @Option(names = "--reviews", description = "With --issue-label: the label on a pull request, or a review that requests changes on one of the swarm's, starts a further commit.")
    private boolean reviews;
    @Option(names = "--review-branch", paramLabel = "PATTERN", description = "With --reviews: branches such as 'renovate/*' that may get a commit, besides those below swarm/; may be repeated.")
    private List<String> branches = List.of();
    @Option(names = "--review-logs", description = "With --reviews: the model gets the ends of the logs of failed CI jobs. They then go to its provider.")
    private boolean logs;

    void fill(RepositoryRequest.Builder repositories) {
        repositories.file = file;
        repositories.issueLabel = issueLabel;
        repositories.maintainers = maintainers;
        repositories.reviews = reviews;
        repositories.branches = branches;
        repositories.logs = logs;
    }
}

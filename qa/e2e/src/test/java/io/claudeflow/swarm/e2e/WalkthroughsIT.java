package io.claudeflow.swarm.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.e2e.Gitea.User;
import io.claudeflow.swarm.e2e.ShellBlock.Where;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the README and each guide from nothing, with no swarm and no stored data. */
@Tag("thorough")
class WalkthroughsIT {
    private static final String OWNER = "https://git.example.com/acme";
    private static final Duration ROUND = Duration.ofMinutes(3);

    private static void provideModels(Walkthrough reader) {
        var models = System.getenv("SWARM_TEST_RECOGNITION_MODELS");
        assumeTrue(models != null, "SWARM_TEST_RECOGNITION_MODELS names no models (CONTRIBUTING.md)");
        reader.terminal.ok("export SWARM_RECOGNITION_MODELS='" + models + "'");
    }

    @Test
    void theReadmesSwarmTakesOverFromItsTwoJobs(@TempDir Path home) throws IOException {
        try (var reader = new Walkthrough(home)) {
            provideModels(reader);
            reader.follow("README.md");
            reader.terminal.ok(ShellBlock.under("README.md", "Start").strip() + " --detach");
            ShellBlock.of("README.md").stream().filter(block -> block.where() == Where.TERMINAL).forEach(reader::type);
        }
    }

    @Test
    void theGuideForPatchesFixesTheShop(@TempDir Path home) throws IOException {
        try (var reader = new Walkthrough(home)) {
            reader.follow("docs/guides/patches.md");
            reader.terminal.ok("cat ~/fix.patch").says("+    return price * quantity");
            reader.terminal.ok("python3 -m unittest").says("Ran 4 tests");
        }
    }

    @Test
    void theGuideForDocumentsGivesItsTables(@TempDir Path home) throws IOException {
        try (var reader = new Walkthrough(home)) {
            provideModels(reader);
            reader.follow("docs/guides/documents-to-tables.md");
            reader.terminal.ok("python3 -m zipfile -e invoices.xlsx workbook; grep -r 'Firnhorn Labs AG' workbook");
        }
    }

    @Test
    void theGuideForPullRequestsAnswersAnIssueAndAReview(@TempDir Path home, @TempDir Path server) throws IOException {
        assumeTrue(System.getenv(Gitea.VARIABLE) != null, Gitea.VARIABLE + " names no Gitea (CONTRIBUTING.md)");
        try (var reader = new Walkthrough(home);
                var gitea = new Gitea(InetAddress.getLoopbackAddress(), server,
                        reader.terminal.with("export " + Gitea.VARIABLE + "=" + System.getenv(Gitea.VARIABLE)))) {
            reader.replace(OWNER, gitea.maintainerUrl());
            reader.replace("git push",
                    "git -c credential.helper='!echo username=maintainer; echo password=password; :' push");
            reader.replace("YOUR_TOKEN", gitea.swarmToken());
            reader.replace("@every 2m", "@every 2s");
            for (var block : Walkthrough.blocks("docs/guides/pull-requests.md")) {
                reader.type(block);
                for (var name : List.of("shop", "outlet")) {
                    if (block.text().contains("git push " + OWNER + "/" + name)) {
                        gitea.pushed(name).createLabel("swarm");
                    }
                }
                if (block.text().contains("issueLabel")) {
                    labelAnIssueAndReviewItsPullRequest(gitea.pushed("shop"));
                    reader.terminal.ok(
                            "kubectl wait --for=condition=Complete --timeout=2m $(kubectl get swarmtasks -o name | grep review-)");
                }
            }
            assertEquals(List.of("open"), gitea.pushed("outlet").pullRequestStates());
            reader.terminal.hasNeverPrinted(gitea.swarmToken());
        }
    }

    /** Does what the guide asks its reader to do in the browser. */
    private static void labelAnIssueAndReviewItsPullRequest(Gitea.Repository shop) {
        shop.mergePullRequest(1);
        int issue = shop.openIssue(User.MAINTAINER, "Refuse a negative quantity", "");
        int pull = issue + 1;
        shop.label(issue, "swarm");
        await("the link to the pull request").atMost(ROUND)
                .until(() -> shop.commentsBy(User.SWARM, issue).toString(), text -> text.contains("/pulls/" + pull));
        shop.pullRequest(pull).description().says("Closes #" + issue);
        shop.requestChanges(User.MAINTAINER, pull, "cart.py", 6, "Refuse a negative price too.");
        await("the answer to the review").atMost(ROUND)
                .untilAsserted(() -> shop.pullRequest(pull).description().says("A negative price now raises"));
    }

    @Test
    void theExamplesOfTheReferencePagesRun(@TempDir Path home) throws IOException {
        try (var reader = new Walkthrough(home)) {
            reader.terminal.ok("swarm up --detach -f examples/small-cluster.yaml");
            reader.type(Walkthrough.blocks("docs/guides/tutorial.md").getFirst());
            reader.follow("docs/reference/items.md");
            reader.follow("docs/reference/value-sources.md");
            reader.follow("docs/reference/tables.md");

            reader.terminal.ok("cd examples/shop; touch requirements.txt");
            reader.replace("pip install", "pip install --no-index");
            reader.follow("docs/reference/project-dependencies.md");
            reader.terminal.exitsWith(1, "swarm task submit --wait --name fix --input . --tool shell --prompt Go."
                    + " --candidates 3 --repairs 0 --check 'python3 -m unittest misspelled'");
            reader.follow("docs/reference/checks-and-proofs.md");

            reader.terminal.ok(whileRunning(ShellBlock.under("docs/guides/console.md", "The console"),
                    "curl -sS \"$(grep -o 'http://[^ ]*' <<<\"$line\")\" -o /dev/null -w '%{http_code}' | grep '^[23]'"));
            var proxy = ShellBlock.of("docs/guides/python.md")
                    .stream()
                    .filter(block -> block.where() == Where.UP)
                    .toList();
            reader.terminal
                    .ok(whileRunning(proxy.getFirst().text(),
                            "eval \"$line\"\n" + proxy.getLast().text().replaceFirst("export .*", "")))
                    .says("\"result\":\"hello");
        }
    }

    /** A script that starts a server, and runs the commands with the first line that has its address in {@code $line}. */
    private static String whileRunning(String server, String commands) {
        return """
                exec 3< <(exec 2>&1; exec %s)
                trap "kill $!" EXIT
                until [[ $line == *http://* ]]; do read -ru 3 line; done
                %s
                """.formatted(server, commands);
    }
}

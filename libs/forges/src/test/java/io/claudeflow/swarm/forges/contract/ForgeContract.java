package io.claudeflow.swarm.forges.contract;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.forges.contract.Project.BRANCH;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What {@link Forge} promises. Each kind of server has a subclass, and each test has a repository of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ForgeContract implements BranchesContract, ReviewsContract {
    private @Nullable TestServer running;

    protected abstract TestServer start(Path folder) throws IOException;

    @BeforeAll
    void startServer(@TempDir Path folder) throws IOException {
        running = start(folder);
    }

    @AfterAll
    void stopServer() {
        Optional.ofNullable(running).ifPresent(TestServer::stop);
    }

    @Override
    public TestServer server() {
        return Objects.requireNonNull(running);
    }

    @Test
    void aPullRequestIsOpenedOnceAndFoundAfterItsBranchIsGone(@TempDir Path folder) throws IOException {
        var project = new Project(server(), "pulls", folder);
        var forge = project.forge;
        var tip = project.push(project.clone.push("main", plain("file", "1")), false,
                project.clone.changes(plain("b/new", "1")));
        project.awaitFirstPush();
        assertEquals("main", forge.defaultBranch());
        assertEquals(Optional.empty(), forge.newestPullRequest(BRANCH));

        var opened = forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "Größe", true, List.of("swarm")));
        var first = opened.pullRequest();
        assertEquals(new Forge.Opened(new Forge.PullRequest(first.number(), first.url(),
                Forge.PullRequest.State.OPEN, "main", tip, "Größe"), List.of()), opened);
        assertTrue(server().isDraft("pulls", first.number()));
        assertEquals(opened, forge.open(new Forge.Proposal(BRANCH, "main", "Again", "", true, List.of("swarm"))));
        assertEquals(List.of(1, 0),
                List.of(forge.countOpenPullRequests("swarm/"), forge.countOpenPullRequests("other/")));
        assertEquals(List.of(), forge.issues("swarm"));

        server().closePullRequest("pulls", first.number());
        var title = server().draftMark() + " no";
        long second = forge.open(new Forge.Proposal(BRANCH, "main", title + "\n/close", "", false, List.of()))
                .pullRequest()
                .number();
        assertFalse(server().isDraft("pulls", second));
        assertEquals('"' + title + " /close\"", server().pullRequestTitle("pulls", second));
        forge.describe(second, "Evidence");
        assertEquals("Evidence", forge.newestPullRequest(BRANCH).orElseThrow().description());
        forge.close(second, "Obsolete");
        project.clone.delete(BRANCH);

        var newest = forge.newestPullRequest(BRANCH).orElseThrow();
        assertEquals(new Forge.PullRequest(second, newest.url(), Forge.PullRequest.State.CLOSED, "main", tip,
                "Obsolete"), newest);
        assertEquals(0, forge.countOpenPullRequests("swarm/"));
    }

    @Test
    void aMergedPullRequestIsToldFromAClosedOne(@TempDir Path folder) throws IOException {
        var project = new Project(server(), "merges", folder);
        var tip = project.push(project.clone.push("main", plain("file", "1")), false,
                project.clone.changes(plain("b/new", "1")));
        project.awaitFirstPush();
        var opened = project.forge.open(new Forge.Proposal(BRANCH, "main", "Fix", "Evidence", false, List.of()))
                .pullRequest();

        server().mergePullRequest("merges", opened.number());

        assertEquals(
                Optional.of(new Forge.PullRequest(opened.number(), opened.url(), Forge.PullRequest.State.MERGED, "main",
                        tip, "Evidence")),
                project.forge.newestPullRequest(BRANCH));
        assertEquals(0, project.forge.countOpenPullRequests("swarm/"));
    }

    @Test
    void anIssueThatIsClosedOrHasLostItsLabelIsNotListed(@TempDir Path folder) {
        var project = new Project(server(), "lists", folder);
        var numbers = Stream.of("closed", "unlabelled", "labelled")
                .map(title -> server().openIssue("lists", title))
                .toList();
        numbers.forEach(number -> server().label("lists", number));

        server().closeIssue("lists", numbers.getFirst());
        server().unlabel("lists", numbers.get(1));

        assertEquals(List.of("labelled"), project.forge.issues("swarm").stream().map(Forge.Issue::title).toList());
    }

    @Test
    void aLabelIsFoundInAnyCaseAndAMissingOneIsKnown(@TempDir Path folder) {
        var forge = new Project(server(), "labels", folder).forge;
        long number = server().openIssue("labels", "labelled");
        server().openIssue("labels", "other");
        server().label("labels", number);

        assertEquals(List.of(number), forge.issues("Swarm").stream().map(Forge.Issue::number).toList());
        assertEquals("maintainer", forge.labeling(number, "Swarm", forge::mayWrite).orElseThrow().user());
        assertEquals(List.of(true, true, false), Stream.of("swarm", "Swarm", "swar").map(forge::hasLabel).toList());
    }

    @Test
    void anEditAfterTheLabelIsNoticedAndACommentIsNone(@TempDir Path folder) {
        var project = new Project(server(), "issues", folder);
        var forge = project.forge;
        var numbers = Stream.of("commented", "rewritten", "renamed", "unlabelled")
                .map(title -> server().openIssue("issues", title))
                .toList();
        numbers.subList(0, 3).forEach(number -> server().label("issues", number));
        long commented = numbers.getFirst();
        long rewritten = numbers.get(1);
        var before = forge.issues("swarm");
        assertEquals(List.of("commented text", "rewritten text", "renamed text"),
                before.stream().map(issue -> issue.title() + " " + issue.text()).toList());
        assertEquals(List.of(), forge.issues("unknown"));
        assertEquals(Optional.empty(), forge.labeling(numbers.getLast(), "swarm", forge::mayWrite));

        var stranger = project.open(server().token("stranger"));
        forge.comment(commented, "Started");
        stranger.comment(commented, "changed the description");
        forge.comment(commented, "Third");
        forge.editComment(commented, forge.comments(commented).getFirst().id(), "Done");
        server().edit("issues", rewritten, "body", "other");
        stranger.comment(rewritten, "This comment hides nothing.");
        server().edit("issues", numbers.get(2), "title", "other");

        assertEquals(List.of("swarm true Done", "stranger false changed the description", "swarm true Third"),
                forge.comments(commented)
                        .stream()
                        .map(comment -> comment.user() + " " + comment.own() + " " + comment.text())
                        .toList());
        assertEquals(1, forge.comments(rewritten).size());
        var labelings = numbers.subList(0, 3)
                .stream()
                .map(number -> forge.labeling(number, "swarm", forge::mayWrite).orElseThrow())
                .toList();
        assertEquals(List.of("maintainer false", "maintainer true", "maintainer true"),
                labelings.stream().map(labeling -> labeling.user() + " " + labeling.editedSince()).toList());
        assertNotEquals(before.getFirst().version(), forge.issues("swarm").getFirst().version());
        assertEquals(List.of(true, true, false, false),
                Stream.of("maintainer", "swarm", "stranger", "nobody").map(forge::mayWrite).toList());

        awaitSeconds(1);
        server().label("issues", rewritten);
        var again = forge.labeling(rewritten, "swarm", forge::mayWrite).orElseThrow();
        assertFalse(again.editedSince());
        assertNotEquals(labelings.get(1).id(), again.id());
    }

    @Test
    void aRuleAgainstABranchIsFoundBeforeTheBranchExists(@TempDir Path folder) {
        var project = new Project(server(), "rules", folder);
        project.clone.push("main", plain("file", "1"));
        project.awaitFirstPush();

        server().reviewers().forbid("rules", "swarm/");

        var reason = project.forge.rules(BRANCH).getFirst().description();
        assertTrue(reason.contains(BRANCH), reason);
        assertEquals(List.of(), project.forge.rules("other/swarm/fix"));
        assertFalse(project.forge.branches().exists(BRANCH));
    }

    @Test
    void aMissingRightIsFoundWithoutAChange(@TempDir Path folder) {
        var project = new Project(server(), "rights", folder);
        assertRefused("is empty", () -> project.forge.checkAccess(false));
        project.clone.push("main", plain("file", "1"));
        project.awaitFirstPush();
        project.forge.checkAccess(true);

        assertRefused("needs the ", () -> project.open(server().readOnlyToken()).checkAccess(false));
        assertRefused("needs the ", () -> project.open(server().token("stranger")).checkAccess(false));
        assertRefused("is valid", () -> project.open("0".repeat(40)).checkAccess(false));
        server().configure("rights", "has_issues", false);
        project.forge.checkAccess(false);
        assertRefused("issues are turned off", () -> project.forge.checkAccess(true));
        server().configure("rights", "has_pull_requests", false);
        assertRefused("requests are turned off", () -> project.forge.checkAccess(false));
        server().configure("rights", "archived", true);
        assertRefused("is archived", () -> project.forge.checkAccess(false));
    }

    /** Servers record times in whole seconds. */
    public static void awaitSeconds(int count) {
        var end = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(count);
        await().atMost(Duration.ofMinutes(1)).until(() -> Instant.now().isAfter(end));
    }

    public static void assertRefused(String words, Executable request) {
        var failure = assertThrows(ForgeException.class, request);
        var message = String.valueOf(failure.getMessage());
        assertTrue(message.contains(words) && !message.contains("secret-"), message);
        assertEquals(Optional.empty(), failure.retryAfter(), message);
    }
}

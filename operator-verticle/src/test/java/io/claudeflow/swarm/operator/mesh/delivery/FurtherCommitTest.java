package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The swarm has opened a pull request, a person has committed to it, and a second task has worked on that commit. */
class FurtherCommitTest extends DeliveryFixture {
    private final FakeRepository.PullRequest pullRequest;
    private final String tip;

    FurtherCommitTest(@TempDir Path folder) {
        super(folder);
        pullRequest = delivered(task(""));
        tip = personCommits();
        memory.baseCommit = tip;
        memory.archives.clear();
        store("task", plain("a/cart.py", "fixed"), plain("b/cart.py", "reviewed"));
        server.calls.clear();
    }

    private SwarmTask round() {
        return round(tip, pullRequest.number, BRANCH);
    }

    private SwarmTask round(String ref, long number, String branch) {
        return task("round",
                input("ref: '" + ref + "'") + ", pullRequest: {number: " + number + ", branch: " + branch + "}", "");
    }

    private Outcome.Delivered deliveredRound() {
        return assertInstanceOf(Outcome.Delivered.class, deliver(round()));
    }

    @Test
    void oneCommitFollowsThePersonsAndTheDescriptionIsUpdatedOnce() {
        assertEquals(new Outcome.Ready(), check(round()));
        assertEquals(new Outcome.Ready(), check(round("refs/heads/" + BRANCH, pullRequest.number, BRANCH)));

        var outcome = deliveredRound();

        var commit = repository.tip(BRANCH);
        assertEquals(
                new Outcome.Delivered(pullRequest.url(), pullRequest.number, "main", commit.id(), List.of(), false),
                outcome);
        assertEquals(List.of(tip, Set.of("cart.py", "review"), "reviewed"),
                List.of(commit.parent(), commit.files().keySet(), contentOnBranch("cart.py")));
        assertTrue(Description.isOf(round(), pullRequest.description));
        assertEquals(outcome, deliveredRound());
        assertEquals(1, server.calls.stream().filter("describe"::equals).count());
    }

    @Test
    void neitherTheCommitNorTheDescriptionQuotesALogOfCi() {
        var round = task("round", input("ref: '" + tip + "'") + ", pullRequest: {number: 1, branch: " + BRANCH
                + "}, executor: llm, parameters: {pull_request_logs: the licence header is missing}",
                "result: 'I have added it, because the licence header is missing.'");

        assertInstanceOf(Outcome.Delivered.class, deliver(round));

        for (var text : List.of(repository.tip(BRANCH).message(), pullRequest.description)) {
            assertTrue(text.contains("I have added it") && !text.contains("licence"), text);
        }
    }

    @Test
    void aPersonsPullRequestKeepsItsDescription() {
        person.push("renovate/lib-1.x");
        var theirs = repository.openPullRequest("renovate/lib-1.x", "main");
        theirs.description = "Update lib";
        memory.baseCommit = theirs.tip;

        assertEquals(theirs, delivered(round(theirs.tip, theirs.number, theirs.branch)));
        assertEquals(List.of(memory.baseCommit, "Update lib"),
                List.of(repository.tip(theirs.branch).parent(), theirs.description));
    }

    @Test
    void nothingIsPushedIfTheTipHasMoved() {
        var moved = personCommits();

        assertStopped(ConditionCatalog.BRANCH_CHANGED, "has moved on to the commit " + moved, check(round()));
        assertStopped(ConditionCatalog.BRANCH_CHANGED, "so nothing was pushed", deliver(round()));
        assertEquals(moved, repository.tip(BRANCH).id());
        assertFalse(server.calls.contains("describe"));

        person.delete(BRANCH);
        assertStopped(ConditionCatalog.BRANCH_CHANGED, "was deleted", check(round(BRANCH, pullRequest.number, BRANCH)));
        assertStopped(ConditionCatalog.BRANCH_CHANGED, "was deleted", deliver(round()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"from a fork", "the default branch", "the protected branch", "has closed",
        "merged already"})
    void aPullRequestThatMayGetNoCommitIsRefusedBeforeTheWorkAndAfterIt(String words) {
        var reason = ConditionCatalog.DELIVERY_FAILED;
        switch (words) {
            case "from a fork" -> pullRequest.fromFork = true;
            case "the default branch" -> repository.defaultBranch = BRANCH;
            case "the protected branch" -> {
                repository.protectedBranches.add(BRANCH);
                pullRequest.author = "maintainer";
            }
            default -> {
                pullRequest.state = words.equals("has closed")
                        ? Forge.PullRequest.State.CLOSED
                        : Forge.PullRequest.State.MERGED;
                reason = ConditionCatalog.PULL_REQUEST_CLOSED;
            }
        }

        assertStopped(reason, words, check(round()));
        assertStopped(reason, words, deliver(round()));
        assertEquals(tip, repository.tip(BRANCH).id());
    }

    @Test
    void theSwarmsOwnProtectedBranchGetsItsCommitUnlessARuleForbidsThePush() {
        repository.protectedBranches.add(BRANCH);
        repository.forbiddenPrefixes.add("swarm/");
        assertFailed("forbids pushing to " + BRANCH, check(round()));

        repository.forbiddenPrefixes.clear();
        repository.hooks.add(new Branches.Hooks("lefthook", "lefthook.yml", ""));
        assertEquals(new Outcome.Ready(), check(round()));
        assertEquals(deliveredRound().commit(), repository.tip(BRANCH).id());
        assertTrue(pullRequest.description.contains("hooks in `lefthook.yml` did not run"), pullRequest.description);
    }

    @Test
    void fieldsThatDoNotFitThePullRequestAreNamed() {
        assertFailed("correct spec.pullRequest.number", check(round(tip, 99, BRANCH)));
        assertFailed("correct spec.pullRequest.branch", check(round(tip, pullRequest.number, "release")));
        assertFailed("correct spec.pullRequest.branch", deliver(round(tip, pullRequest.number, "release")));
        assertFailed("set spec.inputs[0].git.ref to " + BRANCH, check(round("main", pullRequest.number, BRANCH)));
    }

    @Test
    void afterACrashTheCommitIsFoundBelowAPersonsAndAfterAMerge() {
        server.fail("describe", ForgeException.unavailable("the operator ends here", Duration.ZERO));
        assertInstanceOf(Outcome.UnderWay.class, deliver(round()));
        server.recover();
        var pushed = repository.tip(BRANCH).id();
        var onTop = personCommits();

        assertEquals(pushed, deliveredRound().commit());
        assertEquals(onTop, repository.tip(BRANCH).id());
        assertTrue(Description.isOf(round(), pullRequest.description));

        pullRequest.state = Forge.PullRequest.State.MERGED;
        person.delete(BRANCH);
        assertEquals(pushed, deliveredRound().commit());
    }

    @Test
    void aDescriptionThatIsRefusedAndAConflictAreWarnings() {
        server.fail("describe", ForgeException.refused("it is too long"));
        pullRequest.conflict = Reviews.Conflict.YES;

        assertEquals(List.of("the commit was pushed, but the description was not updated: it is too long",
                "the pull request conflicts with its base main; merge main into its branch by hand, because the swarm does not resolve conflicts"),
                deliveredRound().warnings());
    }

    @Test
    void noLaterRunReplacesTheCommitOrThePersonsBelowIt() {
        var added = deliveredRound().commit();
        memory.baseCommit = base;
        workWrites("newer");

        assertStopped(ConditionCatalog.BRANCH_CHANGED, "has asked for a further commit",
                deliver(task("again", "", "")));
        assertEquals(added, repository.tip(BRANCH).id());
    }
}

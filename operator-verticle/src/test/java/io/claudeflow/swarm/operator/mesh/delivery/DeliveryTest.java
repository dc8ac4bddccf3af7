package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeliveryTest extends DeliveryFixture {
    private static final String CONTINUES = "continues: 'sha256:" + "0".repeat(64) + "'";

    DeliveryTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void aPatchBecomesADraftWithOneCommitOnTheCommitThatWasChecked() {
        var moved = person.push("main", plain("later", "x"));

        var outcome = deliver(task(""));

        var pullRequest = repository.pullRequests.getFirst();
        var commit = repository.tip(BRANCH);
        assertEquals(
                new Outcome.Delivered(pullRequest.url(), pullRequest.number, "main", commit.id(), List.of(), false),
                outcome);
        assertEquals(new FakeRepository.Commit(base, Map.of("cart.py", plain("cart.py", "fixed")),
                "Changes of the task fix", TIME, true), commit);
        assertTrue(pullRequest.draft);
        assertContains("No person has reviewed it yet.", pullRequest.description);
        assertEquals(moved, repository.tip("main").id());
    }

    @Test
    void theSpecSetsTheTitleTheLabelsAndWhetherItIsADraft() {
        var outcome = deliver(
                task("executor: llm, pullRequest: {title: Mine, draft: false, labels: [swarm, unknown]}"));

        var pullRequest = repository.pullRequests.getFirst();
        assertEquals(List.of("Mine", false, List.of("swarm")),
                List.of(pullRequest.title, pullRequest.draft, pullRequest.labels));
        assertContains("'unknown'", assertInstanceOf(Outcome.Delivered.class, outcome).warnings().toString());
    }

    @Test
    void theCommitsMessageHasTheModelsSummary() {
        delivered(task("fix", "executor: llm, task: Fix the cart", "result: It rounds now."));

        assertEquals("Fix the cart\n\nIt rounds now.", repository.tip(BRANCH).message());
    }

    @Test
    void theTitleIsTheFirstLineOfThePromptWithoutMentions() {
        assertEquals("Fix the cart for @\u200bann",
                delivered(task("executor: llm, task: \"Fix the cart for @ann\\nAdd a test.\"")).title);
    }

    @ParameterizedTest
    @CsvSource({"'', '', trunk", "ref: HEAD, '', trunk", "ref: release, '', release",
        "ref: refs/heads/release, '', release", "ref: v1, base: release, release"})
    void theBaseIsTheNamedBranchElseTheRefElseTheDefaultBranch(String ref, String named, String expected) {
        repository.defaultBranch = "trunk";
        person.push("trunk");
        person.push("release");
        var task = task(input(ref) + ", pullRequest: {" + named + "}");

        assertEquals(new Outcome.Ready(), check(task));
        assertEquals(expected, delivered(task).base);
    }

    @Test
    void theRefOfAContinuedTaskIsNotTakenForABranch() {
        assertEquals("main", delivered(task(input("ref: '" + base + "'") + ", " + CONTINUES)).base);
    }

    @Test
    void theCheckChangesNothingAndNeedsNoIssues() {
        server.configure("shop", "has_issues", false);

        assertEquals(new Outcome.Ready(), check(task("")));
        assertNothingDelivered();
    }

    @Test
    void theCheckRefusesATokenThatMayNotPush() {
        repository.writers.remove("swarm");
        assertFailed("needs the right to push", check(task("")));
    }

    @Test
    void theCheckFindsARuleThatForbidsTheBranch() {
        repository.forbiddenPrefixes.add("swarm/");
        assertFailed("forbids pushing to swarm/fix; let the token's user push", check(task("")));
        assertNothingDelivered();
    }

    @Test
    void theCheckRefusesABaseThatIsNoBranch() {
        assertFailed("v1 is not a branch of " + repository.url, check(task(input("ref: v1"))));
    }

    @Test
    void theBaseIsCheckedAgainOnlyIfANewPullRequestIsNeeded() {
        var pullRequest = delivered(scheduledRun("monday"));
        var next = scheduledRun("tuesday");
        next.setSpec(task(input("ref: gone")).getSpec());

        assertEquals(new Outcome.Ready(), check(next));
        pullRequest.state = Forge.PullRequest.State.MERGED;
        assertFailed("gone is not a branch", check(next));
    }

    @Test
    void aSpecThatBreaksTheRulesDoesNotReachTheServer() {
        assertFailed("does not go with spec.reuse", deliver(task("reuse: earlier")));
        assertEquals(List.of(), server.logins);
    }

    @Test
    void workThatChangesNothingDeliversNothing() {
        workWrites("old");
        assertEquals(new Outcome.NoChanges(), deliver(task("")));

        memory.archives.clear();
        memory.baseCommit = null;
        memory.archives.put(new StoredArchive("changes.task", 1, 0, 0, null, null), new byte[0]);
        assertEquals(new Outcome.NoChanges(), deliver(task("fix", "", "data: [{kind: log}]")));
        assertNothingDelivered();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b/.github/workflows/test.yml", "a/.github/workflows/test.yml",
        "b/.gitea/workflows/test.yml", "b/.forgejo/actions/a.yml",
        "b/.gitlab-ci.yml", "b/.gitlab/ci/test.yml", "b/.circleci/config.yml"})
    void aPatchThatChangesCiInAnyStepIsRefused(String entry) {
        store("sub.second", plain("b/notes", "x"), plain(entry, "x"));

        assertFailed("the patch changes " + entry.substring(2) + ", which CI would run", deliver(task("")));
        assertNothingDelivered();
    }

    @Test
    void ciChangesAreDeliveredOnlyIfTheyAreAllowed() {
        store("sub.second", plain("b/Jenkinsfile", "x"));

        assertFailed("allowCiChanges", deliver(task("pullRequest: {branch: swarm/fix, allowCiChanges: false}")));
        delivered(task("pullRequest: {branch: swarm/fix, allowCiChanges: true}"));
        assertEquals("x", contentOnBranch("Jenkinsfile"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"reason: ChangesTests", "reason: WeakensCheck", "reason: DropsCode",
        "reason: NoTest, review: Objected"})
    void aDistrustedPatchIsDeliveredOnlyWithConsentToThatVeryPatch(String verdict) {
        var task = task("fix", "", "proof: {proven: false, message: 'Not proven: it is so.', " + verdict + "}");
        var annotations = task.getMetadata().getAnnotations();

        assertStopped(ConditionCatalog.PATCH_DISTRUSTED, "swarm task retry fix", deliver(task));
        annotations.put(Proof.CONSENT_ANNOTATION, "2001-01-01T00:00:00Z");
        assertStopped(ConditionCatalog.PATCH_DISTRUSTED, "it is so", deliver(task));
        assertNothingDelivered();

        annotations.put(Proof.CONSENT_ANNOTATION, TIME.toString());
        delivered(task);
        assertEquals("fixed", contentOnBranch("cart.py"));
    }

    @Test
    void aPromptWithoutCandidatesDeliversNoDroppedCode() {
        memory.archives.clear();
        store("task", plain("a/cart.py", "def total():\n    return 1\n"), plain("b/cart.py", "# ... the rest stays\n"));

        assertStopped(ConditionCatalog.PATCH_DISTRUSTED, "no review has agreed",
                deliver(task("executor: llm, task: Fix the cart")));
        assertNothingDelivered();
    }

    @Test
    void aRepeatedDeliveryChangesNothing() {
        var first = deliver(task(""));

        assertEquals(first, deliver(task("")));
        assertEquals(1, repository.pullRequests.size());
        assertFalse(server.calls.contains("describe"));
    }

    @Test
    void aDeliveryThatStoppedAfterThePushOpensThePullRequestForTheSameCommit() {
        server.fail("open", ForgeException.refused("not now"));
        assertFailed("not now", deliver(task("")));
        var pushed = repository.tip(BRANCH).id();
        server.recover();

        assertEquals(pushed, delivered(task("")).tip);
    }

    @Test
    void aPersonsCommitIsNeverReplaced() {
        var pullRequest = delivered(scheduledRun("monday"));
        var description = pullRequest.description;
        var byPerson = personCommits();
        workWrites("newer");

        for (var next : List.of(scheduledRun("tuesday"), task("next", CONTINUES, ""))) {
            assertStopped(ConditionCatalog.BRANCH_CHANGED, BRANCH, check(next));
            assertStopped(ConditionCatalog.BRANCH_CHANGED, BRANCH, deliver(next));
        }
        assertEquals(List.of(byPerson, description), List.of(repository.tip(BRANCH).id(), pullRequest.description));
    }

    @Test
    void aPersonsBranchWithoutAPullRequestIsLeftAlone() {
        var byPerson = person.push(BRANCH, plain("mine", "x"));

        assertStopped(ConditionCatalog.BRANCH_CHANGED, BRANCH, check(task("")));
        assertStopped(ConditionCatalog.BRANCH_CHANGED, BRANCH, deliver(task("")));
        assertEquals(byPerson, repository.tip(BRANCH).id());
        assertEquals(List.of(), repository.pullRequests);
    }

    @Test
    void aDeliveryThatWasNotRecordedCountsAlthoughAPersonHasCommittedOrMergedSince() {
        var pullRequest = delivered(task(""));
        var byPerson = personCommits();
        var expected = new Outcome.Delivered(pullRequest.url(), pullRequest.number, "main", byPerson, List.of(), false);

        assertEquals(expected, deliver(task("")));
        assertEquals(byPerson, repository.tip(BRANCH).id());

        pullRequest.state = Forge.PullRequest.State.MERGED;
        person.delete(BRANCH);
        assertEquals(expected, deliver(task("")));
        assertEquals(Set.of("main"), repository.branchNames());
    }

    @Test
    void theNewWorkOfARetryIsNotTakenForDelivered() {
        var pullRequest = delivered(task(""));
        personCommits();
        var retried = task("fix", "", "rerun: 1, pullRequest: {committedAt: '2026-01-02T00:00:00Z'}");

        assertStopped(ConditionCatalog.BRANCH_CHANGED, BRANCH, deliver(retried));
        pullRequest.state = Forge.PullRequest.State.MERGED;
        assertStopped(ConditionCatalog.PULL_REQUEST_CLOSED, "merged already", deliver(retried));
    }

    @Test
    void aClosedPullRequestStaysClosedAlsoForASchedule() {
        var pullRequest = delivered(task(""));
        pullRequest.state = Forge.PullRequest.State.CLOSED;
        workWrites("newer");

        for (var next : List.of(task(""), scheduledRun("tuesday"))) {
            assertStopped(ConditionCatalog.PULL_REQUEST_CLOSED, "has closed " + pullRequest.url(), check(next));
            assertStopped(ConditionCatalog.PULL_REQUEST_CLOSED, "has closed " + pullRequest.url(), deliver(next));
        }
        assertEquals(List.of(pullRequest), repository.pullRequests);
        assertEquals("fixed", contentOnBranch("cart.py"));
    }

    @Test
    void aMergedPullRequestTakesNoFurtherChanges() {
        delivered(task("")).state = Forge.PullRequest.State.MERGED;
        workWrites("newer");
        var next = task("next", CONTINUES, "");

        assertStopped(ConditionCatalog.PULL_REQUEST_CLOSED, "merged already", check(next));
        assertStopped(ConditionCatalog.PULL_REQUEST_CLOSED, "merged already", deliver(next));
        assertEquals("fixed", contentOnBranch("cart.py"));
    }

    @Test
    void labelsThatACrashHasLeftOutAreSet() {
        var task = task("pullRequest: {branch: swarm/fix, labels: [swarm]}");
        delivered(task).labels.clear();

        assertEquals(List.of("swarm"), delivered(task).labels);
    }

    @Test
    void aContinuedTaskAddsACommit() {
        var pullRequest = delivered(task(""));
        var first = pullRequest.tip;
        workWrites("newer");

        assertEquals(pullRequest, delivered(task("next", CONTINUES, "")));
        assertEquals(List.of(first, "newer"), List.of(repository.tip(BRANCH).parent(), contentOnBranch("cart.py")));
    }

    @Test
    void onlyTheWinnersPatchIsDeliveredWithItsEvidence() {
        memory.archives.clear();
        IntStream.of(0, 1, 10).forEach(number -> store("candidate." + number, plain("b/of-" + number, "x")));
        ledger.answers(new HivemindReply.Evidence("1 failed", "8 passed", "it is the smallest", "", "", false));

        var pullRequest = delivered(
                task("fix", "consensus: {check: {task: pytest}}", "decision: {winner: candidate/1}"));

        assertEquals(Set.of("cart.py", "of-1"), repository.tip(BRANCH).files().keySet());
        assertContains("$ pytest\n8 passed", pullRequest.description);
        assertEquals(List.of(new HivemindCommand.ReadEvidence(uidOf("fix"))),
                ledger.received(HivemindCommand.ReadEvidence.class));
    }

    @Test
    void theDeliveryWaitsForTheLedgerButNotForEvidenceThatItHasDropped() {
        var task = task("fix", "consensus: {check: {task: pytest}}", "decision: {outcome: Selected}");
        ledger.fails(ErrorCode.UNAVAILABLE, "there is no leader");
        assertEquals(new Outcome.UnderWay("there is no leader"), deliver(task));
        assertNothingDelivered();

        ledger.fails(ErrorCode.NOT_FOUND, "there is no such task");
        assertContains("no longer has the output of the check", delivered(task).description);
    }

    @Test
    void aPatchThatHasExpiredIsAFailureAndNotAnEmptyPatch() {
        memory.baseCommit = null;
        assertFailed("the commit that the task has worked on is no longer", deliver(task("")));

        memory.archives.replaceAll((_, _) -> null);
        assertFailed("no longer in the shared memory", deliver(task("")));

        memory.archives.clear();
        assertFailed("the patch is no longer", deliver(task("fix", "", "data: [{kind: changes}]")));
        assertNothingDelivered();
    }

    @Test
    void theSecondSecretHasTheTokenThatWritesAndIsReadEachTime() {
        var task = task("pullRequest: {secretRef: {name: renewed}}");
        TestTasks.secret(SWARM, "renewed", Map.of("token", "expired"));
        assertFailed("is valid", check(task));

        TestTasks.secret(SWARM, "renewed", Map.of("username", "bot", "password", server.token("swarm") + "\n"));
        delivered(task);

        assertEquals(List.of(new Forge.Credentials("", "expired"), new Forge.Credentials("bot", server.token("swarm"))),
                server.logins);
    }

    @Test
    void aSecretWithoutOneTokenIsNamedAndItsValueIsNot() {
        TestTasks.secret(SWARM, "two-lines", Map.of("token", "hunter2\nhunter3"));

        for (var name : List.of("missing", "two-lines")) {
            var outcome = check(task("pullRequest: {secretRef: {name: " + name + "}}"));
            assertFailed("there is no Secret " + name + " in the namespace " + SWARM.namespace, outcome);
            assertFalse(outcome.toString().contains("hunter"), outcome.toString());
        }
        assertEquals(List.of(), server.logins);
    }
}

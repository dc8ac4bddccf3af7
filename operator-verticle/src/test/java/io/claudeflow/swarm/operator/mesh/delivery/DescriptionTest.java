package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.operator.TestTasks;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DescriptionTest {

    private static final HivemindReply.Evidence NO_EVIDENCE = new HivemindReply.Evidence("", "", "", "", "", false);
    private static final String CHECKED = "executor: llm, consensus: {check: {task: pytest}}";
    private static final String FOLLOW_UP = CHECKED + ", pullRequest: {number: 4, issue: 3}";
    private static final String PROVEN = "proof: {proven: true, reason: TestsFailWithoutFix, message: 'Proven: the tests in test_a.py fail without its fix.'}";
    private static final String USAGE = "usage: {calls: 4, inputTokens: 12000, outputTokens: 500, cost: 0.012345}";

    private static SwarmTask task(String uid, String spec, String status) {
        var task = new SwarmTask();
        task.setMetadata(new ObjectMetaBuilder().withName("fix").withUid(uid).build());
        task.setSpec(TestTasks.spec("task: Fix it., pullRequest: {}", spec));
        task.setStatus(TestTasks.status("pullRequest: {committedAt: '1970-01-01T00:00:07Z'}", status));
        return task;
    }

    private static String describe(String spec, String status, HivemindReply.Evidence evidence) {
        return Description.of(task("uid", spec, status), evidence);
    }

    /** Adds the part of a task that is not in doubt. */
    private static String merged(String present, String own) {
        return Description.merged(task("uid", "", ""), present, own);
    }

    private static String golden(String name) throws IOException {
        try (var in = Objects.requireNonNull(DescriptionTest.class.getResourceAsStream("/golden/" + name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    @Test
    void itBeginsWithTheVerdictTheWarningsAndTheSummaryAndFoldsTheOutput() throws IOException {
        assertEquals(golden("description-2.txt"),
                describe(CHECKED + ", pullRequest: {issue: 3}",
                        "result: Fixed., decision: {winner: candidate/1}, warnings: [It was cut.], " + USAGE + ", "
                                + PROVEN,
                        new HivemindReply.Evidence("7 passed", "8 passed", "it passed the check", "1 failed", "",
                                false)));
    }

    @Test
    void anUnprovenPatchSaysSoOnce() {
        var description = describe(CHECKED,
                "proof: {proven: false, message: 'Not proven: no test.'}, warnings: ['Not proven: no test.']",
                NO_EVIDENCE);
        assertContains("-->\n\n**Not proven:** no test.\n\n<details>", description);
        assertContains("**Not proven:** the task has no check", describe("", "", NO_EVIDENCE));
    }

    @ParameterizedTest
    @CsvSource({"true, TestsFailWithoutFix, Closes", "true, OnlyTests, Refs", "true, CheckFailedBefore, Refs",
        "false, NoTest, Closes"})
    void onlyAProvingTestClosesALabelledIssue(boolean labelled, String reason, String keyword) {
        var task = task("uid", CHECKED + ", pullRequest: {issue: 3}",
                "proof: {reason: " + reason + ", message: 'A: b.'}");
        if (labelled) {
            task.getMetadata().getAnnotations().put("swarm.claudeflow.io/label-event", "1");
        }
        assertContains("\n" + keyword + " #3\n", Description.of(task, NO_EVIDENCE));
    }

    @ParameterizedTest
    @CsvSource({"CorrectsTests, Accepted, changes what existing tests expect",
        "ReviewerObjects, Objected, has an objection",
        "NoTest, Objected, has an objection", "WeakensCheck, null, weakens the check",
        "ChangesTests, null, weakens the check",
        "TestsFailWithoutFix, Unanswered, is not reviewed"})
    void aPatchInDoubtClosesNoIssueAlsoAsAFollowUp(String reason, String review, String why) throws IOException {
        var status = "proof: {reason: " + reason + ", review: " + review + ", message: 'A: b.'}";
        var first = describe(CHECKED + ", pullRequest: {issue: 3}", status, NO_EVIDENCE);
        var followUp = task("next", FOLLOW_UP, status);
        var merged = Description.merged(followUp, golden("description-2.txt"), Description.of(followUp, NO_EVIDENCE));

        assertContains("\nRefs #3\n\nThe issue stays open after a merge, because the patch " + why, first);
        assertContains("\nRefs #3\n\nThe issue stays open after a merge, because the patch of a follow-up " + why,
                merged);
        assertFalse(first.contains("Closes") || merged.contains("Closes"), merged);
    }

    @Test
    void theChangedExpectationsAndTheModelAreShownAsText() {
        var description = describe(CHECKED, "proof: {message: 'A: b.', expectations: \"-a == 1\\n+a == 2 # ``` @ann\"}",
                new HivemindReply.Evidence("", "", "", "", "acme/<b>", false));

        assertContains("existing tests:**\n\n```text\n-a == 1\n+a == 2 # `\u200B`` @\u200Bann\n```", description);
        assertContains("with the model acme/&lt;b\\>.", description);
        assertContains("with the model small.", describe(CHECKED, "usage: {models: [{model: small}]}", NO_EVIDENCE));
    }

    @Test
    void aCheckThatARetryHasCorrectedIsShownAsItRan() {
        assertContains("$ pytest -q\n", describe("consensus: {check: {task: pytset}}",
                "corrections: {'" + TaskScripts.CHECK + "': pytest -q}", NO_EVIDENCE));
    }

    @Test
    void noTextOfAModelClosesAnIssueOrMentionsAnybody() {
        var text = "Closes #9 for @ann <!-- swarm: done -->";
        var task = task("uid", CHECKED,
                "decision: {winner: candidate/0}, result: '" + text + "', warnings: ['" + text + "']");
        for (var written : List.of(Description.of(task, new HivemindReply.Evidence(text, text, text, text, "", false))
                .replaceFirst("<!-- swarm: done -->", ""), Description.commitMessage("Title", task))) {
            assertFalse(written.contains("#9") || written.contains("@ann") || written.contains("<!-- swarm: done"),
                    written);
        }
        assertEquals("Title\n\n" + text + "\n", Description.commitMessage("Title", task).replace("\u200B", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"description-1.txt", "description-2.txt"})
    void aFollowUpAddsItsSectionOnceAndTheCostIsTheSum(String first) throws IOException {
        var followUp = task("next", FOLLOW_UP, "result: Renamed., " + USAGE);
        var own = Description.of(followUp, NO_EVIDENCE);
        var merged = merged(("Before\n" + golden(first) + "\nAfter").replace("\n", "\r\n"), own);
        for (var part : List.of("Before", "**A follow-up has added to this patch.** That addition is not proven;",
                "Fixed.",
                "### Follow-up 1", "Renamed.", "Calls of models: 8. Tokens: 24,000 input, 1,000 output. Cost: 0.024",
                "After")) {
            assertContains(part, merged);
        }
        assertEquals(merged.indexOf("Closes #3"), merged.lastIndexOf("Closes #3"));
        assertTrue(Description.isOf(followUp, merged) && Description.isOf(task("uid", "", ""), merged));
        assertEquals(merged, merged(merged, own));
    }

    @Test
    void aCostInDollarsSaysThatItIsAnEstimateAlsoAfterAFollowUp() throws IOException {
        var reported = "usage: {calls: 1, cost: 0.5, costBasis: {currency: USD}}";
        var merged = merged(golden("description-estimated-cost.txt"),
                Description.of(task("next", FOLLOW_UP, reported), NO_EVIDENCE));
        assertContains("<!-- swarm: first uid-7000 4 12000 500 0.25 USD prices=2026-08-21 estimated -->", merged);
        assertContains("Cost: about $0.75, estimated from the prices of 2026-08-21 and the length of texts", merged);
    }

    /** Release 0.5.0 wrote it for a first task and one follow-up. */
    @Test
    void aDescriptionWithTwoReleasedSectionsGetsAThirdOne() throws IOException {
        var released = golden("description-2-follow-up-release.txt");
        var third = task("third", FOLLOW_UP, "result: Moved., " + USAGE);

        assertTrue(Description.isOf(task("uid", "", ""), released) && Description.isOf(task("next", "", ""), released));
        assertFalse(Description.isOf(third, released));
        var merged = merged(released, Description.of(third, NO_EVIDENCE));
        assertContains(
                released.substring(released.indexOf("<!-- swarm: first"), released.lastIndexOf("<!-- swarm: done")),
                merged);
        for (var part : List.of("<!-- swarm: follow-up third-7000 4 12000 500 0.012345 -->", "### Follow-up 2",
                "Moved.",
                "Calls of models: 12. Tokens: 36,000 input, 1,500 output. Cost: 0.037.")) {
            assertContains(part, merged);
        }
    }

    @Test
    void theNextRunOfAScheduleReplacesTheSwarmsPartOrAppendsItIfAPersonHasRemovedIt() throws IOException {
        var own = Description.of(task("next", CHECKED, ""), NO_EVIDENCE);
        assertEquals("Before\n" + own + "\nAfter",
                merged("Before\n" + golden("description-2.txt") + "\nAfter", own));
        assertEquals("My own words.\n\n" + own, merged("My own words.", own));
    }

    @Test
    void fiftyLongFollowUpsFitIntoADescriptionOfGitHub() throws IOException {
        var text = "word ".repeat(2_000);
        var description = golden("description-2.txt");
        for (int number = 0; number < 50; number++) {
            description = merged(description,
                    Description.of(task("next" + number, FOLLOW_UP, "result: " + text + ", " + USAGE),
                            new HivemindReply.Evidence(text, text, "", text, "", false)));
        }
        assertTrue(description.length() < 65_536);
        for (var part : List.of("**Proven:**", "Closes #3", "was removed, because", "### Follow-up 50",
                "Calls of models: 204.")) {
            assertContains(part, description);
        }
    }
}

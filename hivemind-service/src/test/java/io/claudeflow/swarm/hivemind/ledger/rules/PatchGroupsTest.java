package io.claudeflow.swarm.hivemind.ledger.rules;

import static io.claudeflow.swarm.hivemind.ledger.rules.TestVote.found;
import static io.claudeflow.swarm.mesh.agent.TestFinding.CHECK_FAILED;
import static io.claudeflow.swarm.mesh.agent.TestFinding.CHECK_PASSED;
import static io.claudeflow.swarm.mesh.agent.TestFinding.TESTS_AND_FIX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The groups of patches, in votes whose candidates work at once. */
class PatchGroupsTest {
    private static final StepOutput.Tests NOTHING = StepOutput.Tests.UNKNOWN;
    private static final StepOutput.Tests CORRECTION = new StepOutput.Tests(TESTS_AND_FIX, List.of(), "",
            "-11\n+12", "", "", null);
    private static final StepOutput.Tests SILENCED = new StepOutput.Tests(TestFinding.NO_TESTS, List.of(),
            "adds `# noqa` to cart.py", "", "", "", null);

    private static TestVote atOnce(int candidates, int repairs, Map<String, String> parameters) {
        return new TestVote(Map.of("candidates", "" + candidates, "repairs", "" + repairs), List.of(), parameters);
    }

    @Test
    void oneRealFixBeatsTwoPatchesThatSilenceTheChecker() {
        var vote = atOnce(3, 0, Map.of()).baseline(CHECK_FAILED);
        vote.round(0, 10, "", SILENCED, true, NOTHING);
        vote.round(1, 10, "", found(TestFinding.NO_TESTS), true, SILENCED);
        vote.round(2, 20, true);

        assertEquals("candidate/2 CheckFailedBefore", vote.result());
    }

    @Test
    void aPatchThatWeakensTheCheckWinsOnlyWithAWarning() {
        var vote = atOnce(1, 0, Map.of()).baseline(CHECK_FAILED);
        vote.round(0, 10, "", SILENCED, true, NOTHING);

        assertEquals("candidate/0 WeakensCheck", vote.result());
        assertEquals("Not proven: the patch weakens the check: it adds `# noqa` to cart.py.", vote.warnings());
    }

    @ParameterizedTest
    @CsvSource({"CHECK_FAILED,candidate/0 CorrectsTests", "CHECK_PASSED,candidate/1 NoTest"})
    void changedTestsBeatACommentOnlyIfTheyFailWithoutTheFix(TestFinding withoutFix, String result) {
        var vote = atOnce(2, 0, Map.of()).baseline(CHECK_PASSED);
        vote.round(0, 20, "test_a.py", CORRECTION, true, NOTHING);
        vote.round(1, 10, true);
        vote.run("check/proof-0", found(withoutFix), 1);

        assertEquals(result, vote.result());
    }

    @Test
    void aMajorityWaitsForTheSecondBaseline() {
        var vote = atOnce(2, 0, Map.of());
        vote.run(StepKey.BASELINE, found(CHECK_FAILED), 1);
        vote.round(0, 10, true);
        vote.round(1, 10, true);
        vote.run(StepKey.BASELINE_AGAIN, found(CHECK_PASSED), 1);

        assertEquals("candidate/0 FlakyCheck", vote.result());
    }

    @Test
    void aBaselineOfAMinuteIsNotRepeated() {
        var vote = atOnce(1, 0, Map.of());
        vote.run(StepKey.BASELINE, found(CHECK_FAILED), 60_000);

        assertEquals(List.of("candidate/0"), vote.open());
    }

    @ParameterizedTest
    @CsvSource({"'',false,CheckFailedBefore", "test_new,false,TestsFailWithoutFix", "'',true,FailureMayBeUnrelated",
        "test_new,true,TestsFailWithoutFix"})
    void afterAFailingBaselineOnlyANewTestShowsThatThePromptIsMet(String failedTest, boolean issue, String reason) {
        var vote = atOnce(1, 0, issue ? Map.of("issue", "text") : Map.of()).baseline(CHECK_FAILED);
        vote.round(0, 10, "", found(TESTS_AND_FIX), true, NOTHING);
        vote.run("check/proof-0",
                new StepOutput.Tests(CHECK_FAILED, List.of("test_a.py"), "", "", failedTest, "", null), 1);

        assertEquals("candidate/0 " + reason, vote.result());
        assertEquals(failedTest.isEmpty(), vote.proof().message().contains("may be unrelated"));
    }

    @Test
    void aRequiredProofForAnIssueWaitsForANewTestAlsoWithStopIfPassing() {
        var vote = new TestVote(Map.of("candidates", "1", "stopIfPassing", "true", "requireProof", "true"), List.of(),
                Map.of("issue", "text")).baseline(CHECK_FAILED);
        vote.round(0, 10, "", found(TESTS_AND_FIX), true, NOTHING);
        vote.run("check/proof-0",
                new StepOutput.Tests(CHECK_FAILED, List.of("test_a.py"), "", "", "test_new", "", null), 1);

        assertEquals("candidate/0 TestsFailWithoutFix", vote.result());
    }

    @Test
    void aNewTestThatMakesTheCheckPassByItselfProvesNothing() {
        var vote = new TestVote(Map.of("candidates", "1", "stopIfPassing", "true"), List.of(), Map.of())
                .baseline(CHECK_FAILED);
        vote.round(0, 10, "", found(TESTS_AND_FIX), true, NOTHING);
        vote.run("check/proof-0", found(CHECK_PASSED), 1);

        assertEquals("candidate/0 TestsPassWithoutFix", vote.result());
    }

    @Test
    void ifNoPatchPassesThoseWithAPassingTestAreNamed() {
        var vote = atOnce(2, 0, Map.of()).baseline(CHECK_FAILED);
        vote.round(0, 10, false);
        vote.round(1, 11, "", found(TESTS_AND_FIX), false,
                new StepOutput.Tests(TestFinding.UNKNOWN, List.of(), "", "", "", "test_new", null));

        assertTrue(
                vote.warnings()
                        .matches("candidate/1 adds the test test_new, .*swarm task diff task-t --step candidate/1"),
                vote.warnings());
    }

    @Test
    void aCandidateThatHasChangedNothingIsNotToldThatItsPatchHasFailed() {
        var vote = atOnce(2, 2, Map.of()).baseline(CHECK_FAILED);
        vote.round(0, 0, false);
        vote.round(1, 10, false);

        assertEquals(List.of("candidate/1"), vote.open());
        assertFalse(vote.task().terminal());
    }
}

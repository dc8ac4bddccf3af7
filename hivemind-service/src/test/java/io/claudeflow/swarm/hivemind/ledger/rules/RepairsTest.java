package io.claudeflow.swarm.hivemind.ledger.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.patch.Patches;
import io.claudeflow.swarm.hivemind.ledger.patch.Repairs;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepairsTest {
    private final TestLedger ledger = new TestLedger();

    private void submit(Map<String, String> settings) {
        var spec = TaskSpec.builder()
                .script("fix")
                .executor("llm")
                .strategy(Strategy.CONSENSUS)
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .consensus(new DecisionSettings(settings).or("candidates", "2").or("check.task", "test"))
                .build();
        ledger.apply(new LedgerCommand.Lead(1, 0, 5_000),
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 9)), Long.MAX_VALUE),
                Samples.submit("t", TaskOrigin.KUBERNETES, spec));
    }

    private void elect(int repairs) {
        var rules = VotingRules.of(
                VotingRules.edition(AnswerVote.rules(ledger.task("t").spec(), DecisionSettings.NONE).settings()));
        ledger.apply(
                new LedgerCommand.Elect("t", rules.withCheckRules().withRepairs(repairs),
                        PatchSettings.electorate(rules)));
    }

    private void begin(int repairs) {
        submit(Map.of("baseline", "false"));
        elect(repairs);
    }

    private Step step(String path) {
        return Objects.requireNonNull(ledger.task("t").step(path));
    }

    private StepKey start(String path) {
        var key = ledger.task("t").key(step(path));
        ledger.apply(new LedgerCommand.Assign(key, Samples.assignment("a")), new LedgerCommand.StepStarted(key, "a"));
        return key;
    }

    private void patch(int candidate, int bytes) {
        var key = start(StepKey.CANDIDATE + candidate);
        var output = new StepOutput(key.attempt(), 0,
                List.of(new DataPiece(DataPiece.Kind.CHANGES, key.path(), key.attempt(), "d" + bytes, bytes)),
                List.of(), "", "", List.of(), List.of(), "", bytes, "", false, StepOutput.Tests.UNKNOWN, null, false);
        ledger.apply(new LedgerCommand.StepCheckpoint(key, "a", key.attempt(), Blob.of(new byte[1])),
                new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "done", false, 1, "", "",
                        output));
    }

    private void check(int candidate, boolean passes) {
        ledger.apply(Fixtures.stepFinished(start(StepKey.CHECK + candidate), "a",
                passes ? LedgerCommand.Ending.SUCCEEDED : LedgerCommand.Ending.FAILED, passes ? 0 : 1,
                "output " + candidate, false, 1, "",
                Patches.content(step(StepKey.CANDIDATE + candidate).output(), "", ledger.decision("t").rules())));
    }

    private void round(int candidate, int bytes, boolean passes) {
        patch(candidate, bytes);
        check(candidate, passes);
    }

    private List<String> open() {
        return ledger.task("t").steps().stream().skip(1).filter(step -> step.end() == null).map(Step::path).toList();
    }

    private String message() {
        return String.valueOf(ledger.state("t").message());
    }

    @Test
    void eachCandidateGetsItsOwnChecksOutputOnceAllHaveFailed() {
        begin(2);
        round(0, 5, false);
        assertEquals(List.of("candidate/1"), open());
        round(1, 6, false);
        assertEquals(List.of("candidate/0", "candidate/1"), open());
        assertEquals("output 1\n(This was attempt 1 of the check.)",
                Repairs.checkReport(ledger.task("t"), step("candidate/1")));
        assertNull(VoteSummary.allCandidates(ledger.task("t")).getFirst().check());
        round(0, 7, false);
        round(1, 8, true);
        assertEquals("candidate/1 was chosen; 1 of 2 candidates passed the check in 2 rounds", message());
    }

    @Test
    void onePatchThatPassesPreventsRepairs() {
        begin(2);
        round(0, 5, true);
        round(1, 6, false);
        assertEquals("candidate/0 was chosen; 1 of 2 candidates passed the check", message());
    }

    @Test
    void aRepeatedPatchGetsOneRepairAndAChangingOneTwo() {
        begin(2);
        round(0, 5, false);
        round(1, 6, false);
        round(0, 5, false);
        round(1, 7, false);
        assertEquals(List.of("candidate/1"), open());
        round(1, 8, false);
        assertEquals("0 of 2 candidates passed the check in 3 rounds; candidate/0: ended with exit code 1", message());
    }

    @ParameterizedTest
    @CsvSource({"true, , 2", "false, , 0", "false, 1, 1", "true, 0, 0"})
    void theDefaultDependsOnTheBaseline(String baseline, @Nullable String repairs, int limit) {
        submit(repairs == null ? Map.of("baseline", baseline) : Map.of("baseline", baseline, "repairs", repairs));
        assertEquals(limit, PatchSettings.repairLimit(ledger.task("t")));
    }

    @Test
    void aRetryWithStoredPatchesRepairsOnlyIfItAsksForThat() {
        submit(Map.of("baseline", "false", "repairs", "2"));
        elect(0);
        round(0, 5, false);
        round(1, 6, false);
        for (var limit : List.of("0", "1", "0")) {
            ledger.apply(Fixtures.rerun("t", ledger.task("t").about().generation() + 1, false, Map.of(),
                    List.of(), null, limit.equals("0") ? Map.of("check", "other") : Map.of(TaskScripts.REPAIRS, limit),
                    true));
            assertEquals(Integer.parseInt(limit), PatchSettings.repairLimit(ledger.task("t")));
            elect(Integer.parseInt(limit));
            check(0, false);
            check(1, false);
            if (limit.equals("1")) {
                round(0, 7, false);
                round(1, 8, false);
            }
            assertEquals(TaskPhase.FAILED, ledger.task("t").phase());
        }
    }
}

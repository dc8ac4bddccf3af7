package io.claudeflow.swarm.hivemind.codec;

import static io.claudeflow.swarm.hivemind.codec.GoldenTest.bytes;
import static io.claudeflow.swarm.hivemind.codec.GoldenTest.golden;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.AnswerVote;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Blob;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The stored forms of votes on patches. */
class GoldenVotesTest {
    @Test
    void aVoteWithABaselineNeedsLevel8() throws IOException {
        var spec = TaskSpec.builder()
                .script("fix")
                .strategy(Strategy.CONSENSUS)
                .consensus(new DecisionSettings(Map.of("check.task", "test")))
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .build();
        var rules = AnswerVote.rules(spec, DecisionSettings.NONE).withCheckRules();
        var commands = new ArrayList<LedgerCommand>(
                List.of(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                        Samples.submit("t", TaskOrigin.KUBERNETES, spec),
                        new LedgerCommand.Elect("t", rules, PatchSettings.electorate(rules))));
        for (var key : List.of(new StepKey("t", StepKey.BASELINE, 1), new StepKey("t", "candidate/0", 1))) {
            commands.add(new LedgerCommand.Assign(key, Samples.assignment("a")));
            commands.add(new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 1, "x", false, 7, "",
                    "",
                    new StepOutput(1, 0, List.of(), List.of(), "", "", List.of(), List.of(), "diff", 4, "test.sh",
                            true, StepOutput.Tests.UNKNOWN, null, false)));
        }
        var entry = new LedgerEntry(8, 1, 1, 1, 1, commands);
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-8.bin", EntryCodec.write(entry)))));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        assertEquals(6, ledger.image().tasks().getFirst().steps().size());
        assertEquals(ledger.image(),
                SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-8.bin", bytes(ledger.image())))));
    }

    @Test
    void aVoteWithRepairsNeedsLevel9() throws IOException {
        var spec = TaskSpec.builder()
                .script("fix")
                .executor("llm")
                .strategy(Strategy.CONSENSUS)
                .consensus(new DecisionSettings(Map.of("check.task", "test", "candidates", "1", "baseline", "false")))
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .build();
        var rules = AnswerVote.rules(spec, DecisionSettings.NONE).withCheckRules().withRepairs(2);
        var candidate = new StepKey("t", "candidate/0", 1);
        var check = new StepKey("t", "check/0", 1);
        var entry = new LedgerEntry(9, 1, 1, 1, 1, List.of(
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                Samples.submit("t", TaskOrigin.KUBERNETES, spec),
                new LedgerCommand.Elect("t", rules, PatchSettings.electorate(rules)),
                new LedgerCommand.Assign(candidate, Samples.assignment("a")),
                new LedgerCommand.StepCheckpoint(candidate, "a", 1, Blob.of(new byte[1])),
                Fixtures.stepFinished(candidate, "a", LedgerCommand.Ending.SUCCEEDED, 0, "x", false, 7, ""),
                new LedgerCommand.Assign(check, Samples.assignment("a")),
                Fixtures.stepFinished(check, "a", LedgerCommand.Ending.FAILED, 1, "red", false, 7, ""),
                Fixtures.rerun("other", 2, false, Map.of(), List.of(), null, Map.of("repairs", "1"), true)));
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-9.bin", EntryCodec.write(entry)))));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        var image = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-9.bin", bytes(ledger.image()))));
        assertEquals(ledger.image(), image);
        assertEquals(1,
                Objects.requireNonNull(image.tasks().getFirst().step("candidate/0")).work().failedPatches().size());
    }

    @Test
    void aVoteWithAProofNeedsLevel10() throws IOException {
        var spec = TaskSpec.builder()
                .script("fix")
                .executor("llm")
                .strategy(Strategy.CONSENSUS)
                .consensus(new DecisionSettings(Map.of("check.task", "test", "candidates", "1")))
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .build();
        var rules = AnswerVote.rules(spec, DecisionSettings.NONE).withCheckRules().withRepairs(2).withProof();
        var commands = new ArrayList<LedgerCommand>(
                List.of(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                        Samples.submit("t", TaskOrigin.KUBERNETES, spec),
                        new LedgerCommand.Elect("t", rules, PatchSettings.electorate(rules))));
        for (var path : List.of(StepKey.BASELINE, "candidate/0", "check/0", "check/proof-0")) {
            var key = new StepKey("t", path, 1);
            var tests = new StepOutput.Tests(
                    path.equals("candidate/0") ? TestFinding.TESTS_AND_FIX : TestFinding.CHECK_PASSED,
                    List.of("test.sh"), "", "", "", "", null);
            commands.add(new LedgerCommand.Assign(key, Samples.assignment("a")));
            commands.add(new LedgerCommand.StepCheckpoint(key, "a", 1, Blob.of(new byte[1])));
            commands.add(
                    new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "x", false, 7, "", "",
                            Fixtures.stepOutput(1, 0, List.of(), List.of(), "", "", List.of(), List.of(), "diff", 4, "",
                                    false, tests)));
        }
        var entry = new LedgerEntry(10, 1, 1, 1, 1, commands);
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-10.bin", EntryCodec.write(entry)))));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        var image = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-10.bin", bytes(ledger.image()))));
        assertEquals(ledger.image(), image);
        assertEquals(Step.FailedPatch.Next.ADD_TEST,
                Objects.requireNonNull(image.tasks().getFirst().step("candidate/0"))
                        .work()
                        .failedPatches()
                        .getFirst()
                        .next());
    }

    @Test
    void aVoteInTurnNeedsLevel11() throws IOException {
        var spec = TaskSpec.builder()
                .script("fix")
                .executor("llm")
                .llm(new LlmSettings(List.of(), List.of(), null, null, null, List.of("cheap", "strong"),
                        new BigDecimal("2.50")))
                .strategy(Strategy.CONSENSUS)
                .consensus(new DecisionSettings(Map.of("check.task", "test", "inTurn", "true")))
                .workspace(new Workspace(List.of(new Workspace.Input("", "sha256:0", null, null, null)), null, null))
                .build();
        var rules = AnswerVote.rules(spec, DecisionSettings.NONE).withCheckRules().withProof().withGroups();
        var commands = new ArrayList<LedgerCommand>(
                List.of(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                        Samples.submit("t", TaskOrigin.KUBERNETES, spec),
                        new LedgerCommand.Elect("t", rules, PatchSettings.electorate(rules))));
        for (var path : List.of(StepKey.BASELINE, StepKey.BASELINE_AGAIN, "candidate/0", "check/0", "check/proof-0",
                "review/0", "candidate/1")) {
            var key = new StepKey("t", path, 1);
            var tests = new StepOutput.Tests(
                    path.startsWith(StepKey.CANDIDATE) ? TestFinding.TESTS_AND_FIX : TestFinding.CHECK_FAILED,
                    List.of(),
                    path.equals("candidate/1") ? "adds `# noqa` to a.py" : "", "-1\n+2", "test_a", "test_b", null);
            commands.add(new LedgerCommand.Assign(key, Samples.assignment("a")));
            commands.add(new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 1, "x", false, 7, "",
                    path.equals("review/0") ? "Objected: It returns 12." : "",
                    Fixtures.stepOutput(1, 0, List.of(), List.of(), "", "", List.of(), List.of(), "diff", 4, "", false,
                            tests)));
        }
        var entry = new LedgerEntry(11, 1, 1, 1, 1, commands);
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-11.bin", EntryCodec.write(entry)))));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        var image = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-11.bin", bytes(ledger.image()))));
        assertEquals(ledger.image(), image);
        assertEquals("the reviewer objects: It returns 12",
                VoteSummary.allCandidates(image.tasks().getFirst()).getFirst().whyNot());
    }

    @Test
    void aCandidateReportsTheCodeThatItDrops() throws IOException {
        var commands = new ArrayList<LedgerCommand>();
        for (var dropped : List.of("removes `tax` from cart.py", "")) {
            commands.add(new LedgerCommand.StepFinished(new StepKey("t", "candidate/0", 1), "a",
                    LedgerCommand.Ending.SUCCEEDED, 0, "x", false, 7, "", "",
                    Fixtures.stepOutput(1, 0, List.of(), List.of(), "", "", List.of(), List.of(), "diff", 4, "", false,
                            new StepOutput.Tests(TestFinding.NO_TESTS, List.of(), "", "", "", "", dropped))));
        }
        var entry = new LedgerEntry(2, 1, 1, 1, 1, commands);

        assertEquals(entry,
                EntryCodec.read(ByteBuffer.wrap(golden("dropped-code.bin", EntryCodec.write(entry)))));
    }

    /** A swarm of release 0.4.0 wrote it, while one vote waited for approval in its second round. */
    @Test
    void aSnapshotOfRelease040() throws IOException {
        var image = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-9-release.bin", null)));

        assertEquals(List.of("borrows", "llm-check", "long", "paused", "repairs"),
                image.tasks().stream().map(task -> task.about().name()).sorted().toList());
        var paused = image.tasks()
                .stream()
                .filter(task -> task.about().name().equals("paused"))
                .findAny()
                .orElseThrow();
        assertEquals(1, Objects.requireNonNull(paused.step("candidate/0")).work().failedPatches().size());
        assertEquals(1, image.llm().pauses().size());
        assertEquals(image, SnapshotCodec.read(new ByteArrayInputStream(bytes(image))));
    }

    @Test
    void aRerunWithCorrectionsNeedsLevel8() throws IOException {
        var entry = new LedgerEntry(8, 1, 1, 1, 1, List.of(
                Samples.submit("t", TaskOrigin.CLIENT, Samples.SPEC.toBuilder().warnings(List.of("unused")).build()),
                Fixtures.rerun("t", 2, false, Map.of(), List.of(), null, Map.of("check", "true"), true)));
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-8-rerun.bin", EntryCodec.write(entry)))));
    }
}

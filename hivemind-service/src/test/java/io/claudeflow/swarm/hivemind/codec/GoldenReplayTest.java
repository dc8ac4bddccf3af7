package io.claudeflow.swarm.hivemind.codec;

import static io.claudeflow.swarm.hivemind.codec.GoldenTest.bytes;
import static io.claudeflow.swarm.hivemind.codec.GoldenTest.golden;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The whole Raft log of a swarm of release 0.5.0, and the snapshot that this swarm wrote at the end of that log. A replica that replays
 * the log has to reach the same state as one that loads the snapshot. The expected texts are those that the release shows.
 *
 * <p>The tasks named {@code fix-…} and {@code extract-…} come from the two jobs. {@code StoredSwarmIT} opens the same swarm.
 */
class GoldenReplayTest {
    private static LedgerImage snapshot;
    private static LedgerImage replayed;

    @BeforeAll
    static void replay(@TempDir Path folder) throws IOException {
        snapshot = SnapshotCodec.read(unpacked("snapshot-10-release.bin.gz"));
        var log = folder.resolve("log_inprogress_0");
        Files.copy(unpacked("log-10-release.bin.gz"), log);
        var ledger = new Ledger(LedgerImage.empty(snapshot.header().epoch()));
        LogSegment.readSegmentFile(log.toFile(),
                Objects.requireNonNull(LogSegmentPath.matchLogSegment(log)).getStartEnd(), SizeInBytes.valueOf("8MB"),
                CorruptionPolicy.EXCEPTION, null, entry -> {
                    if (entry.hasStateMachineLogEntry()) {
                        ledger.apply(
                                EntryCodec.read(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()));
                    }
                });
        replayed = ledger.image();
    }

    @Test
    void theSnapshotIsWrittenAgainWithoutLoss() throws IOException {
        assertEquals(snapshot, SnapshotCodec.read(new ByteArrayInputStream(bytes(snapshot))));
    }

    /** This includes the wording of the messages that the ledger stores. */
    @Test
    void theLogLeadsToTheSnapshot() {
        assertEquals(snapshot.tasks().size(), replayed.tasks().size());
        for (int i = 0; i < snapshot.tasks().size(); i++) {
            assertEquals(snapshot.tasks().get(i), replayed.tasks().get(i));
        }
        assertEquals(snapshot, replayed);
    }

    @Test
    void eachVoteKeepsItsPhaseWinnerProofAndSteps() {
        assertShown("""
                cheat
                  COMPLETED null, winner candidate/0, proof false ChangesTests [], warnings 1
                  check/baseline candidate/0 check/0 check/invalid-0
                fix-swgff
                  COMPLETED null, winner null, proof null, warnings 0
                  check/baseline
                fix-tsxwk
                  COMPLETED null, winner candidate/1, proof true CheckFailedBefore [], warnings 0
                  check/baseline candidate/0 candidate/1 candidate/2 check/1 check/0 check/2
                judged
                  COMPLETED null, winner candidate/2, proof true CheckFailedBefore [], warnings 0
                  check/baseline candidate/0 candidate/1 candidate/2 check/2 check/0 check/1
                missing
                  FAILED Undecided, winner null, proof null, warnings 1
                  check/baseline
                repaired
                  COMPLETED null, winner candidate/0, proof true CheckFailedBefore [], warnings 0
                  check/baseline candidate/0 check/0
                required
                  FAILED Undecided, winner null, proof null, warnings 0
                  check/baseline candidate/0 check/0
                silent
                  COMPLETED null, winner candidate/0, proof true CheckFailedBefore [], warnings 1
                  check/baseline candidate/0 candidate/1 candidate/2 check/2 check/0 check/1
                tested
                  COMPLETED null, winner candidate/0, proof true TestsFailWithoutFix [tests/test_total.sh], warnings 0
                  check/baseline candidate/0 check/0 check/proof-0
                tie
                  COMPLETED null, winner candidate/1, proof true CheckFailedBefore [], warnings 0
                  check/baseline candidate/0 candidate/1 candidate/2 check/1 check/0 check/2
                untested
                  COMPLETED null, winner candidate/0, proof false NoTest [], warnings 2
                  check/baseline candidate/0 check/0 check/invalid-0
                waiting
                  SUSPENDED null, winner null, proof null, warnings 0
                  check/baseline candidate/0 check/0
                weak
                  COMPLETED null, winner candidate/0, proof false TestsPassWithoutFix [tests/test_notes.sh], warnings 2
                  check/baseline candidate/0 check/0 check/proof-0 check/invalid-0
                """, GoldenReplayTest::outcome);
    }

    @Test
    void eachItemKeepsItsSources() {
        assertShown(
                """
                        extract-927wc
                          {"status":"found","values":{"/payer":{"found":true,"line":2,"before":"Bill to: ","match":"Alder Books","after":""},"/amount":{"found":true,"line":3,"before":"Total: ","match":"120.50","after":""}}}
                          {"status":"toCheck","values":{"/payer":{"found":true,"line":2,"before":"Bill to: ","match":"Birch Cafe","after":""},"/amount":{"found":false}}}
                          {"status":"found","values":{"/payer":{"found":true,"line":2,"before":"Bill to: ","match":"Cedar Labs","after":""},"/amount":{"found":true,"line":3,"before":"Total: ","match":"2068.61","after":""}}}
                        extract-cq58w
                          {"status":"notChecked","values":{}}
                          {"status":"toCheck","values":{"/city":{"found":false}}}
                        """,
                (task, _) -> sources(task));
    }

    @Test
    void messagesVerdictsAndWarningsKeepTheirWording() {
        assertShown(
                """
                        cheat
                          message: candidate/0 was chosen; 1 of 1 candidates passed the check
                          verdict: Not proven: the patch removes, skips or changes existing tests in tests/test_cart.sh.
                          reason: it passed the check
                          warning: Not proven: the patch removes, skips or changes existing tests in tests/test_cart.sh.
                        extract-927wc
                          message: completed
                          warning: to check: 1 of 3 files, file invoices/birch.txt: amount was not found in the document
                        extract-cq58w
                          message: completed
                          warning: to check: 1 of 2 rows, row 2: city was not found in the row
                          warning: not checked: 1 of 2 rows, row 1: the answer has no number, date or short text to look up; ask for such fields with a schema in answer
                        fix-swgff
                          message: no candidate has run; the check passes before any change, and consensus.stopIfPassing is set
                        fix-tsxwk
                          message: candidate/1 was chosen; 2 of 3 candidates passed the check, and 1 was stopped
                          verdict: Proven: the check fails without the patch, and passes with it.
                          reason: all 2 candidates that passed the check gave this patch
                        judged
                          message: candidate/2 was chosen; 3 of 3 candidates passed the check
                          verdict: Proven: the check fails without the patch, and passes with it.
                          reason: it got 2 of 3 votes
                        missing
                          message: no candidate has run; the check names something hidden or missing, and consensus.stopIfMissing is set
                          warning: check/baseline: a dependency may be missing; if so, add --setup SCRIPT
                        repaired
                          message: candidate/0 was chosen; 1 of 1 candidates passed the check in 2 rounds
                          verdict: Proven: the check fails without the patch, and passes with it.
                          reason: it passed the check
                        required
                          message: 1 of 1 candidates passed the check in 2 rounds, but no patch is proven, and consensus.requireProof demands that; candidate/0: the patch adds no test, and the check passes without the patch too
                        silent
                          message: candidate/0 was chosen; 3 of 3 candidates passed the check
                          verdict: Proven: the check fails without the patch, and passes with it.
                          reason: no judge gave a verdict, and an arbitrary choice among the patches of the best rank fell on it
                          warning: 3 judges gave no verdict and abstained, so the choice among the patches of the best rank was arbitrary; see swarm decision explain
                        tested
                          message: candidate/0 was chosen; 1 of 1 candidates passed the check
                          verdict: Proven: the patch's tests in tests/test_total.sh fail without its fix, and pass with it.
                          reason: it passed the check
                        tie
                          message: candidate/1 was chosen; 3 of 3 candidates passed the check
                          verdict: Proven: the check fails without the patch, and passes with it.
                          reason: the vote was a tie, and an arbitrary choice among the tied patches fell on it
                        untested
                          message: candidate/0 was chosen; 1 of 1 candidates passed the check in 2 rounds
                          verdict: Not proven: the patch adds no test, and the check passes without the patch too.
                          reason: it passed the check
                          warning: Not proven: the patch adds no test, and the check passes without the patch too.
                          warning: check/invalid-0: the check does not test the patch: it also passes when the changed files are made invalid
                        weak
                          message: candidate/0 was chosen; 1 of 1 candidates passed the check
                          verdict: Not proven: the check also passes with the patch's tests in tests/test_notes.sh and without its other changes.
                          reason: it passed the check
                          warning: Not proven: the check also passes with the patch's tests in tests/test_notes.sh and without its other changes.
                          warning: check/invalid-0: the check does not test the patch: it also passes when the changed files are made invalid
                        """,
                GoldenReplayTest::wording);
    }

    private static List<String> outcome(Task task, LedgerView view) {
        if (!task.spec().votesOnPatches()) {
            return List.of();
        }
        var state = view.state(task);
        var proof = state.output().proof();
        return List.of(
                state.phase() + " " + state.reason() + ", winner "
                        + VoteSummary.of(task, view.decision(task.uid())).winner() + ", proof "
                        + (proof == null ? null : proof.proven() + " " + proof.reason() + " " + proof.tests())
                        + ", warnings " + state.output().warnings().size(),
                task.steps().stream().skip(1).map(Step::path).collect(Collectors.joining(" ")));
    }

    private static List<String> sources(Task task) {
        return task.steps().stream().flatMap(step -> {
            var sources = StepSummary.of(task, step).sources();
            return sources == null ? Stream.empty() : Stream.of(sources.json());
        }).toList();
    }

    private static List<String> wording(Task task, LedgerView view) {
        var state = view.state(task);
        var lines = new ArrayList<String>();
        if (state.message() != null) {
            lines.add("message: " + state.message());
        }
        if (state.output().proof() != null) {
            lines.add("verdict: " + state.output().proof().message());
            lines.add("reason: " + VoteSummary.of(task, view.decision(task.uid())).reason());
        }
        state.output().warnings().forEach(warning -> lines.add("warning: " + warning));
        return lines;
    }

    /** Compares the lines of all SwarmTasks, each below its name, after the replay and in the snapshot. */
    private static void assertShown(String expected, BiFunction<Task, LedgerView, List<String>> lines) {
        assertEquals(expected, shown(replayed, lines), "after the replay");
        assertEquals(expected, shown(snapshot, lines), "in the snapshot");
    }

    private static String shown(LedgerImage image, BiFunction<Task, LedgerView, List<String>> lines) {
        var view = new LedgerView(image, Step.NEVER);
        return image.tasks()
                .stream()
                .filter(task -> task.about().origin() == TaskOrigin.KUBERNETES)
                .sorted(Comparator.comparing(task -> task.about().name()))
                .map(task -> {
                    var text = String.join("\n", lines.apply(task, view));
                    return text.isEmpty() ? "" : task.about().name() + "\n" + text.indent(2);
                })
                .collect(Collectors.joining());
    }

    private static InputStream unpacked(String name) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(golden(name, null)));
    }
}

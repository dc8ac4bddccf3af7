package io.claudeflow.swarm.hivemind.ledger.step;

import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the last attempt of a step that has reported its end has produced besides its result. Stored logs may lack it, so the
 * ledger's rules read it only in a vote that needs feature level 8.
 *
 * @param seq the ledger's sequence number when it was reported
 * @param pieces its data in the shared memory, after the logs of earlier attempts
 * @param resultFlaw how the result differs from what the step has produced; it continues the words "the result". Empty: it does not
 * @param logTail the last lines of a failed attempt whose log is not in the shared memory
 * @param matchedArtifacts the indexes of the task's artifacts that have matched a file
 * @param files the first few of the files that it has stored
 * @param patch a candidate's patch, shortened if it is long, which has {@code patchBytes} in all
 * @param changedTest the first file in which a candidate has removed, skipped or changed an existing test; empty: none
 * @param reused whether its result is that of an earlier run
 * @param tests what it has found out about tests
 * @param sources where the values of its answer were found; null: they were not looked up
 * @param keyRefused whether the provider has refused the key in its last call of a model
 * @param findings what the output of a failed baseline or check says about the files; null: the step is neither, or an older agent has run it
 * @param leftOutParts the step paths of the parts whose changes a merge has left out
 */
public record StepOutput(int attempt, long seq, List<DataPiece> pieces, List<String> warnings, String resultFlaw,
        String logTail, List<Integer> matchedArtifacts, List<String> files, String patch, long patchBytes,
        String changedTest, boolean reused, Tests tests, @Nullable Sources sources, boolean keyRefused,
        @Nullable Findings findings, List<String> leftOutParts) {
    private static final int MAX_EARLIER_LOGS = 15;
    /** About what a piece or a text takes in the heap besides its characters. */
    private static final int OBJECT_BYTES = 160;

    public StepOutput {
        pieces = List.copyOf(pieces);
        warnings = List.copyOf(warnings);
        matchedArtifacts = List.copyOf(matchedArtifacts);
        files = List.copyOf(files);
        leftOutParts = List.copyOf(leftOutParts);
    }

    /** The output of a step that has no findings and has merged no parts. */
    public StepOutput(int attempt, long seq, List<DataPiece> pieces, List<String> warnings, String resultFlaw,
            String logTail, List<Integer> matchedArtifacts, List<String> files, String patch, long patchBytes,
            String changedTest, boolean reused, Tests tests, @Nullable Sources sources, boolean keyRefused) {
        this(attempt, seq, pieces, warnings, resultFlaw, logTail, matchedArtifacts, files, patch, patchBytes,
                changedTest, reused, tests, sources, keyRefused, null, List.of());
    }

    /**
     * A text is empty if it does not apply.
     *
     * @param files the first few of the test files that a proof has taken from its patch
     * @param weakening how the patch weakens the check; it continues the words "the patch"
     * @param expectations the changed lines of existing tests, if the patch removes and skips none
     * @param failedTest a test that the patch adds or changes, and that has failed in this run
     * @param passedTest a test that the patch adds, if only other tests have failed in this run
     * @param droppedCode which code the patch drops although the task does not concern it; it continues the words "the patch". Null: the step is no
     *        candidate with a patch, or its agent was of release 0.6.0 or earlier
     */
    public record Tests(TestFinding finding, List<String> files, String weakening, String expectations,
            String failedTest, String passedTest, @Nullable String droppedCode) {

        public static final Tests UNKNOWN = new Tests(TestFinding.UNKNOWN, List.of(), "", "", "", "", null);

        public Tests {
            files = List.copyOf(files);
        }

        long size() {
            return (long) weakening.length() + expectations.length() + failedTest.length() + passedTest.length()
                    + (droppedCode == null ? 0 : droppedCode.length());
        }
    }

    /**
     * @param status the status that {@code json} has
     * @param json an ItemSources with as many values as the ledger keeps
     * @param digest the SHA-256 under which the shared memory has more values; empty: it has none
     * @param warning why the item is to check, or was not checked; empty: all values were found
     * @param loss why some values are in neither place; empty: all are kept
     */
    public record Sources(String status, String json, String digest, String warning, String loss) {
        long size() {
            return 2L * (OBJECT_BYTES + json.length() + digest.length() + warning.length() + loss.length());
        }
    }

    public Stream<DataPiece> pieces(DataPiece.Kind kind) {
        return pieces.stream().filter(piece -> piece.kind() == kind);
    }

    /** A copy that replaces the output of an earlier attempt, of which only the logs still belong to the task. */
    public StepOutput replacing(@Nullable StepOutput earlier, long now) {
        var logs = earlier == null ? List.<DataPiece>of() : earlier.pieces(DataPiece.Kind.LOG).toList();
        var kept = logs.stream().skip(Math.max(0, logs.size() - MAX_EARLIER_LOGS));
        return new StepOutput(attempt, now, Stream.concat(kept, pieces.stream()).toList(), warnings, resultFlaw,
                logTail,
                matchedArtifacts, files, patch, patchBytes, changedTest, reused, tests, sources, keyRefused, findings,
                leftOutParts);
    }

    /** About how many bytes it takes. */
    public long size() {
        return OBJECT_BYTES * (1L + pieces.size()) + resultFlaw.length() + logTail.length() + patch.length()
                + changedTest.length() + tests.size() + (sources == null ? 0 : sources.size())
                + (findings == null ? 0 : findings.size())
                + Stream.of(warnings, files, tests.files(), leftOutParts)
                        .flatMap(List::stream)
                        .mapToLong(text -> OBJECT_BYTES + text.length())
                        .sum();
    }
}

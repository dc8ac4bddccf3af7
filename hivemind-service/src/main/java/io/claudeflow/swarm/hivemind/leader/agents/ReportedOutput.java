package io.claudeflow.swarm.hivemind.leader.agents;

import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.agent.v1.CheckFindings;
import io.claudeflow.swarm.mesh.agent.v1.Sources;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.artifact.ArtifactFiles;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the output that an agent reports. A script can get its agent's token, so the limits are enforced here too. */
final class ReportedOutput {
    private static final int DIGEST_CHARS = 64;
    private static final int MAX_PARTS = 64;

    private ReportedOutput() {}

    /** Null: the result has none. */
    static @Nullable StepOutput of(StepResult result) {
        if (!result.hasOutput()) {
            return null;
        }
        var step = result.getStep();
        var output = result.getOutput();
        var pieces = output.getPiecesList()
                .stream()
                .flatMap(piece -> DataPiece.Kind.named(piece.getKind())
                        .stream()
                        .map(kind -> new DataPiece(kind, step.getPath(), step.getAttempt(),
                                cut(piece.getDigest(), DIGEST_CHARS), Math.max(0, piece.getBytes()))));
        return new StepOutput(step.getAttempt(), 0, pieces.limit(OutputLimits.MAX_ELEMENTS).toList(),
                texts(output.getWarningsList()),
                cut(output.getResultFlaw(), OutputLimits.MAX_TEXT_CHARS),
                cut(output.getLogTail(), OutputLimits.MAX_LOG_TAIL_CHARS),
                output.getMatchedArtifactsList().stream().limit(ArtifactFiles.MOST_PATHS).toList(),
                texts(output.getFilesList()),
                step.getPath().startsWith(StepKey.CANDIDATE)
                        ? cut(output.getPatch(), OutputLimits.MAX_PATCH_CHARS)
                        : "",
                Math.max(0, output.getPatchSize()), cut(output.getChangedTest(), OutputLimits.MAX_TEXT_CHARS),
                output.getReused(),
                new StepOutput.Tests(TestFinding.named(output.getTestFinding()), texts(output.getTestFilesList()),
                        cut(output.getWeakening(), OutputLimits.MAX_TEXT_CHARS),
                        cut(output.getExpectations(), OutputLimits.MAX_EXPECTATION_CHARS),
                        cut(output.getFailedTest(), OutputLimits.MAX_TEXT_CHARS),
                        cut(output.getPassedTest(), OutputLimits.MAX_TEXT_CHARS),
                        output.hasDroppedCode() ? cut(output.getDroppedCode(), OutputLimits.MAX_TEXT_CHARS) : null),
                output.hasSources() ? sources(output.getSources()) : null, output.getKeyRefused(),
                output.hasFindings() ? findings(output.getFindings()) : null,
                texts(output.getLeftOutPartsList(), MAX_PARTS));
    }

    private static Findings findings(CheckFindings reported) {
        var groups = reported.getGroupsList()
                .stream()
                .limit(Findings.MAX_GROUPS)
                .map(group -> new Findings.Group(cut(group.getPattern(), OutputLimits.MAX_TEXT_CHARS),
                        Math.max(0, group.getCount())));
        return new Findings(Math.max(0, reported.getCount()), Math.max(0, reported.getFiles()), groups.toList(),
                cut(reported.getMessages(), Findings.MAX_MESSAGES_BYTES));
    }

    /** Null: they are too long or invalid, so the item counts as not checked. */
    private static StepOutput.@Nullable Sources sources(Sources reported) {
        if (reported.getJsonBytes().size() > ItemSources.MAX_LEDGER_BYTES
                || !reported.getDigest().matches("|[0-9a-f]{64}")) {
            return null;
        }
        return ItemSources.parse(reported.getJson())
                .map(parsed -> new StepOutput.Sources(parsed.status(), reported.getJson(), reported.getDigest(),
                        cut(reported.getWarning(), OutputLimits.MAX_TEXT_CHARS),
                        cut(reported.getLoss(), OutputLimits.MAX_TEXT_CHARS)))
                .orElse(null);
    }

    private static List<String> texts(List<String> texts) {
        return texts(texts, OutputLimits.MAX_ELEMENTS);
    }

    private static List<String> texts(List<String> texts, int most) {
        return texts.stream().limit(most).map(text -> cut(text, OutputLimits.MAX_TEXT_CHARS)).toList();
    }

    private static String cut(String text, int chars) {
        return text.length() <= chars ? text : text.substring(0, text.offsetByCodePoints(chars, -1)) + "…";
    }
}

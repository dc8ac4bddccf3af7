package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.codec.v1.BestRoundRecord;
import io.claudeflow.swarm.hivemind.codec.v1.OutputRecord;
import io.claudeflow.swarm.hivemind.ledger.step.BestRound;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import java.util.Optional;

/** Converts the output of steps to records of the file format and back. */
final class OutputRecords {
    private OutputRecords() {}

    static OutputRecord write(StepOutput output) {
        var record = OutputRecord.newBuilder()
                .setAttempt(output.attempt())
                .setSeq(output.seq())
                .addAllWarnings(output.warnings())
                .setResultFlaw(output.resultFlaw())
                .setLogTail(output.logTail())
                .addAllMatchedArtifacts(output.matchedArtifacts())
                .addAllFiles(output.files())
                .setPatch(output.patch())
                .setReused(output.reused())
                .setKeyRefused(output.keyRefused())
                .setChangedTest(output.changedTest())
                .setPatchSize(output.patchBytes());
        if (output.tests().finding() != TestFinding.UNKNOWN) {
            record.setTestFinding(output.tests().finding().name());
        }
        record.addAllTestFiles(output.tests().files())
                .setWeakening(output.tests().weakening())
                .setExpectations(output.tests().expectations())
                .setFailedTest(output.tests().failedTest())
                .setPassedTest(output.tests().passedTest());
        Optional.ofNullable(output.tests().droppedCode()).ifPresent(record::setDroppedCode);
        Optional.ofNullable(output.findings()).map(OutputRecords::write).ifPresent(record::setFindings);
        record.addAllLeftOutParts(output.leftOutParts());
        var sources = output.sources();
        if (sources != null) {
            record.setSources(OutputRecord.Sources.newBuilder()
                    .setStatus(sources.status())
                    .setJson(sources.json())
                    .setDigest(sources.digest())
                    .setWarning(sources.warning())
                    .setLoss(sources.loss()));
        }
        for (var piece : output.pieces()) {
            record.addPieces(OutputRecord.Piece.newBuilder()
                    .setKind(piece.kind().name())
                    .setAttempt(piece.attempt())
                    .setDigest(piece.digest())
                    .setBytes(piece.bytes()));
        }
        return record.build();
    }

    static StepOutput read(String path, OutputRecord record) {
        var pieces = record.getPiecesList()
                .stream()
                .flatMap(piece -> DataPiece.Kind.named(piece.getKind())
                        .stream()
                        .map(kind -> new DataPiece(kind, path, piece.getAttempt(), piece.getDigest(),
                                piece.getBytes())));
        return new StepOutput(record.getAttempt(), record.getSeq(), pieces.toList(), record.getWarningsList(),
                record.getResultFlaw(),
                record.getLogTail(), record.getMatchedArtifactsList(), record.getFilesList(), record.getPatch(),
                record.getPatchSize(), record.getChangedTest(), record.getReused(),
                new StepOutput.Tests(TestFinding.named(record.getTestFinding()), record.getTestFilesList(),
                        record.getWeakening(), record.getExpectations(), record.getFailedTest(),
                        record.getPassedTest(), record.hasDroppedCode() ? record.getDroppedCode() : null),
                record.hasSources() ? read(record.getSources()) : null, record.getKeyRefused(),
                record.hasFindings() ? read(record.getFindings()) : null, record.getLeftOutPartsList());
    }

    private static OutputRecord.Findings write(Findings findings) {
        var record = OutputRecord.Findings.newBuilder()
                .setCount(findings.count())
                .setFiles(findings.files())
                .setMessages(findings.messages());
        findings.groups()
                .forEach(group -> record.addGroups(
                        OutputRecord.Findings.Group.newBuilder().setPattern(group.pattern()).setCount(group.count())));
        return record.build();
    }

    private static Findings read(OutputRecord.Findings record) {
        var groups = record.getGroupsList()
                .stream()
                .map(group -> new Findings.Group(group.getPattern(), group.getCount()));
        return new Findings(record.getCount(), record.getFiles(), groups.toList(), record.getMessages());
    }

    private static StepOutput.Sources read(OutputRecord.Sources record) {
        return new StepOutput.Sources(record.getStatus(), record.getJson(), record.getDigest(), record.getWarning(),
                record.getLoss());
    }

    static BestRoundRecord write(BestRound best) {
        return BestRoundRecord.newBuilder()
                .setAttempt(best.changes().attempt())
                .setDigest(best.changes().digest())
                .setBytes(best.changes().bytes())
                .setCheckAttempt(best.checkAttempt())
                .setCheckResult(best.checkResult())
                .setFindings(best.findings())
                .setDoubt(best.doubt())
                .build();
    }

    static BestRound read(String path, BestRoundRecord record) {
        return new BestRound(
                new DataPiece(DataPiece.Kind.CHANGES, path, record.getAttempt(), record.getDigest(), record.getBytes()),
                record.getCheckAttempt(), record.getCheckResult(), record.getFindings(), record.getDoubt());
    }
}

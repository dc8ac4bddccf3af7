package io.claudeflow.swarm.hivemind.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.codec.v1.TaskRecord;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.BestRound;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored findings of a check, a candidate's best round, and the parts that a merge has left out, stay readable. */
class GoldenFindingsTest {
    @Test
    void findingsAndLeftOutPartsAreReadAsTheyWereWritten() throws IOException {
        var findings = new Findings(7, 3, List.of(new Findings.Group("a.py", 2), new Findings.Group("src/*", 5)),
                "7 times: a.py:1: error");
        var output = new StepOutput(1, 0, List.of(), List.of(), "", "", List.of(), List.of(), "", 0, "", false,
                StepOutput.Tests.UNKNOWN, null, false, findings, List.of("part/1"));
        var entry = new LedgerEntry(7, 1, 1, 1, 1,
                List.of(new LedgerCommand.StepFinished(new StepKey("t", StepKey.BASELINE, 1), "a",
                        LedgerCommand.Ending.NO_ANSWER, 1, "", false, 1, "any words", "", output)));

        var stored = GoldenTest.golden("entry-findings.bin", EntryCodec.write(entry));

        assertEquals(entry.commands(), EntryCodec.read(ByteBuffer.wrap(stored)).commands());
    }

    @Test
    void aBestRoundIsReadAsItWasWritten() throws IOException {
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(new LedgerEntry(7, 1, 1, 1, 1,
                List.of(Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder().script("true").build()))));
        var best = new BestRound(new DataPiece(DataPiece.Kind.CHANGES, "candidate/0", 2, "ab12", 345), 3,
                "a.py:1: error", 30, "the patch drops code");
        var candidate = Step.blocked("candidate/0");
        var task = ledger.image()
                .tasks()
                .getFirst()
                .and(List.of(candidate.with(candidate.work().withBestRound(best))));

        var stored = GoldenTest.golden("task-best-round.bin", TaskRecords.write(task).toByteArray());

        assertEquals(task.steps(), TaskRecords.read(TaskRecord.parseFrom(stored)).steps());
    }
}

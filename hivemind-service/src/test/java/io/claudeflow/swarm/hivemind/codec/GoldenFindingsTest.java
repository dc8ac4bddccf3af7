package io.claudeflow.swarm.hivemind.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored findings of a check, and the parts that a merge has left out, stay readable. */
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
}

package io.claudeflow.swarm.hivemind.codec;

import static io.claudeflow.swarm.hivemind.codec.GoldenTest.bytes;
import static io.claudeflow.swarm.hivemind.codec.GoldenTest.golden;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The stored forms of a retry that replaces a kept result. */
class GoldenRetryTest {
    @Test
    void theMarkOfAFreshStepIsInTheLogAndInTheSnapshot() throws IOException {
        var each = Fixtures.subtask("each", ":", List.of(), null, null, List.of("a"), 0, false);
        var key = new StepKey("t", "sub/each/0", 1);
        var paths = List.of(key.path());
        var entry = new LedgerEntry(7, 1, 1, 1, 1, List.of(
                new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                Samples.submit("t", TaskOrigin.KUBERNETES,
                        TaskSpec.builder().workflow(new Workflow(List.of(each), true)).build()),
                new LedgerCommand.Assign(key, Samples.assignment("a")),
                Fixtures.stepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "x", false, 7, ""),
                new LedgerCommand.Rerun("t", 2, false, Map.of(), paths, null, Map.of(), false, paths)));
        assertEquals(entry, EntryCodec.read(ByteBuffer.wrap(golden("entry-7-fresh.bin", EntryCodec.write(entry)))));

        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        var image = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-2-fresh.bin", bytes(ledger.image()))));
        assertEquals(ledger.image(), image);
        assertEquals(List.of(false, true),
                image.tasks().getFirst().steps().stream().map(step -> step.count().fresh()).toList());
    }
}

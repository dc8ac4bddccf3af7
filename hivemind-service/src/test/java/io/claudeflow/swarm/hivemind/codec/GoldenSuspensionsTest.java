package io.claudeflow.swarm.hivemind.codec;

import static io.claudeflow.swarm.hivemind.codec.GoldenTest.bytes;
import static io.claudeflow.swarm.hivemind.codec.GoldenTest.golden;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored forms of a suspended conversation and of a suspended judge. */
class GoldenSuspensionsTest {
    private static final String JUDGE = "t/judge/1/a";
    private static final TaskSpec PROMPT = TaskSpec.builder()
            .executor("llm")
            .script("Why?")
            .timeouts(Timeouts.of(null, null, null, null, Duration.ofMinutes(1), StepPlace.AGENT))
            .build();
    private static final LedgerCommand RULES = new LedgerCommand.WriteRegister(Registers.SUSPENSIONS, 0, "1");
    private static final LedgerEntry ENTRY = new LedgerEntry(12, 1, 1, 1, 1,
            List.of(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                    Samples.submit("t", TaskOrigin.KUBERNETES, PROMPT),
                    Samples.submit(JUDGE, TaskOrigin.CLIENT, PROMPT),
                    new LedgerCommand.Assign(new StepKey("t", "", 1), Samples.assignment("a")), RULES,
                    new LedgerCommand.Update("t", 2, true, 50), new LedgerCommand.Update(JUDGE, 2, true, 50)));

    @Test
    void theRegisterOfSuspensionsNeedsLevel12() throws IOException {
        var golden = golden("entry-12.bin", EntryCodec.write(ENTRY));

        assertEquals(ENTRY, EntryCodec.read(ByteBuffer.wrap(golden)));
        assertArrayEquals(golden, EntryCodec.write(ENTRY));
    }

    @Test
    void theSnapshotKeepsTheTimeForTheCallAndTheStoppedDeadline() throws IOException {
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(ENTRY);

        var image = SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-12.bin", bytes(ledger.image()))));

        assertEquals(ledger.image(), image);
        var conversation = task(image, "t").root();
        assertEquals(StepPhase.CANCELLING, conversation.phase());
        assertTrue(conversation.deadline() > Duration.ofHours(1).toMillis());
        assertEquals(Step.NEVER, task(image, JUDGE).birth().deadline());
    }

    private static Task task(LedgerImage image, String uid) {
        return image.tasks().stream().filter(task -> task.uid().equals(uid)).findFirst().orElseThrow();
    }
}

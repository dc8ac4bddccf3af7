package io.claudeflow.swarm.hivemind.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored fields from which the codes of a task follow stay readable. */
class GoldenCodesTest {
    private static final StepKey STEP = new StepKey("t", "", 1);

    /** Returns task t after its assignment and that command, as it comes back from a stored entry and a stored snapshot. */
    private static Task stored(String name, LedgerCommand last) throws IOException {
        var entry = new LedgerEntry(7, 1, 1, 1, 1,
                List.of(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                        Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder().script("x").build()),
                        new LedgerCommand.Assign(STEP, Samples.assignment("a")), last));
        assertEquals(entry.commands(),
                EntryCodec.read(ByteBuffer.wrap(GoldenTest.golden("entry-" + name + ".bin", EntryCodec.write(entry))))
                        .commands());
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);
        return SnapshotCodec
                .read(new ByteArrayInputStream(
                        GoldenTest.golden("snapshot-" + name + ".bin", GoldenTest.bytes(ledger.image()))))
                .tasks()
                .getFirst();
    }

    private static List<String> codes(Task task) {
        return TaskStates.of(task, null).output().codes();
    }

    @Test
    void aWaitHasItsCodeWhateverItsMessageIs() throws IOException {
        assertEquals(List.of(TaskCodes.WAITING_FOR_SERVICE),
                codes(stored("codes-waiting", new LedgerCommand.StepProgress(STEP, "a", null, "any words", true))));
    }

    @Test
    void theWaitOfAnOlderAgentHasItsCodeToo() throws IOException {
        assertEquals(List.of(TaskCodes.WAITING_FOR_SERVICE), codes(stored("codes-waiting-sentence",
                new LedgerCommand.StepProgress(STEP, "a", null, "waits for the swarm's shared memory: it is away",
                        false))));
    }

    @Test
    void aRefusedKeyHasItsCodeWhateverTheMessageIs() throws IOException {
        var output = new StepOutput(1, 0, List.of(), List.of(), "", "", List.of(), List.of(), "", 0, "", false,
                StepOutput.Tests.UNKNOWN, null, true);
        assertEquals(List.of(TaskCodes.KEY_REFUSED), codes(stored("codes-key-refused",
                new LedgerCommand.StepFinished(STEP, "a", LedgerCommand.Ending.NO_ANSWER, 1, "", false, 1, "any words",
                        "", output))));
    }

    @Test
    void aStopOfFailingItemsIsStoredAndLeavesATaskWithoutItemsAlone() throws IOException {
        assertNull(stored("items-stopped",
                new LedgerCommand.Cancel("t", "the provider is down", Task.TerminationRequest.Kind.SUBTASK_FAILED))
                .termination());
    }

    @Test
    void aCancellationByARestoreKeepsItsKind() throws IOException {
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(new LedgerEntry(7, 1, 1, 1, 1,
                List.of(Samples.submit("t", TaskOrigin.KUBERNETES, TaskSpec.builder().script("x").build()),
                        new LedgerCommand.Cancel("t", "any words", Task.TerminationRequest.Kind.RESTORED))));
        var task = SnapshotCodec
                .read(new ByteArrayInputStream(
                        GoldenTest.golden("snapshot-codes-restored.bin", GoldenTest.bytes(ledger.image()))))
                .tasks()
                .getFirst();
        assertEquals(new Task.TerminationRequest(Task.TerminationRequest.Kind.RESTORED, "any words"),
                task.termination());
    }
}

package io.claudeflow.swarm.hivemind.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.TaskStates;
import io.claudeflow.swarm.hivemind.ledger.TaskWarnings;
import io.claudeflow.swarm.hivemind.ledger.rules.Ledger;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.StepSummary;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The stored sources of items stay readable, and are shown as they were. */
class GoldenSourcesTest {
    private static final ItemSources SOURCES = new ItemSources(ItemSources.TO_CHECK,
            new TreeMap<>(Map.of("/tax", ItemSources.Value.NOT_FOUND, "/net",
                    new ItemSources.Value(true, "a.pdf", 2, 14, "text", "Net ", "34,73", " €"))));
    private static final String WARNING = "to check: tax was not found in the document";

    @Test
    void theSharedMemoryHasJson() throws IOException {
        var stored = GoldenTest.golden("sources.json", SOURCES.json().getBytes(StandardCharsets.UTF_8));

        assertEquals(Optional.of(SOURCES), ItemSources.parse(new String(stored, StandardCharsets.UTF_8)));
        assertEquals(Set.of("/tax"), SOURCES.within(stored.length - 1).values().keySet());
    }

    @Test
    void theLedgerHasThemWithTheOutputOfEachItem() throws IOException {
        var each = Fixtures.subtask("each", "Read it.", List.of(), null, null, List.of("a", "b", "c"), 0, false);
        var spec = TaskSpec.builder()
                .executor("llm")
                .agentFields("{\"each\":{\"sources\":true}}")
                .workflow(new Workflow(List.of(each), false))
                .build();
        var commands = new ArrayList<LedgerCommand>(
                List.of(new LedgerCommand.DeclareAgents(List.of(Samples.agent("a", 1)), null),
                        Samples.submit("t", TaskOrigin.KUBERNETES, spec)));
        var sources = new StepOutput.Sources(SOURCES.status(), SOURCES.json(), "d", WARNING, "");
        for (int item = 0; item < 3; item++) {
            var key = new StepKey("t", "sub/each/" + item, 1);
            commands.add(new LedgerCommand.Assign(key, Samples.assignment("a")));
            commands.add(
                    new LedgerCommand.StepFinished(key, "a", LedgerCommand.Ending.SUCCEEDED, 0, "{}", false, 7, "", "",
                            new StepOutput(1, 0, List.of(), List.of(), "", "", List.of(), List.of(), "", 0, "", false,
                                    StepOutput.Tests.UNKNOWN, item < 2 ? sources : null, false)));
        }
        var entry = new LedgerEntry(7, 1, 1, 1, 1, commands);
        assertEquals(entry,
                EntryCodec.read(ByteBuffer.wrap(GoldenTest.golden("entry-7-sources.bin", EntryCodec.write(entry)))));
        var ledger = new Ledger(LedgerImage.empty(1));
        ledger.apply(entry);

        var task = SnapshotCodec
                .read(new ByteArrayInputStream(
                        GoldenTest.golden("snapshot-7-sources.bin", GoldenTest.bytes(ledger.image()))))
                .tasks()
                .getFirst();

        var first = StepSummary.of(task, task.steps().get(1));
        assertEquals(SOURCES, first.sources());
        assertEquals("results/d", first.sourcesKey());
        assertEquals(List.of(WARNING), first.warnings());
        assertLinesMatch(List.of("to check: 2 of 3 items, such as .*: tax was not found in the document",
                "not checked: 1 of 3 items, .*no record of the lookup.*"), TaskWarnings.of(task, null));
        assertEquals(new TaskOutput.Items(3, 0, 2, null, TaskWarnings.of(task, null).getFirst()),
                TaskStates.of(task, null).output().items());
    }
}

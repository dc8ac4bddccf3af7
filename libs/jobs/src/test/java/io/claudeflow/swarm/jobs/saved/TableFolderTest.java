package io.claudeflow.swarm.jobs.saved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.jobs.table.results.ResultLoader;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class TableFolderTest {
    private static final Caller CALLER = Caller.of(Listener.SILENT, Map.of(), Path.of("/"));

    private static Path goldenPath() throws URISyntaxException {
        return Path.of(Objects.requireNonNull(TableFolderTest.class.getResource("/golden/saved-table-1")).toURI());
    }

    @Test
    void theStoredFolderOpensWhole() throws IOException, URISyntaxException {
        var folder = new TableFolder(goldenPath());

        var summary = TableSummary.of(folder, 1, false);

        assertEquals(Files.readString(goldenPath().resolve("table.json")).strip(), folder.state().json().toString());
        assertEquals(new TableSummary("saved-table-1", "Invoices", "number, net:number, tax:number, total:number", "",
                "scripted", "stopped", "The table was stopped. Its rows so far are kept.", 5, 2, 2, 1, 1, "$0.75",
                "about $0.50", summary.updated(), false, true, List.of("extract-april", "extract-june")), summary);
        assertEquals(Set.of("june/photo.jpg", "june/waiting.txt"), folder.read(DocumentLog::queued));
    }

    @Test
    void theRowsOfAllBatchesAreCheckedWithTheSavedTextsAndWithoutASwarm()
            throws InterruptedException, URISyntaxException {
        var folder = new TableFolder(goldenPath());
        var task = folder.state().asTask("id", new KubeObject(JsonNodeFactory.instance.objectNode()), "ada");

        var table = ResultLoader.corrected(task, folder.read(DocumentLog::runs), () -> {
            throw new AssertionError("the memory is not needed");
        }, folder::text, Assertions::fail).table(Assertions::fail);

        assertEquals(List.of("may/damaged.pdf NONE", "may/discounted.txt FOUND", "june/photo.jpg NOT_CHECKED",
                "june/wrong.txt TO_CHECK"),
                table.origins().stream().map(row -> row.item() + " " + row.lookup()).toList());
    }

    @Test
    void onlyAnotherQuestionOrModelCountsAsAChange() {
        var state = new TableState();
        assertFalse(new TableDefinition("May", "", "", "").applyTo(state, false, CALLER));
        assertTrue(
                new TableDefinition(null, "payer, lines[](amount:number)", null, null).applyTo(state, false, CALLER));
        assertEquals("lines", ExtractRequest.ofRecord(state.question).explode());

        assertFalse(new TableDefinition("June", "payer, lines[](amount:number) ", "", "").applyTo(state, true, CALLER));
        assertTrue(new TableDefinition(null, null, null, "large").applyTo(state, true, CALLER));
        assertEquals(List.of("June", List.of("large")), List.of(state.name, state.models));
        assertThrows(SwarmException.class,
                () -> new TableDefinition(null, "due", null, null).applyTo(state, true, CALLER));
    }

    @Test
    void aWrongColumnIsExplainedWithoutTheOptionsOfTheCommand() {
        var refusal = String.valueOf(assertThrows(SwarmException.class,
                () -> new TableDefinition("May", "total:money", "", "").applyTo(new TableState(), false, CALLER))
                .getMessage());

        assertTrue(refusal.startsWith("The columns cannot be used: 'money' is not a type for total"), refusal);
        assertFalse(refusal.contains("--"), refusal);
    }
}

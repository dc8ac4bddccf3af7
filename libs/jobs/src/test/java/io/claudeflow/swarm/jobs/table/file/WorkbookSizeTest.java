package io.claudeflow.swarm.jobs.table.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.OutputTable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkbookSizeTest {
    private static final long HEAP = 1L << 30;

    private static OutputTable table(int rows, String text) {
        return new OutputTable(List.of("a"), List.of("a"), Collections.nCopies(rows, List.of(JsonCells.Cell.of(text))),
                0, false,
                Collections.nCopies(rows, new OutputTable.Origin(0, "1", OutputTable.Lookup.NONE, "", "", "", false)));
    }

    @Test
    void aSheetHasARowForItsHeadings() {
        assertEquals(Optional.empty(), WorkbookSize.problem(table(1_048_575, "x"), HEAP));
        assertEquals(Optional.of("the table has 1,048,576 rows, and a sheet of Excel takes 1,048,575"),
                WorkbookSize.problem(1_048_576, Long.MAX_VALUE));
    }

    @Test
    void longTextsCountTowardsTheHeap() {
        assertEquals(Optional.empty(), WorkbookSize.problem(100_000, HEAP));
        assertTrue(WorkbookSize.problem(table(100_000, "x".repeat(5_000)), HEAP).orElseThrow().endsWith("-Xmx3g"));
    }
}

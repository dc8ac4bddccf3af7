package io.claudeflow.swarm.jobs.table.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.book.StoreState;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** docs/reference/output-files.md. */
class TableFileTest {
    private final Path folder;

    TableFileTest(@TempDir Path folder) {
        this.folder = folder;
    }

    /** Writes a row for each payer, and returns what the command says. The item of an empty payer has failed. */
    private static String write(Path file, String... payers) {
        return write(file, 0, payers);
    }

    /** @param first the number in the name of the first item */
    private static String write(Path file, int first, String... payers) {
        var rows = new ArrayList<List<Cell>>();
        var origins = new ArrayList<OutputTable.Origin>();
        for (var payer : payers) {
            var item = (first + rows.size()) + ".pdf";
            origins.add(
                    new OutputTable.Origin(rows.size(), item, OutputTable.Lookup.NONE, "", "", "", payer.isEmpty()));
            rows.add(List.of(Cell.of(item), Cell.of(payer), Cell.of(payer.isEmpty() ? "refused" : "")));
        }
        var fields = List.of("item", "payer", "error");
        var said = new ArrayList<String>();
        new TableFile(file).write(
                new OutputTable(fields, fields, rows, 0, false, origins, Map.of("payer", "/payer"), List.of()),
                StoreState.COMPLETE, "t",
                new Listener() {
                    @Override
                    public void say(String message) {
                        said.add(message);
                    }

                    @Override
                    public void warn(String warning) {
                        said.add(warning);
                    }
                });
        return String.join("\n", said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl", "xlsx"})
    void aForeignFileIsKeptAsACopyThatIsNamedAndIsNoInput(String format) throws IOException {
        var file = Files.writeString(folder.resolve("t." + format), "mine");
        var first = Files.writeString(folder.resolve("t.swarm-copy-1." + format), "older");
        var second = folder.resolve("t.swarm-copy-2." + format);

        assertTrue(write(file, "Ada").contains("is kept as " + second));
        assertEquals(List.of("older", "mine"), List.of(Files.readString(first), Files.readString(second)));
        assertTrue(WrittenTable.matches(second));
        assertFalse(write(file, "Ada", "Bob").contains("is kept as"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl", "xlsx"})
    void aRunWithoutAnAnswerLeavesTheFileAlone(String format) throws IOException {
        var file = folder.resolve("t." + format);
        write(file, "Ada");
        var before = Files.readAllBytes(file);

        assertTrue(write(file, "").contains("stays as it is"));
        assertArrayEquals(before, Files.readAllBytes(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl"})
    void theAnswerOfAnItemThatFailsIsKeptOnce(String format) throws IOException {
        var file = folder.resolve("t." + format);
        write(file, "Ada", "Bob");

        assertTrue(write(file, "Ada", "").contains("is kept as"));
        assertTrue(Files.readString(folder.resolve("t.swarm-copy-1." + format)).contains("Bob"));
        assertFalse(write(file, "Ada", "", "").contains("is kept as"));
    }

    @Test
    void aWorkbookWithAMalformedReferenceIsCopied() throws IOException {
        var file = folder.resolve("t.xlsx");
        write(file, "Ada");
        try (var zip = FileSystems.newFileSystem(file)) {
            var sheet = zip.getPath("xl/worksheets/sheet1.xml");
            Files.writeString(sheet, Files.readString(sheet).replace("<autoFilter ref=\"", "<autoFilter ref=\"?"));
        }
        assertTrue(write(file, "Ada", "Bob").contains("is kept as"));
    }

    @Test
    void concurrentUpdatesOfAWorkbookKeepAllRows() throws IOException {
        var file = folder.resolve("t.xlsx");
        try (var commands = Executors.newFixedThreadPool(4)) {
            IntStream.range(0, 4)
                    .mapToObj(command -> CompletableFuture.runAsync(() -> write(file, 2 * command, "Ada", "Bob"),
                            commands))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        try (var workbook = XlsxFile.open(file, Long.MAX_VALUE); var files = Files.list(folder)) {
            assertEquals(1 + 8, workbook.sheet(OutputTable.FIRST_TAB).rows().size());
            assertEquals(List.of(file), files.toList(), "there is neither a copy nor a lock file");
        }
    }

    @Test
    void anOpenWorkbookIsCopiedAndUpdated() throws IOException {
        var file = folder.resolve("t.xlsx");
        write(file, "Ada");
        Files.createFile(folder.resolve(".~lock.t.xlsx#"));

        var said = write(file, "Ada", "Bob");
        assertTrue(said.contains("is kept as") && said.contains("load it again") && said.contains("was updated"), said);
    }

    @Test
    void aReadOnlyFileIsRefusedBeforeTheRun() throws IOException {
        var file = Files.writeString(folder.resolve("t.csv"), "closed");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r--r--"));

        assertThrows(SwarmException.class, () -> new TableFile(file));
    }
}

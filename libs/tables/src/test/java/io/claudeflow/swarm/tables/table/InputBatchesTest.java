package io.claudeflow.swarm.tables.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A long file gives the rows, the notices and the errors that it would give in one piece. */
class InputBatchesTest {
    private static final int ROWS = 3_000;
    @TempDir
    Path folder;

    private static String rows(String pattern, String between) {
        return IntStream.rangeClosed(1, ROWS)
                .mapToObj(at -> pattern.replace("#", at + " café " + "x".repeat(InputBatches.HEAD_SIZE / ROWS)))
                .collect(Collectors.joining(between));
    }

    /** Returns the size of the largest batch. */
    private int assertSame(String text, Charset charset) throws IOException {
        var saved = text.getBytes(charset);
        var expectedNotices = new ArrayList<String>();
        var expected = InputTable.read(saved, null, 2 * ROWS, expectedNotices::add);
        var notices = new ArrayList<String>();
        var rows = new ArrayList<String>();
        var columns = new LinkedHashMap<String, String>();
        var sizes = new ArrayList<Integer>();
        InputBatches.read(Files.write(folder.resolve("table"), saved), null, notices::add, batch -> {
            rows.addAll(batch.rows());
            columns.putAll(batch.columns());
            sizes.add(batch.rows().size());
            assertEquals(expected.semicolons(), batch.semicolons());
        });
        assertEquals(expected.rows(), rows);
        assertEquals(List.copyOf(expected.columns().entrySet()), List.copyOf(columns.entrySet()));
        assertEquals(expectedNotices, notices);
        return sizes.stream().reduce(0, Math::max);
    }

    @Test
    void readsSeparatedValuesInBatches() throws IOException {
        var text = "A title\r\n\r\nname;note;n\r\n" + rows("#;\"two\r\nlines; \"\"quoted\"\"\";1", "\r\n")
                + "\r\nTotal;;9\r\n";
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16, Charset.forName("windows-1252"))) {
            assertTrue(assertSame(text, charset) < ROWS / 2, charset.name());
        }
        assertSame("\uFEFFsep=|\na|b\n" + rows("#|1,2", "\n"), StandardCharsets.UTF_8);
    }

    @Test
    void looksPastAnyNumberOfBlankLines() throws IOException {
        for (int lines : List.of(InputBatches.HEAD_SIZE - 2, 2 * InputBatches.HEAD_SIZE + 5)) {
            assertSame("\n".repeat(lines) + "name;n\n" + rows("#;1", "\n"), StandardCharsets.UTF_8);
            assertSame("\n".repeat(lines) + rows("{\"a\": \"#\"}", "\n"), StandardCharsets.UTF_8);
        }
    }

    @Test
    void readsJsonInBatches() throws IOException {
        assertEquals(1, assertSame(rows("{\"a\": \"#\"}", "\n") + "\n\n{\"late\": 1}", StandardCharsets.UTF_8));
        assertEquals(1, assertSame("[" + rows("{\"a\": \"#\"}", ",") + "]", StandardCharsets.UTF_8));
    }

    @Test
    void readsAFencedTable() throws IOException {
        assertEquals(ROWS, assertSame("Here:\n```csv\na,b\n" + rows("#,1", "\n") + "\n```\n", StandardCharsets.UTF_8));
    }

    @Test
    void namesAFaultNearTheEnd() throws IOException {
        for (var text : List.of("a,b\n" + rows("#,1", "\n") + "\n1,2,3", "a,b\n" + rows("#,1", "\n") + "\n\"open",
                "a,b\n" + rows("#,1", "\n") + "\0", rows("{\"a\": \"#\"}", "\n") + "\nno object",
                "[" + rows("{\"a\": \"#\"}", ",") + "] more")) {
            var file = Files.writeString(folder.resolve("table"), text);
            assertEquals(
                    assertThrows(IllegalArgumentException.class,
                            () -> InputTable.read(Files.readAllBytes(file), null, 2 * ROWS, _ -> {})).getMessage(),
                    assertThrows(IllegalArgumentException.class, () -> InputBatches.read(file, null, _ -> {}, _ -> {}))
                            .getMessage());
        }
    }
}

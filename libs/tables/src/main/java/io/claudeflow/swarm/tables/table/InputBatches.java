package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.documents.text.Encodings;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads an {@link InputTable} of any length, a few rows at a time. Only a workbook, and a table in a Markdown fence, are read in one piece. Blocks. */
public final class InputBatches {
    /** The beginning of a file decides how it is read. A shorter file is read in one piece. */
    static final int HEAD_SIZE = 1 << 20;
    private static final int MAX_FENCED_BYTES = 64 << 20;
    /** An array cannot be much longer. */
    private static final int MAX_WORKBOOK_BYTES = 1 << 30;
    private static final int ANY_ROWS = Integer.MAX_VALUE / 2;
    private static final int MAX_LATER_NOTICES = 9;

    private final Consumer<String> notices;
    private final Consumer<InputTable> receiver;
    private final List<TableRow> rows = new ArrayList<>();
    private @Nullable TableRow header;
    private int laterNotices;

    private InputBatches(Consumer<String> notices, Consumer<InputTable> receiver) {
        this.notices = notices;
        this.receiver = receiver;
    }

    /**
     * Throws IllegalArgumentException with the cause, as {@link InputTable#read} does.
     *
     * @param receiver gets the rows in their order, with all columns so far. It may not keep the list of the rows
     */
    public static void read(Path file, @Nullable String sheet, Consumer<String> notices, Consumer<InputTable> receiver)
            throws IOException {
        byte[] start;
        try (var in = Files.newInputStream(file)) {
            start = in.readNBytes(HEAD_SIZE);
        }
        long size = Files.size(file);
        var doubts = new ArrayList<String>();
        var charset = Encodings.of(file, doubts::add);
        var head = new String(start, charset);
        if (InputTable.isWorkbook(start, sheet) || size <= HEAD_SIZE || size <= MAX_FENCED_BYTES && isFenced(head)) {
            InputTable.require(size <= MAX_WORKBOOK_BYTES,
                    "a workbook is read in one piece, and this one has more than 1 GiB; save it as CSV");
            receiver.accept(InputTable.read(Files.readAllBytes(file), sheet, ANY_ROWS, notices));
            return;
        }
        doubts.forEach(notices);
        try {
            new InputBatches(notices, receiver).readText(file, charset);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static boolean isFenced(String head) {
        return head.lines()
                .filter(line -> !line.isBlank())
                .limit(MarkdownFence.MAX_LINES_OF_PROSE + 1)
                .anyMatch(line -> MarkdownFence.LINE.matcher(line).find());
    }

    private void readText(Path file, Charset charset) throws IOException {
        String head;
        try (var text = new NormalizedText(Files.newBufferedReader(file, charset))) {
            head = head(text);
        }
        try (var text = new NormalizedText(Files.newBufferedReader(file, charset))) {
            if (InputTable.isJson(head)) {
                readJson(head, text);
            } else {
                readCells(head, text);
            }
        }
    }

    /** The beginning of the text, with {@link #HEAD_SIZE} characters after any blank lines. */
    private static String head(Reader text) throws IOException {
        var chunk = new char[HEAD_SIZE];
        var head = "";
        int count;
        while (head.stripLeading().length() < HEAD_SIZE && (count = text.read(chunk)) > 0) {
            head = (head.isBlank() && !head.isEmpty() ? "\n" : head) + new String(chunk, 0, count);
        }
        return head;
    }

    private void readJson(String head, Reader text) {
        var table = new InputTable(new LinkedHashMap<>(), new ArrayList<>(), false, List.of());
        table.addJson(head, text, () -> {
            receiver.accept(table);
            table.rows().clear();
            return true;
        });
        receiver.accept(table);
    }

    private void readCells(String head, Reader text) {
        var csv = CsvReader.of(CsvReader.Content.TEXT, head);
        csv.read(text, row -> {
            // The header and the row of units are recognized by the rows below them.
            if (rows.size() == 2 * TextColumns.SAMPLE_ROWS) {
                passOn(csv.separator());
            }
            return rows.add(row);
        });
        passOn(csv.separator());
    }

    private void passOn(char separator) {
        if (header == null) {
            var first = TextColumns.of(rows, separator);
            header = first.header();
            InputTable.require(!first.data().isEmpty(), "it has no row below its header");
            receiver.accept(InputTable.of(first, header.width(), notices));
        } else {
            var batch = new TextColumns(List.of(), header, rows, separator);
            DoubtfulRows.notices(batch, false)
                    .stream()
                    .filter(_ -> laterNotices++ < MAX_LATER_NOTICES)
                    .forEach(notices);
            receiver.accept(InputTable.of(batch, header.width()));
        }
        rows.clear();
    }
}

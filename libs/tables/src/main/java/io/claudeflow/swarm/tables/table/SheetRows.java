package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.documents.sheet.Sheet;
import io.claudeflow.swarm.documents.sheet.Workbook;
import io.claudeflow.swarm.tables.xlsx.Grid;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the table on one sheet of an Excel workbook. */
final class SheetRows {
    private static final int MAX_TITLES = 12;
    private static final int MAX_NAMED = 5;
    private static final long MAX_CHARS = 64 << 20;

    private SheetRows() {}

    /**
     * Throws IllegalArgumentException with the cause.
     *
     * @param name of the sheet, or its number from 1; null: the only visible one with rows
     */
    static TextColumns read(byte[] saved, @Nullable String name, int maxRows, Consumer<String> notices) {
        try {
            var file = Files.createTempFile("swarm-", ".xlsx");
            try (var workbook = new Workbook(Files.write(file, saved))) {
                return read(workbook, name, maxRows, notices);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("it is damaged, or no Excel workbook ("
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("")
                    + "); save it as .xlsx or CSV", e);
        }
    }

    private static TextColumns read(Workbook workbook, @Nullable String name, int maxRows, Consumer<String> notices)
            throws IOException {
        var tabs = workbook.tabs();
        var names = tabs.stream().map(Workbook.Tab::name).collect(Collectors.joining(", "));
        for (var tab : name == null ? withRows(workbook, notices) : List.of(named(tabs, name, names))) {
            var sheet = workbook.readWithValues(tab, maxRows + TextColumns.SAMPLE_ROWS, MAX_CHARS);
            if (sheet.truncated() && sheet.rows().size() <= maxRows + TextColumns.SAMPLE_ROWS) {
                throw new IllegalArgumentException(
                        "the sheet " + tab.name() + " has more than " + (MAX_CHARS >> 20)
                                + " MiB of text, and a sheet is read in one piece; save it as CSV, which swarm extract reads at any size");
            }
            if (!sheet.rows().isEmpty()) {
                return table(sheet, notices);
            }
        }
        throw new IllegalArgumentException(
                (name == null ? "it is empty" : "the sheet " + name + " is empty") + "; its sheets are " + names);
    }

    /** Returns the one visible sheet that has a row below its first one, or else all visible sheets. To read one of several would lose rows. */
    private static List<Workbook.Tab> withRows(Workbook workbook, Consumer<String> notices) throws IOException {
        var filled = new ArrayList<Workbook.Tab>();
        for (var tab : workbook.tabs().size() > 1 ? workbook.tabs() : List.<Workbook.Tab>of()) {
            if (workbook.isWrittenSources(tab) || workbook.read(tab, 2, MAX_CHARS).rows().size() < 2) {
                continue;
            }
            if (tab.hidden()) {
                notices.accept("the hidden sheet " + tab.name() + " is not read; --sheet chooses it");
            } else {
                filled.add(tab);
            }
        }
        InputTable.require(filled.size() < 2,
                "several of its sheets have rows: "
                        + filled.stream().map(Workbook.Tab::name).collect(Collectors.joining(", "))
                        + "; choose one with --sheet NAME");
        return filled.isEmpty() ? workbook.tabs().stream().filter(tab -> !tab.hidden()).toList() : filled;
    }

    private static Workbook.Tab named(List<Workbook.Tab> tabs, String name, String names) {
        return tabs.stream()
                .filter(tab -> tab.name().strip().equalsIgnoreCase(name.strip()))
                .findFirst()
                .or(() -> tabs.stream().filter(tab -> name.equals(String.valueOf(tabs.indexOf(tab) + 1))).findFirst())
                .orElseThrow(
                        () -> new IllegalArgumentException("--sheet is '" + name + "', but its sheets are " + names));
    }

    /** Leaves out the columns that are empty, such as a margin on the left. All rows then have the same number of cells. */
    private static TextColumns table(Sheet sheet, Consumer<String> notices) {
        sheet.formulaWarnings().forEach(notices);
        long hidden = sheet.rows().stream().filter(Sheet.Row::hidden).count();
        if (hidden > 0) {
            notices.accept("the sheet hides or filters out " + hidden + " of its rows, and they are items too");
        }
        if (!sheet.hiddenColumns().isEmpty()) {
            notices.accept("the sheet hides " + sheet.hiddenColumns().size() + " of its columns ("
                    + sheet.hiddenColumns()
                            .stream()
                            .limit(MAX_NAMED)
                            .map(Grid::columnLetters)
                            .collect(Collectors.joining(", "))
                    + (sheet.hiddenColumns().size() > MAX_NAMED ? ", …" : "")
                    + "), and they are part of the items too");
        }
        var rows = sheet.rows().stream().map(row -> new TableRow(row.number(), row.cells(), row.values())).toList();
        int width = rows.stream().mapToInt(TableRow::width).max().orElse(0);
        var used = IntStream.range(0, width)
                .filter(column -> rows.stream().anyMatch(row -> !row.cell(column).isBlank()))
                .boxed()
                .toList();
        var regular = rows.stream()
                .map(row -> row.only(used))
                .toList();
        int header = header(regular.subList(0, Math.min(regular.size(), TextColumns.SAMPLE_ROWS)));
        var above = rows.get(header);
        var groups = sheet.wideCells().stream().filter(wide -> wide.rowNumber() == above.line()).toList();
        if (header + 2 >= rows.size() || groups.isEmpty() || !namesTheColumnsOf(groups, rows.get(header + 1))) {
            return new TextColumns(regular.subList(0, header), regular.get(header),
                    regular.subList(header + 1, rows.size()), ',');
        }
        var below = rows.get(header + 1);
        notices.accept("the lines " + above.line() + " and " + below.line() + " are read as one header");
        var headings = used.stream().map(column -> {
            int first = groups.stream()
                    .filter(wide -> wide.firstColumn() <= column && column <= wide.lastColumn())
                    .mapToInt(Sheet.WideCell::firstColumn)
                    .findFirst()
                    .orElse(column);
            return Stream.of(above.cell(first), below.cell(column)).distinct().collect(Collectors.joining(" "));
        }).toList();
        return new TextColumns(regular.subList(0, header), new TableRow(above.line(), headings),
                regular.subList(header + 2, rows.size()), ',');
    }

    /** Whether the row has a cell below each column of the merged headings. */
    private static boolean namesTheColumnsOf(List<Sheet.WideCell> groups, TableRow row) {
        return groups.stream()
                .flatMapToInt(wide -> IntStream.rangeClosed(wide.firstColumn(), wide.lastColumn()))
                .noneMatch(column -> row.cell(column).isBlank());
    }

    /** A title fills at most half of the usual columns. A block such as "Customer: ACME" may fill more, but an empty row and a full row of names follow it. */
    private static int header(List<TableRow> rows) {
        int usual = rows.stream()
                .collect(Collectors.groupingBy(TableRow::width, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.<Integer, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .orElseThrow()
                .getKey();
        int firstFull = IntStream.range(0, rows.size())
                .filter(at -> rows.get(at).width() >= usual)
                .findFirst()
                .orElse(0);
        if (firstFull > 0 && firstFull < MAX_TITLES && rows.get(firstFull).line() > rows.get(firstFull - 1).line() + 1
                && rows.get(firstFull)
                        .cells()
                        .stream()
                        .limit(usual)
                        .noneMatch(cell -> cell.isBlank() || Numbers.isNumber(cell))) {
            return firstFull;
        }
        return IntStream.range(0, rows.size()).filter(at -> 2 * rows.get(at).width() > usual).findFirst().orElse(0);
    }
}

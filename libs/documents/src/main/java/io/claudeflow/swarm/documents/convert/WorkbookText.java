package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.sheet.Sheet;
import io.claudeflow.swarm.documents.sheet.Workbook;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes each sheet of an Excel workbook as a table. Tika would write dates such as 3/4/21, and lose the digits of long numbers. */
final class WorkbookText {
    static final String HIDDEN_ROW = "[hidden row] ";
    static final String HIDDEN_COLUMN = "[hidden column] ";

    private WorkbookText() {}

    /** A hidden row is marked in its first cell, and a hidden column in its first cell with a text, which is usually its heading. */
    private static List<List<String>> cells(Sheet sheet) {
        var rows = new ArrayList<List<String>>();
        var unmarked = new ArrayList<>(sheet.hiddenColumns());
        for (var row : sheet.rows()) {
            var begun = unmarked.stream().filter(column -> !row.cell(column).isBlank()).toList();
            var cells = row.hidden() || !begun.isEmpty() ? new ArrayList<>(row.cells()) : row.cells();
            begun.forEach(column -> cells.set(column, HIDDEN_COLUMN + cells.get(column)));
            unmarked.removeAll(begun);
            if (row.hidden()) {
                cells.set(0, HIDDEN_ROW + cells.getFirst());
            }
            rows.add(cells);
        }
        return rows;
    }

    /** @param formulasShown runs if cells have their formulas in place of results */
    static String read(Path file, SkippedContent skipped, Findings warnings, Runnable formulasShown)
            throws IOException {
        var text = new MarkdownText();
        try (var workbook = new Workbook(file)) {
            for (var tab : workbook.tabs()) {
                var sheet = workbook.read(tab, Integer.MAX_VALUE, Conversion.MAX_TEXT_CHARS - text.length());
                if (sheet.truncated()) {
                    throw UnreadableException.tooMuchText();
                }
                if (!sheet.rows().isEmpty() || !sheet.notes().isEmpty()) {
                    text.breakLine(2);
                    text.append("## " + tab.name() + (tab.hidden() ? " (hidden)" : ""));
                    text.table(cells(sheet));
                    text.append(String.join("\n", sheet.notes()));
                }
                sheet.formulaWarnings().stream().map(Gaps::possible).forEach(warnings);
                if (!sheet.hiddenColumns().isEmpty()) {
                    warnings.changed(ReadingChange.HIDDEN_CELLS);
                }
                if (sheet.showsFormulas()) {
                    formulasShown.run();
                }
            }
            workbook.embeddedFiles().forEach(skipped::file);
            workbook.charts().forEach(skipped::picture);
        }
        return text.toString();
    }
}

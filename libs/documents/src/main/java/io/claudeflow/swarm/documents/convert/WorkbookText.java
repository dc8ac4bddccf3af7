package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.sheet.Sheet;
import io.claudeflow.swarm.documents.sheet.Workbook;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes each sheet of an Excel workbook as a table. Tika would write dates such as 3/4/21, and lose the digits of long numbers. */
final class WorkbookText {
    private WorkbookText() {}

    private static List<String> cells(Sheet.Row row) {
        var first = row.cells().getFirst();
        return row.hidden()
                ? Stream.concat(Stream.of("[hidden row] " + first), row.cells().stream().skip(1)).toList()
                : row.cells();
    }

    /** @param formulasShown runs if cells have their formulas in place of results */
    static String read(Path file, SkippedContent skipped, Consumer<String> warnings, Runnable formulasShown)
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
                    text.table(sheet.rows().stream().map(WorkbookText::cells).toList());
                    text.append(String.join("\n", sheet.notes()));
                }
                sheet.formulaWarnings().forEach(warnings);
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

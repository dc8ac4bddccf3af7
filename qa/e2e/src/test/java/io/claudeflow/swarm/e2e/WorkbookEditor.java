package io.claudeflow.swarm.e2e;

import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.Value;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Changes and reads the cells of a workbook's first sheet, as a person does. The headings are row 0. */
record WorkbookEditor(Path path) {
    private static final long HEAP = 64L << 20;

    void type(int row, String heading, Value value) throws IOException {
        var saved = new ByteArrayOutputStream();
        try (var file = XlsxFile.open(path, HEAP)) {
            var sheet = file.sheet(OutputTable.FIRST_TAB);
            sheet.set(sheet.row(row), column(sheet, heading), value);
            file.write(saved);
        }
        Files.write(path, saved.toByteArray());
    }

    String cell(int row, String heading) throws IOException {
        try (var file = XlsxFile.open(path, HEAP)) {
            var sheet = file.sheet(OutputTable.FIRST_TAB);
            return sheet.row(row).value(column(sheet, heading)).normal().text();
        }
    }

    private static int column(Grid sheet, String heading) {
        var headings = sheet.row(0);
        return IntStream.range(0, headings.width())
                .filter(at -> headings.value(at).text().equals(heading))
                .findFirst()
                .orElseThrow();
    }
}

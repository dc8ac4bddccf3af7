package io.claudeflow.swarm.documents.sheet;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xssf.streaming.SXSSFWorkbook;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** Writes a table as an .xlsx file with one sheet. A text is never taken for a formula, a number or a date. */
public final class WorkbookWriter {
    /** Excel refuses a workbook with a longer cell. */
    private static final int MAX_CELL_CHARS = 32_767;
    private static final int MIN_COLUMN_CHARS = 8;
    private static final int MAX_COLUMN_CHARS = 60;
    private static final int UNITS_PER_CHAR = 256;
    private static final int MEASURED_ROWS = 100;
    /** What XML cannot hold, and what Excel would take for the escape of such a character. */
    private static final Pattern ESCAPED = Pattern
            .compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}]|_(?=x\\p{XDigit}{4}_)");

    private WorkbookWriter() {}

    /** @param rows each cell is a Double, a Boolean, or else text */
    public static void write(List<String> headings, List<List<Object>> rows, OutputStream out,
            Consumer<String> warnings) throws IOException {
        try (var workbook = new SXSSFWorkbook(new XSSFWorkbook(), MEASURED_ROWS, false, true)) {
            // With the default, which is always Zip64, some programs take the file for damaged.
            workbook.setZip64Mode(Zip64Mode.AsNeeded);
            var sheet = workbook.createSheet("Answers");
            var bold = workbook.createFont();
            bold.setBold(true);
            var style = workbook.createCellStyle();
            style.setFont(bold);
            var header = sheet.createRow(0);
            for (int column = 0; column < headings.size(); column++) {
                set(header.createCell(column), headings.get(column), warnings);
                header.getCell(column).setCellStyle(style);
                sheet.setColumnWidth(column, UNITS_PER_CHAR * width(headings.get(column), rows, column));
            }
            for (var values : rows) {
                var row = sheet.createRow(sheet.getLastRowNum() + 1);
                for (int column = 0; column < values.size(); column++) {
                    set(row.createCell(column), values.get(column), warnings);
                }
            }
            sheet.createFreezePane(0, 1);
            sheet.setAutoFilter(new CellRangeAddress(0, rows.size(), 0, headings.size() - 1));
            workbook.write(out);
        }
    }

    private static int width(String heading, List<List<Object>> rows, int column) {
        int longest = rows.stream()
                .limit(MEASURED_ROWS)
                .mapToInt(row -> row.get(column).toString().length())
                .reduce(heading.length(), Math::max);
        return Math.clamp(longest + 2L, MIN_COLUMN_CHARS, MAX_COLUMN_CHARS);
    }

    private static void set(Cell cell, Object value, Consumer<String> warnings) {
        switch (value) {
            case Double number -> cell.setCellValue(number);
            case Boolean truth -> cell.setCellValue(truth);
            default -> {
                var text = ESCAPED.matcher(value.toString())
                        .replaceAll(found -> "_x%04X_".formatted((int) found.group().charAt(0)));
                if (text.length() > MAX_CELL_CHARS) {
                    text = text.substring(0, text.offsetByCodePoints(MAX_CELL_CHARS, -1)) + "…";
                    warnings.accept("the cell " + cell.getAddress()
                            + " is cut to Excel's limit of 32,767 characters; a .csv or .jsonl file has all of it");
                }
                if (!text.isEmpty()) {
                    cell.setCellValue(text);
                }
            }
        }
    }
}

package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.sheet.ExactFormats;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import org.apache.poi.hssf.eventusermodel.HSSFEventFactory;
import org.apache.poi.hssf.eventusermodel.HSSFRequest;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.ColumnInfoRecord;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;

/** Prepares an .xls file for Tika, which writes numbers as their formats round them, and cannot mark hidden rows, columns and sheets. */
final class BinarySheets {
    private boolean hides;

    private BinarySheets() {}

    /** Replaces each number that its format rounds with a text that has all digits. */
    static void restoreDigits(Path file) throws IOException {
        var rewritten = new ByteArrayOutputStream();
        try (var in = Files.newInputStream(file); var workbook = new HSSFWorkbook(in)) {
            var formats = new ExactFormats(workbook.getInternalWorkbook().isUsing1904DateWindowing());
            var texts = new LinkedHashMap<Cell, String>();
            workbook.forEach(sheet -> sheet.forEach(row -> row.forEach(cell -> {
                if (hasNumber(cell)) {
                    formats.restored(cell).ifPresent(text -> texts.put(cell, text));
                }
            })));
            if (texts.isEmpty()) {
                return;
            }
            // A formula stays, and gets the text as its result.
            texts.forEach(Cell::setCellValue);
            workbook.write(rewritten);
        } catch (IOException | RuntimeException e) {
            // Tika reads the file next. It knows older versions too, and reports encryption and damage.
            return;
        }
        Files.write(file, rewritten.toByteArray());
    }

    private static boolean hasNumber(Cell cell) {
        return (cell.getCellType() == CellType.FORMULA
                ? cell.getCachedFormulaResultType()
                : cell.getCellType()) == CellType.NUMERIC;
    }

    static void check(Path file, Findings findings) {
        var sheets = new BinarySheets();
        var request = new HSSFRequest();
        request.addListenerForAllRecords(entry -> sheets.hides |= entry instanceof RowRecord row && row.getZeroHeight()
                || entry instanceof ColumnInfoRecord column && column.getHidden()
                || entry instanceof BoundSheetRecord tab && (tab.isHidden() || tab.isVeryHidden()));
        try (var container = new POIFSFileSystem(file.toFile())) {
            new HSSFEventFactory().processWorkbookEvents(request, container);
        } catch (IOException | RuntimeException e) {
            // Tika reads the file next. It knows older versions too, and reports encryption and damage.
            return;
        }
        if (sheets.hides) {
            findings.accept("the workbook hides rows, columns or sheets, and the model got them like the others;"
                    + " save it as .xlsx to have them marked");
            findings.changed(ReadingChange.HIDDEN_CELLS);
        }
    }
}

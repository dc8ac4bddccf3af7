package io.claudeflow.swarm.documents.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.documents.book.Book;
import io.claudeflow.swarm.documents.book.Draft;
import io.claudeflow.swarm.documents.book.Mark;
import io.claudeflow.swarm.documents.book.StoreState;
import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.documents.xlsx.NotUpdatableException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.util.AreaReference;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/reference/output-files.md. The columns A to E are item, payer, total, confirmed and the key. */
class WorkbookUpdateTest {
    private static final long HEAP = 50_000_000;
    private static final String A = "a Ada 11";
    private static final String B = "b Bob 12";
    private static final String C = "c Cyd 13";
    private static final String D = "d Dan 14";

    private Path file = Path.of("");

    @BeforeEach
    void writeThreeRows(@TempDir Path folder) throws IOException {
        file = folder.resolve("t.xlsx");
        try (var out = Files.newOutputStream(file)) {
            TableFormat.XLSX.write(table(A, B, C), out, _ -> {});
        }
    }

    /** Each item is its name, its payer and its total, of which the last two are its content. One that has only a name has failed. */
    private static OutputTable table(String... items) {
        var rows = new ArrayList<List<JsonCells.Cell>>();
        var origins = new ArrayList<OutputTable.Origin>();
        for (var item : items) {
            var words = item.split(" ", -1);
            boolean failed = words.length == 1;
            origins.add(new OutputTable.Origin(rows.size(), words[0], OutputTable.Lookup.NONE,
                    failed ? "" : words[1] + words[2], "", "", failed));
            rows.add(List.of(JsonCells.Cell.of(words[0]), failed ? JsonCells.Cell.EMPTY : JsonCells.Cell.of(words[1]),
                    failed ? JsonCells.Cell.EMPTY : new JsonCells.Cell(words[2], JsonCells.Type.NUMBER)));
        }
        var fields = List.of("item", "payer", "total");
        return new OutputTable(fields, fields, rows, 0, false, origins, Map.of("payer", "/payer", "total", "/total"),
                List.of());
    }

    private String update(String... items) throws IOException {
        return update(WorkbookDrafts.of(table(items)), StoreState.COMPLETE);
    }

    private String update(List<Draft> drafts, StoreState store) throws IOException {
        var bytes = new ByteArrayOutputStream();
        Book.Report report;
        try (var book = Book.open(file, HEAP)) {
            report = book.write(drafts, store, bytes);
        }
        Files.write(file, bytes.toByteArray());
        return report.notices() + " " + report.warnings() + (report.toCheck() ? " TO_CHECK" : "")
                + (report.loss() == null ? "" : " COPY");
    }

    private XSSFWorkbook open() throws IOException {
        return new XSSFWorkbook(new ByteArrayInputStream(Files.readAllBytes(file)));
    }

    private void edit(Consumer<XSSFSheet> change) throws IOException {
        try (var workbook = open(); var out = Files.newOutputStream(file)) {
            change.accept(workbook.getSheetAt(0));
            workbook.write(out);
        }
    }

    private static XSSFCell cell(XSSFSheet sheet, String address) {
        var at = new CellReference(address);
        var row = sheet.getRow(at.getRow()) == null ? sheet.createRow(at.getRow()) : sheet.getRow(at.getRow());
        return row.getCell(at.getCol(), Row.MissingCellPolicy.CREATE_NULL_AS_BLANK);
    }

    /** A formula is shown in place of its result. */
    private static String text(XSSFCell cell) {
        var formatter = new DataFormatter();
        formatter.setUseCachedValuesForFormulaCells(false);
        return formatter.formatCellValue(cell);
    }

    /** Exchanges the values of two cells. */
    private static void swap(XSSFSheet sheet, String one, String other) {
        var texts = List.of(text(cell(sheet, other)),
                text(cell(sheet, one)));
        for (int at = 0; at < 2; at++) {
            var cell = cell(sheet, at == 0 ? one : other);
            if (texts.get(at).matches("[0-9]+")) {
                cell.setCellValue(Double.parseDouble(texts.get(at)));
            } else {
                cell.setCellValue(texts.get(at));
            }
        }
    }

    /** The cells below the headings that are neither empty nor keys, with their marks. */
    private List<String> rows() throws IOException {
        try (var workbook = open()) {
            var sheet = workbook.getSheetAt(0);
            return IntStream.rangeClosed(1, sheet.getLastRowNum())
                    .mapToObj(row -> IntStream.range(0, 10)
                            .mapToObj(column -> shown(cell(sheet, new CellReference(row, column).formatAsString())))
                            .filter(text -> !text.isEmpty() && !text.matches("k\\p{XDigit}{12}"))
                            .collect(Collectors.joining(" ")))
                    .toList();
        }
    }

    private static String shown(XSSFCell cell) {
        var colour = cell.getCellStyle().getFillForegroundXSSFColor();
        var text = text(cell).replaceFirst("[:,].*", "");
        for (var mark : Mark.values()) {
            if (colour != null && ("FF" + mark.colour()).equals(colour.getARGBHex())) {
                return text + "[" + mark + "]";
            }
        }
        return text;
    }

    private List<String> edits() {
        return WorkbookEdits.read(file, HEAP, _ -> {})
                .stream()
                .map(edit -> edit.item() + edit.path() + "=" + edit.value().text())
                .toList();
    }

    @Test
    void aChangedCellStaysAndIsToCheckOnceItsDocumentHasChanged() throws IOException {
        edit(sheet -> cell(sheet, "C3").setCellValue(99));
        assertEquals(List.of("b/total=99"), edits());
        update(A, B, C, D);
        assertEquals(List.of(A, "b Bob 99[CHANGED]", C, D), rows());

        assertTrue(update(A, "b Bea 20", C, D).endsWith("C3] TO_CHECK COPY"));
        assertEquals(List.of(A, "b[TO_CHECK] Bea 99[TO_CHECK]", C, D), rows());
        assertEquals(List.of(), edits(), "it is no correction of the new document");
    }

    @Test
    void goneAndFailedItemsKeepTheirValuesUntilTheyAreBack() throws IOException {
        update("b", C);
        assertEquals(List.of("a[EARLIER] Ada 11 not in the last run", "b[TO_CHECK] Bob 12 the item has failed", C),
                rows());
        update(A, B, C);
        assertEquals(List.of(A, B, C), rows());
    }

    @Test
    void aRenamedFileKeepsItsRow() throws IOException {
        edit(sheet -> cell(sheet, "F2").setCellValue("paid"));
        update(B, C, "z Ada 11");
        assertEquals(List.of("z Ada 11 paid", B, C), rows());
    }

    @Test
    void filesThatHaveExchangedTheirNamesKeepTheirRows() throws IOException {
        edit(sheet -> cell(sheet, "F2").setCellValue("paid"));
        update("a Dan 14", "b Ada 11", "c Bob 12", "d Cyd 13");
        assertEquals(List.of("b Ada 11 paid", "c Bob 12", "d Cyd 13", "a Dan 14"), rows());
    }

    @Test
    void anotherDocumentUnderTheSameNameIsNamed() throws IOException {
        edit(sheet -> cell(sheet, "F2").setCellValue("paid"));
        var said = update("a Eve 15", "b Fay 16", C);
        assertEquals(List.of("a Eve 15 paid", "b Fay 16", C), rows());
        assertTrue(said.contains("still fit: row 2,") && said.contains("their files: row 3]"), said);
        assertTrue(said.endsWith("of their own: row 2, row 3] COPY"), said);
        assertTrue(update("a Eve 15", "b Fay 17", C).endsWith("their files: row 3] []"));
    }

    @Test
    void aRepeatedValueIsOnlyCorrectedToNothingIfNoRowShowsIt() throws IOException {
        update(A, B, C, "twin Ada 11");
        edit(sheet -> cell(sheet, "C5").setCellValue(0));
        assertEquals(List.of(), edits());
        edit(sheet -> cell(sheet, "C5").setBlank());
        assertEquals(List.of(), edits());
        edit(sheet -> cell(sheet, "C2").setCellValue(99));
        assertEquals(List.of("a/total=99"), edits());
        edit(sheet -> cell(sheet, "C2").setBlank());
        assertEquals(List.of("a/total="), edits());
    }

    @Test
    void theRowsOfAListThatIsNoLongerAskedForKeepTheirValues() throws IOException {
        var fields = List.of("item", "payer", "total", "lines.part");
        var parts = List.of("bolt", "nut");
        var rows = parts.stream()
                .map(part -> Stream.concat(table(A).rows().getFirst().stream(), Stream.of(JsonCells.Cell.of(part)))
                        .toList())
                .toList();
        var origins = parts.stream()
                .map(part -> new OutputTable.Origin(0, "a", OutputTable.Lookup.NONE, "Ada11",
                        "/lines/" + parts.indexOf(part), "{\"part\":\"" + part + "\"}", false))
                .toList();
        try (var out = Files.newOutputStream(file)) {
            TableFormat.XLSX.write(new OutputTable(fields, fields, rows, 0, false, origins,
                    Map.of("payer", "/payer", "total", "/total", "lines.part", "/lines/*/part"), List.of()), out,
                    _ -> {});
        }
        update("a Ada 12", B);
        assertEquals(List.of("a Ada 12 bolt", "a Ada 12 nut", B), rows());
        edit(sheet -> cell(sheet, "D3").setCellValue("pin"));
        assertEquals("{\"part\":\"nut\"}", WorkbookEdits.read(file, HEAP, _ -> {}).getFirst().element());
    }

    @Test
    void aPivotTableCoversTheNewRowsAndAsksToBeRefreshed() throws IOException {
        edit(sheet -> sheet.getWorkbook()
                .createSheet()
                .createPivotTable(new AreaReference("A1:C4", null), new CellReference("A1"), sheet)
                .getPivotCacheDefinition()
                .getCTPivotCacheDefinition()
                .setRefreshOnLoad(false));
        update(A, B, C, D);
        try (var zip = new ZipFile(file.toFile())) {
            var cache = new String(
                    zip.getInputStream(zip.getEntry("xl/pivotCache/pivotCacheDefinition1.xml")).readAllBytes(),
                    StandardCharsets.UTF_8);
            assertTrue(cache.contains("ref=\"A1:C5\"") && cache.contains("refreshOnLoad=\"1\""), cache);
        }
    }

    @Test
    void aSumGrowsBelowARowThatAPersonHasInsertedAtTheTop() throws IOException {
        edit(sheet -> {
            sheet.shiftRows(1, 3, 1);
            cell(sheet, "C2").setCellValue("EUR");
            cell(sheet, "C6").setCellFormula("SUM(C3:C5)");
        });
        update(A, B, C, D);
        try (var workbook = open()) {
            assertEquals("SUM(C3:C6)", cell(workbook.getSheetAt(0), "C7").getCellFormula());
        }
    }

    @Test
    void aRemovedConfirmationIsOfferedUntilItIsStored() throws IOException {
        Files.copy(Path.of("src/test/resources/golden/workbook-1.xlsx"), file, StandardCopyOption.REPLACE_EXISTING);
        edit(sheet -> sheet.forEach(row -> row.forEach(cell -> {
            if (cell.toString().equals("x")) {
                cell.setBlank();
            }
        })));
        var withdrawn = edits();
        assertFalse(withdrawn.isEmpty());
        update(WorkbookDrafts.of(table(A)), new StoreState(_ -> false, false));
        assertEquals(withdrawn, edits());
        update(A);
        assertEquals(List.of(), edits());
    }

    @Test
    void aSortMayLeaveOutTheHiddenKeys() throws IOException {
        edit(sheet -> {
            List.of("A", "B", "C").forEach(column -> swap(sheet, column + 2, column + 4));
            cell(sheet, "C2").setCellValue(99);
        });
        assertEquals(List.of("c/total=99"), edits());
        update(A, B, C, D);
        assertEquals(List.of("c Cyd 99[CHANGED]", B, A, D), rows());
    }

    @Test
    void columnsMayBeMovedAndRenamedAndTheSheetToo() throws IOException {
        edit(sheet -> {
            IntStream.rangeClosed(1, 4).forEach(row -> swap(sheet, "B" + row, "C" + row));
            cell(sheet, "C1").setCellValue("Kunde");
            sheet.getWorkbook().setSheetName(0, "Januar");
        });
        assertEquals(List.of(), edits());
        update(A, B, C, D);
        assertEquals(List.of("a 11 Ada", "b 12 Bob", "c 13 Cyd", "d 14 Dan"), rows());
    }

    @Test
    void deletedRowsAndColumnsStayOutAndAreNamed() throws IOException {
        edit(sheet -> {
            sheet.forEach(row -> row.removeCell(row.getCell(1)));
            sheet.removeRow(sheet.getRow(2));
        });
        assertEquals(List.of(), edits());
        var said = update(A, B, C, D);
        assertEquals(List.of("a 11", "", "c 13", "d 14"), rows());
        assertTrue(said.contains("would have them: b") && said.contains("headings again: payer"), said);

        edit(sheet -> cell(sheet, "B1").setCellValue("payer"));
        update(A, B, C, D);
        assertEquals(List.of(A, "", C, D), rows());
    }

    @Test
    void newRowsGetTheFormulasAndGoAboveTheSum() throws IOException {
        edit(sheet -> {
            cell(sheet, "F1").setCellValue("gross");
            IntStream.rangeClosed(2, 4).forEach(row -> cell(sheet, "F" + row).setCellFormula("C" + row + "/C$5"));
            cell(sheet, "C5").setCellFormula("SUM(C2:C4)");
        });
        update(A, B, C, D);
        assertEquals(List.of(A + " C2/C$6", B + " C3/C$6", C + " C4/C$6", D + " C5/C$6", "SUM(C2"), rows());
        try (var workbook = open()) {
            assertEquals("SUM(C2:C5)", cell(workbook.getSheetAt(0), "C6").getCellFormula());
        }
    }

    /** It was edited in LibreOffice and then updated, and has two stored corrections and a confirmed row. */
    @Test
    void theGoldenWorkbookIsUpdated() throws IOException {
        Files.copy(Path.of("src/test/resources/golden/workbook-1.xlsx"), file, StandardCopyOption.REPLACE_EXISTING);
        edit(sheet -> cell(sheet, "C3").setCellValue(1));
        assertEquals(List.of("in/d.txt/total=1"), edits());
        update(A);
        assertEquals("in/a.txt[EARLIER] Completed 99[CHANGED] C5*2 Ada not in the last run", rows().get(3));
        assertEquals("a 11 C8*2 Ada", rows().get(6));
    }

    @Test
    void aLongNumberShowsAllItsDigits() throws IOException {
        update(A, B, C, "d Dan 4006381333931");
        try (var workbook = open()) {
            assertEquals("0", cell(workbook.getSheetAt(0), "C5").getCellStyle().getDataFormatString());
        }
    }

    @Test
    void aWorkbookThatIsTooLargeOrHasADamagedRecordIsNotUpdated() throws IOException {
        assertThrows(NotUpdatableException.class, () -> Book.open(file, 1_000));
        edit(sheet -> sheet.getWorkbook().getSheet(OwnParts.RECORD_SHEET).getRow(1).createCell(0).setCellValue("AAAA"));
        assertThrows(NotUpdatableException.class, () -> update(A));
        assertEquals(List.of(), edits());
    }
}

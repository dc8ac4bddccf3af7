package io.claudeflow.swarm.documents.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.documents.book.Book;
import io.claudeflow.swarm.documents.book.Draft;
import io.claudeflow.swarm.documents.book.Mark;
import io.claudeflow.swarm.documents.book.StoreState;
import io.claudeflow.swarm.documents.book.Subject;
import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.documents.xlsx.NotUpdatableException;
import io.claudeflow.swarm.documents.xlsx.XlsxFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipFile;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.util.AreaReference;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFClientAnchor;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** docs/reference/output-files.md. The columns A to E are item, payer, total, confirmed and the key. */
class WorkbookUpdateTest {
    private static final long HEAP = 50_000_000;
    private static final String A = "a Ada 11";
    private static final String B = "b Bob 12";
    private static final String C = "c Cyd 13";
    private static final String D = "d Dan 14";
    private static final StoreState SCRIPT = new StoreState(_ -> true, true, false, _ -> false);
    private static final StoreState REDONE = new StoreState(_ -> true, true, true, _ -> true);

    private Path file = Path.of("");

    @BeforeEach
    void writeThreeRows(@TempDir Path folder) throws IOException {
        file = folder.resolve("t.xlsx");
        create(table(A, B, C));
    }

    /** Each item is its name, its payer and its total, of which the last two are its content unless a fourth word is. One that has only a name has failed. */
    private static OutputTable table(String... items) {
        var rows = new ArrayList<List<JsonCells.Cell>>();
        var origins = new ArrayList<OutputTable.Origin>();
        for (var item : items) {
            var words = item.split(" ", -1);
            boolean failed = words.length == 1;
            origins.add(new OutputTable.Origin(rows.size(), words[0], OutputTable.Lookup.NONE,
                    failed ? "" : words.length > 3 ? words[3] : words[1] + words[2], "", "", failed));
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

    private String note(String address) throws IOException {
        try (var workbook = open()) {
            return cell(workbook.getSheetAt(0), address).getCellComment().getString().getString();
        }
    }

    /** The JSON of the hidden sheet. */
    private String record() throws IOException {
        try (var workbook = open()) {
            var base64 = text(cell(workbook.getSheet(OwnParts.RECORD_SHEET), "A2"));
            return new String(new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(base64)))
                    .readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The item A with a row for each part. */
    private static OutputTable lines(String... parts) {
        var fields = List.of("item", "payer", "total", "lines.part");
        var rows = Stream.of(parts)
                .map(part -> Stream.concat(table(A).rows().getFirst().stream(), Stream.of(JsonCells.Cell.of(part)))
                        .toList())
                .toList();
        var origins = IntStream.range(0, parts.length)
                .mapToObj(at -> new OutputTable.Origin(0, "a", OutputTable.Lookup.NONE, "Ada11", "/lines/" + at,
                        "{\"part\":\"" + parts[at] + "\"}", false))
                .toList();
        return new OutputTable(fields, fields, rows, 0, false, origins,
                Map.of("payer", "/payer", "total", "/total", "lines.part", "/lines/*/part"), List.of());
    }

    private void create(OutputTable table) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            TableFormat.XLSX.write(table, out, _ -> {});
        }
    }

    private List<String> edits() {
        return WorkbookEdits.read(file, HEAP, _ -> Set.of(), _ -> {})
                .stream()
                .map(edit -> edit.item() + edit.path() + "=" + edit.value().text())
                .toList();
    }

    @Test
    void aChangedCellStaysAndIsToCheckOnceItsItemHasChanged() throws IOException {
        edit(sheet -> cell(sheet, "C3").setCellValue(99));
        assertEquals(List.of("b/total=99"), edits());
        update(A, B, C, D);
        assertEquals(List.of(A, "b Bob 99[CHANGED]", C, D), rows());

        assertTrue(update(WorkbookDrafts.of(table(A, "b Bea 20", C, D)), SCRIPT).endsWith("C3] TO_CHECK"));
        assertEquals("Earlier value: Bob", note("B3"));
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
    void anotherDocumentUnderTheSameNameGetsItsOwnRow() throws IOException {
        edit(sheet -> cell(sheet, "F2").setCellValue("paid"));
        var said = update("a Ada 15", B, C);
        assertEquals(List.of("a[EARLIER] Ada 11 paid not in the last run", B, C, "a Ada 15"), rows());
        assertTrue(said.endsWith("delete its earlier row: row 2]"), said);
        assertTrue(update("a Ada 15", B, C).endsWith("stay: row 2] []"));
    }

    @Test
    void anEarlierRowIsToCheckIfAnotherRowHasItsContent() throws IOException {
        update(A, "twin Ada 11");
        assertTrue(update("twin Ada 11").endsWith("same content: row 2] TO_CHECK"));
        assertEquals("a[TO_CHECK] Ada 11 not in the last run", rows().getFirst());
    }

    @Test
    void aValueStaysIfANewAnswerForTheSameContentDiffers() throws IOException {
        for (int run = 0; run < 2; run++) {
            assertTrue(update("a Ada 200 Ada11", B, C).endsWith("confirm the rows: C2] TO_CHECK"));
            assertEquals("a[TO_CHECK] Ada 11[TO_CHECK] a new answer differs from the marked cells", rows().getFirst());
            assertTrue(note("C2").contains("has 200."), note("C2"));
        }
        assertEquals(List.of(), edits());
        edit(sheet -> cell(sheet, "D2").setCellValue("x"));
        assertEquals(List.of("a/payer=Ada", "a/total=11"), edits());

        edit(sheet -> cell(sheet, "D2").setBlank());
        edit(sheet -> cell(sheet, "C2").setCellValue(200));
        update("a Ada 200 Ada11", B, C);
        assertEquals("a Ada 200", rows().getFirst());
    }

    @Test
    void aRetryReplacesAValueAndItsNoteKeepsTheEarlierOnes() throws IOException {
        assertTrue(update(WorkbookDrafts.of(table("a Ada 200 Ada11")), REDONE).contains("earlier ones: C2"));
        update(WorkbookDrafts.of(table("a Ada 300 Ada11")), REDONE);
        update("a Ada 300 Ada11");
        update(B);
        assertEquals("a[EARLIER] Ada 300 not in the last run", rows().getFirst());
        assertEquals("Earlier value: 200\nEarlier value: 11", note("C2"));
    }

    @Test
    void aWorkbookIsCopiedIfTheNoteOfAPersonLeavesNoRoomForAnEarlierValue() throws IOException {
        edit(sheet -> {
            var note = sheet.createDrawingPatriarch().createCellComment(new XSSFClientAnchor(0, 0, 0, 0, 2, 1, 4, 3));
            note.setString("mine");
        });
        assertTrue(update(WorkbookDrafts.of(table("a Ada 200 Ada11")), REDONE).endsWith("COPY"));
        assertEquals("mine", note("C2"));
    }

    @Test
    void anElementThatANewAnswerLacksStaysAndAFurtherOneSaysThatItIsNew() throws IOException {
        create(lines("bolt", "nut"));
        assertTrue(update(WorkbookDrafts.of(lines("bolt")), StoreState.COMPLETE).endsWith("row 3] TO_CHECK"));
        assertEquals(List.of(A + " bolt", "a[TO_CHECK] Ada 11 nut a new answer lacks this element"), rows());

        update(WorkbookDrafts.of(lines("bolt", "nut", "pin")), StoreState.COMPLETE);
        assertEquals(List.of(A + " bolt", A + " nut", A + " pin"), rows());
        assertEquals("Earlier value: nothing", note("D4"));

        update(WorkbookDrafts.of(lines("bolt", "nut")), REDONE);
        assertEquals("a[EARLIER] the answer no longer has this element", rows().get(2));
        assertEquals("Earlier value: pin\nEarlier value: nothing", note("D4"));
    }

    @Test
    void theRecordHasNoValues() throws IOException {
        create(lines("DE02120300000000202051"));
        edit(sheet -> cell(sheet, "B2").setCellValue("Zoe"));
        update(WorkbookDrafts.of(lines("DE02120300000000202051")), StoreState.COMPLETE);
        var record = record().replace("Ada11", "");
        assertTrue(record.contains("lines.part"), record);
        assertEquals(List.of(), Stream.of("DE02", "Ada", "Zoe", "\"a\"").filter(record::contains).toList());
    }

    @Test
    void aHiddenColumnDoesNotRepeatTheValuesOfVisibleOnes() throws IOException {
        var own = table(A);
        create(new OutputTable(own.headings(), own.fields(), own.rows(), 0, false, own.origins(), own.paths(),
                List.of(new OutputTable.Tab(OutputTable.FIRST_TAB, own, Set.of("payer")))));
        assertEquals(List.of("a 11"), rows());
        update(A);
        assertEquals(List.of("a 11 Ada"), rows(), "the column is added once no other one shows its values");
    }

    @Test
    void aTableWithSixteenThousandColumnsIsWrittenAndUpdated() throws IOException {
        var fields = IntStream.range(0, 16_000).mapToObj(at -> "c" + at).toList();
        var rows = IntStream.range(0, 3)
                .mapToObj(row -> fields.stream().map(field -> JsonCells.Cell.of(field + "/" + row)).toList())
                .toList();
        var wide = new OutputTable(fields, fields, rows, fields.size(), false, table(A, B, C).origins());
        create(wide);
        assertEquals("[] []", update(WorkbookDrafts.of(wide), StoreState.COMPLETE));
        try (var workbook = XlsxFile.open(file, HEAP)) {
            assertEquals("c15999/2", workbook.sheet(OutputTable.FIRST_TAB).row(3).value(15_999).text());
        }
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
        create(lines("bolt", "nut"));
        update(WorkbookDrafts.of(table("a Ada 12 Ada11", B)), REDONE);
        assertEquals(List.of("a Ada 12 bolt", "a Ada 12 nut", B), rows());
        edit(sheet -> cell(sheet, "D3").setCellValue("pin"));
        var nut = "{\"part\":\"nut\"}";
        assertEquals("10785e843c8c", Subject.digests(nut), "the digest of an element is a stored format");
        assertEquals(nut, WorkbookEdits.read(file, HEAP, _ -> Set.of(nut), _ -> {}).getFirst().element());
        assertEquals(List.of(), edits(), "the edit waits for an answer that has its element");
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
        update(WorkbookDrafts.of(table(A)), new StoreState(_ -> false, false, true, _ -> false));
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
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theGoldenWorkbookIsUpdated(int format) throws IOException {
        Files.copy(Path.of("src/test/resources/golden/workbook-" + format + ".xlsx"), file, StandardCopyOption.REPLACE_EXISTING);
        edit(sheet -> cell(sheet, "C3").setCellValue(1));
        assertEquals(List.of("in/d.txt/total=1"), edits());
        update(A);
        assertEquals("in/a.txt[EARLIER] Completed 99[CHANGED] C5*2 Ada not in the last run", rows().get(3));
        assertEquals("a 11 C8*2 Ada", rows().get(6));
        try (var workbook = open()) {
            var texts = workbook.getSharedStringSource().getSharedStringItems();
            assertEquals(List.of(), texts.stream().filter(text -> text.getString().startsWith("H4sI")).toList(),
                    "no earlier record stays among the shared strings");
        }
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

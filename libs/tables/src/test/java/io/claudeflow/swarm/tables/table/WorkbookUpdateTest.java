package io.claudeflow.swarm.tables.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.tables.book.Book;
import io.claudeflow.swarm.tables.book.StoreState;
import io.claudeflow.swarm.tables.book.Subject;
import io.claudeflow.swarm.tables.book.TableRules;
import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.apache.poi.ss.util.AreaReference;
import org.apache.poi.ss.util.CellReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** docs/reference/output-files.md. */
class WorkbookUpdateTest extends WorkbookFixture {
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
        assertEquals(nut,
                EarlierWorkbook.read(file, HEAP, Set.of(), _ -> Set.of(nut), _ -> {}).edits().getFirst().element());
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
        Files.copy(Path.of("src/test/resources/golden/workbook-" + format + ".xlsx"), file,
                StandardCopyOption.REPLACE_EXISTING);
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
    void theGoldenWorkbookKeepsItsRulesAndShowsItsEarlierAnswers() throws IOException {
        Files.copy(Path.of("src/test/resources/golden/workbook-3.xlsx"), file, StandardCopyOption.REPLACE_EXISTING);
        edit(sheet -> cell(sheet, "C2").setCellValue(99.5));
        update(B, C);

        var earlier = EarlierWorkbook.read(file, HEAP, Set.of("Bob12", "Cyd13"), _ -> Set.of(), _ -> {});

        assertEquals(new TableRules(List.of("net + tax = total"), List.of("sum(lines.amount) = net"),
                List.of("a * b = c")), earlier.rules());
        assertEquals(List.of("a {\"payer\":\"Ada\",\"total\":99.5}"),
                earlier.answers().stream().map(one -> one.item() + " " + one.answer()).toList());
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

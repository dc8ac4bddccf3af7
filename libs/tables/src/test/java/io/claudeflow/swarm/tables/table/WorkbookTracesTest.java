package io.claudeflow.swarm.tables.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.tables.book.StoreState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.apache.poi.xssf.usermodel.XSSFClientAnchor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** docs/reference/output-files.md: no value changes without a trace, and a deleted value leaves none. */
class WorkbookTracesTest extends WorkbookFixture {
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

    /** With many rows, the notes are on the sheet of sources. The first row is absent from the updates, and keeps its notes. */
    @ParameterizedTest
    @CsvSource({"3", "1300"})
    void anUpdateLeavesNoValueOfADeletedColumnInTheFile(int count) throws IOException {
        create(payments(0, count, "IBAN-7 pays 11"));
        update(WorkbookDrafts.of(payments(1, 2, "IBAN-old", "11")), REDONE);
        assertTrue(allParts().contains("IBAN-7 pays 11"));
        edit(sheet -> sheet.forEach(row -> row.getCell(1).setBlank()));

        for (int run = 0; run < 2; run++) {
            update(WorkbookDrafts.of(payments(1, count, "11")), REDONE);
            assertFalse(allParts().contains("IBAN-"));
            assertTrue(allParts().contains("Found on line 3<"), "the first row still says where its total was found");
        }
    }

    private static OutputTable payments(int from, int to, String quotedTotal) {
        return payments(from, to, "IBAN-7", quotedTotal);
    }

    private static OutputTable payments(int from, int to, String payer, String quotedTotal) {
        var plain = table(
                IntStream.range(from, to).mapToObj(at -> "i" + at + " " + payer + " 11 c" + at).toArray(String[]::new));
        var rows = plain.rows()
                .stream()
                .map(row -> List.of(row.get(0), found(row.get(1), payer), found(row.get(2), quotedTotal)))
                .toList();
        return new OutputTable(plain.headings(), plain.fields(), rows, 0, false, plain.origins(), plain.paths(),
                List.of());
    }

    private static JsonCells.Cell found(JsonCells.Cell cell, String match) {
        return cell.withSources(List.of(new ValueSource("/a",
                JsonNodeFactory.instance.objectNode().put("found", true).put("line", 3).put("match", match))));
    }

    private String allParts() throws IOException {
        var text = new StringBuilder(record());
        try (var zip = new ZipInputStream(Files.newInputStream(file))) {
            while (zip.getNextEntry() != null) {
                text.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return text.toString();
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
}

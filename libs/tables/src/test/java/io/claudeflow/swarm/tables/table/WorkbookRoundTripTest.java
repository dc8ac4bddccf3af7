package io.claudeflow.swarm.tables.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.apache.poi.ss.usermodel.FillPatternType;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a model gets from a user's workbook, and what comes back in the table of answers. */
class WorkbookRoundTripTest {
    private final List<String> notices = new ArrayList<>();

    /** The workbook has the headings a and b, and an empty second row. Its first column is a margin. */
    private InputTable read(Consumer<XSSFSheet> content) throws IOException {
        try (var workbook = new XSSFWorkbook(); var bytes = new ByteArrayOutputStream()) {
            var sheet = workbook.createSheet();
            sheet.createRow(0).createCell(1).setCellValue("a");
            sheet.getRow(0).createCell(2).setCellValue("b");
            sheet.createRow(1);
            content.accept(sheet);
            workbook.write(bytes);
            return InputTable.read(bytes.toByteArray(), null, 10, notices::add);
        }
    }

    private InputTable numberAndTruth(double value, String format, boolean from1904) throws IOException {
        return read(sheet -> {
            var workbook = sheet.getWorkbook();
            workbook.getCTWorkbook().getWorkbookPr().setDate1904(from1904);
            var style = workbook.createCellStyle();
            style.setDataFormat(workbook.createDataFormat().getFormat(format));
            sheet.getRow(1).createCell(1).setCellValue(value);
            sheet.getRow(1).getCell(1).setCellStyle(style);
            sheet.getRow(1).createCell(2).setCellValue(true);
        });
    }

    private XSSFWorkbook written(int copies, List<JsonCells.Cell> row) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var origin = new OutputTable.Origin(0, "a.pdf", OutputTable.Lookup.NONE, "", "", "", false);
        TableFormat.XLSX.write(
                new OutputTable(List.of("a", "b"), List.of("a", "b"), Collections.nCopies(copies, row), 0, false,
                        Collections.nCopies(copies, origin)),
                bytes,
                notices::add);
        return new XSSFWorkbook(new ByteArrayInputStream(bytes.toByteArray()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1234.56 | #,##0       | false | 1234.56    | 1234.56             | 1234.56
            0.195   | 0%          | false | 19.5%      | 0.195               | 0.195
            2.25    | 0.0" days"  | true  | 2.25 days  | 2.25                | 2.25
            1067    | 00000       | false | 01067      | 01067               | 1067
            47514.5 | dd.mm.yy    | false | 31.01.30   | 2030-01-31 12:00:00 | 47514.5
            46052   | m/d/yy      | true  | 2030-01-31 | 2030-01-31          | 47514
            1.5     | [h]:mm      | true  | 36:00      | 36:00               | 1.5
            """)
    void aCellComesBackWithItsValueAndFormat(double stored, String format, boolean from1904, String forModel,
            String inCsv, double inExcel) throws IOException {
        var table = numberAndTruth(stored, format, from1904);
        assertEquals(List.of("{\"a\":\"" + forModel + "\",\"b\":\"TRUE\"}"), table.rows());
        var cells = List.copyOf(TypedCells.of(table.rows().getFirst(), table.typedRows().getFirst()).values());
        assertEquals(inCsv, cells.getFirst().text());
        try (var workbook = written(1, cells)) {
            var row = workbook.getSheetAt(0).getRow(1);
            assertEquals(inExcel, row.getCell(0).getNumericCellValue());
            assertEquals(format, row.getCell(0).getCellStyle().getDataFormatString());
            assertTrue(row.getCell(1).getBooleanCellValue());
        }
    }

    @Test
    void typedCellsAreStoredAsInTheGoldenFileAndMayBeMissing() throws IOException {
        var table = numberAndTruth(1234.56, "#,##0", false);
        assertEquals(Files.readAllLines(Path.of("src/test/resources/golden/cells.jsonl")), table.typedRows());
        assertEquals(JsonCells.Cell.of("1234.56"), TypedCells.of(table.rows().getFirst(), "").get("a"));
    }

    private InputTable formulas(boolean calculatesOnLoad, int secondResult) throws IOException {
        return read(sheet -> {
            sheet.getWorkbook().getCTWorkbook().addNewCalcPr().setFullCalcOnLoad(calculatesOnLoad);
            for (int column = 1; column <= 2; column++) {
                var cell = sheet.getRow(1).createCell(column);
                cell.setCellFormula("7*" + column);
                cell.setCellValue(column == 1 ? 0 : secondResult);
            }
        });
    }

    @Test
    void aZeroThatNobodyHasCalculatedIsReadAsItsFormula() throws IOException {
        assertEquals(List.of("{\"a\":\"0\",\"b\":\"0\"}"), formulas(false, 0).rows());
        assertEquals(List.of(), notices);

        var uncalculated = formulas(true, 0);
        assertEquals(List.of("{\"a\":\"=7*1\",\"b\":\"=7*2\"}"), uncalculated.rows());
        assertEquals(List.of(), uncalculated.typedRows());
        assertTrue(notices.getLast().startsWith("the formula in B2 and 1 other have not been calculated"),
                notices::toString);

        assertEquals(List.of("{\"a\":\"0\",\"b\":\"14\"}"), formulas(true, 14).rows());
        assertTrue(notices.getLast().startsWith("the formula in B2 has the result 0, which may"), notices::toString);
    }

    @Test
    void tooManyNotesBecomeASecondSheet() throws IOException {
        var found = JsonNodeFactory.instance.objectNode().put("found", true).put("line", 3).put("match", "TEA");
        var row = List.of(JsonCells.Cell.of("a.pdf"),
                JsonCells.Cell.of("tea").withSources(List.of(new ValueSource("/b", found))));
        try (var workbook = written(2_501, row)) {
            assertEquals(1, workbook.getSheet("Answers").getCellComments().size(),
                    "one note points to the other sheet");
            var last = workbook.getSheet("Sources").getRow(2_501);
            assertEquals("a.pdf", last.getCell(0).getStringCellValue());
            assertEquals("Found on line 3: TEA", last.getCell(1).getStringCellValue());
        }
    }

    @Test
    void aNoteDoesNotQuoteAnotherColumn() throws IOException {
        var line = JsonNodeFactory.instance.objectNode().put("found", true).put("line", 3);
        var amount = line.deepCopy().put("before", "Pay ").put("match", "10.00").put("after", " EUR to DE89 37");
        var iban = line.deepCopy().put("before", "Pay 10.00 EUR to ").put("match", "DE89 3704 0044");
        try (var workbook = written(1,
                List.of(JsonCells.Cell.of("10").withSources(List.of(new ValueSource("/a", amount))),
                        JsonCells.Cell.of("DE8937040044").withSources(List.of(new ValueSource("/b", iban)))))) {
            var row = workbook.getSheetAt(0).getRow(1);
            assertEquals("Found on line 3:\n10.00",
                    row.getCell(0).getCellComment().getString().getString());
            assertEquals("Found on line 3:\nDE89 3704 0044",
                    row.getCell(1).getCellComment().getString().getString());
        }
    }

    @Test
    void aFoundValueHasANoteAndAnotherIsColoured() throws IOException {
        var found = JsonNodeFactory.instance.objectNode()
                .put("found", true)
                .put("page", 2)
                .put("line", 14)
                .put("before", "above\n<Due> &    ")
                .put("match", "<31.1.30>    &\u0007")
                .put("after", "\u0007\nbelow");
        var missing = JsonNodeFactory.instance.objectNode().put("found", false);
        try (var workbook = written(1, List.of(
                JsonCells.Cell.of("2030-01-31").asDate().withSources(List.of(new ValueSource("/a", found))),
                JsonCells.Cell.of("1850-01-31").asDate().withSources(List.of(new ValueSource("/b", missing)))))) {
            var first = workbook.getSheetAt(0).getRow(1).getCell(0);
            assertEquals(LocalDate.of(2030, 1, 31), first.getLocalDateTimeCellValue().toLocalDate());
            assertEquals("Found on page 2, line 14:\n<31.1.30> &\u0007",
                    first.getCellComment().getString().getString());
            assertEquals(1, first.getCellComment().getClientAnchor().getCol1(), "the note has a box beside its cell");
            assertEquals(FillPatternType.NO_FILL, first.getCellStyle().getFillPattern());
            var second = first.getRow().getCell(1);
            assertEquals("1850-01-31", second.getStringCellValue(), "Excel has no such date");
            assertEquals("Not found in the text of the item a.pdf.", second.getCellComment().getString().getString());
            assertEquals(FillPatternType.SOLID_FOREGROUND, second.getCellStyle().getFillPattern());
        }
    }
}

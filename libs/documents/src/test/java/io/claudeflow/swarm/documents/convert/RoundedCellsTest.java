package io.claudeflow.swarm.documents.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipOutputStream;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundedCellsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"a.xlsx", "a.xls"})
    void aModelGetsAllDigitsOfANumberAndOfAResult(String name) throws IOException {
        var text = twoCells(name, 1234.56, "#,##0");

        assertEquals(2, Pattern.compile(" 1234\\.56 ").matcher(text).results().count(), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.xlsx", "a.xls"})
    void aSumOfHoursIsNoDate(String name) throws IOException {
        var text = twoCells(name, 1.5, "[h]:mm");

        assertTrue(text.contains("| 36:00 | 36:00 |"), text);
    }

    @Test
    void aBinaryWorkbookIsToCheck() throws IOException {
        var warnings = new ArrayList<String>();
        var file = folder.resolve("a.xlsb");
        new ZipOutputStream(Files.newOutputStream(file)).close();

        OfficeXml.rewrite(file, "vnd.ms-excel.sheet.binary.macroenabled.12",
                new Findings(warnings::add, new HashSet<>()));

        assertLinesMatch(List.of("to check: .* save it as .xlsx"), warnings);
    }

    private String twoCells(String name, double value, String format) throws IOException {
        var file = folder.resolve(name);
        try (var workbook = WorkbookFactory.create(name.endsWith("x")); var out = Files.newOutputStream(file)) {
            var style = workbook.createCellStyle();
            style.setDataFormat(workbook.createDataFormat().getFormat(format));
            var row = workbook.createSheet().createRow(0);
            row.createCell(0);
            row.createCell(1).setCellFormula("A1");
            row.forEach(cell -> {
                cell.setCellValue(value);
                cell.setCellStyle(style);
            });
            workbook.write(out);
        }
        return Converting.text(name, file, _ -> {});
    }

    @Test
    void aCellOfOpenDocumentKeepsItsCurrency() throws IOException {
        var cell = "<table:table-cell office:value-type='currency' office:value='%s'><text:p>%s</text:p></table:table-cell>";

        var text = new OfficeFiles(folder).readFlatOpenDocument("", "<table:table><table:table-row>"
                + cell.formatted("1234.56", "1.235 €") + cell.formatted("1234.5", "1.234,50 €")
                + "</table:table-row></table:table>");

        assertTrue(text.startsWith("| 1234.56 € | 1.234,50 € |"), text);
    }
}

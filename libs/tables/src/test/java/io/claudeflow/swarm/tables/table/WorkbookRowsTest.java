package io.claudeflow.swarm.tables.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Workbooks as the input of a task. */
class WorkbookRowsTest {
    private static final String RELATION = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final String MAIN = "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";

    private final List<String> notices = new ArrayList<>();

    /** Its first sheet is hidden, and its dates count from 1904. In the rows, {@code [text]} is the content of a cell with text. */
    private static byte[] workbook(String rows, String after) throws IOException {
        var type = "application/vnd.openxmlformats-officedocument.spreadsheetml.";
        var relations = "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>%s</Relationships>";
        var relation = "<Relationship Id='%s' Type='" + RELATION + "/%s' Target='%s.xml'/>";
        var entries = List.of("[Content_Types].xml",
                "<Types xmlns='http://schemas.openxmlformats.org/package/2006/content-types'><Default Extension='xml' ContentType='"
                        + type + "worksheet+xml'/>"
                        + "<Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
                        + "<Override PartName='/book.xml' ContentType='" + type
                        + "sheet.main+xml'/><Override PartName='/styles.xml' ContentType='" + type
                        + "styles+xml'/></Types>",
                "_rels/.rels", relations.formatted(relation.formatted("b", "officeDocument", "book")),
                "_rels/book.xml.rels",
                relations.formatted(
                        relation.formatted("h", "worksheet", "hidden") + relation.formatted("s", "worksheet", "sheet")),
                "book.xml", "<workbook " + MAIN + " xmlns:r='" + RELATION + "'><workbookPr date1904='1'/><sheets>"
                        + "<sheet name='Old' sheetId='1' state='hidden' r:id='h'/><sheet name='Orders' sheetId='2' r:id='s'/></sheets></workbook>",
                "styles.xml", "<styleSheet " + MAIN + "><numFmts><numFmt numFmtId='164' formatCode='00000'/></numFmts>"
                        + "<cellXfs><xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='9'/><xf numFmtId='164'/></cellXfs></styleSheet>",
                "hidden.xml", sheet("<row r='1'><c r='A1' [old]</row><row r='2'><c r='A2' [x]</row>", ""), "sheet.xml",
                sheet(rows, after));
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (int at = 0; at < entries.size(); at += 2) {
                zip.putNextEntry(new ZipEntry(entries.get(at)));
                zip.write(entries.get(at + 1).getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static String sheet(String rows, String after) {
        return "<worksheet " + MAIN + "><sheetData>"
                + rows.replaceAll("\\[(\\w+)]", "t='inlineStr'><is><t>$1</t></is></c>") + "</sheetData>" + after
                + "</worksheet>";
    }

    private InputTable read(byte[] saved, @Nullable String sheet) {
        return InputTable.read(saved, sheet, 10, notices::add);
    }

    @Test
    void aHiddenColumnIsReadWithANotice() throws IOException {
        var saved = workbook(
                "<row r='1'><c r='A1' [part]<c r='B1' [cost]</row><row r='2'><c r='A2' [nut]<c r='B2' [low]</row>",
                "<cols><col min='2' max='9' hidden='1'/></cols>");
        assertEquals(List.of("{\"part\":\"nut\",\"cost\":\"low\"}"), read(saved, "Orders").rows());
        assertEquals(List.of("the sheet hides 1 of its columns (B), and they are part of the items too"), notices);
    }

    @Test
    void cellsAreReadAsExcelShowsThem() throws IOException {
        var saved = workbook(
                """
                        <row r='1'><c r='B1' [Orders]</row><row r='3'><c r='B3' [day]<c r='C3' [tax]<c r='D3' [zip]<c r='E3' [id]</row>
                        <row r='4'><c r='B4' s='1'><v>31</v></c><c r='C4' s='2'><v>0.19</v></c><c r='D4' s='3'><v>1067</v></c><c r='E4'><v>123456789012345</v></c></row>
                        <row r='5' hidden='1'><c r='C5' t='e'><f>1/0</f><v>#DIV/0!</v></c><c r='E5'><f>E4+1</f></c></row>""",
                "<mergeCells><mergeCell ref='B4:B5'/></mergeCells>");
        assertEquals(
                List.of("{'day':'1904-02-01','tax':'19%','zip':'01067','id':'123456789012345'}",
                        "{'day':'1904-02-01','tax':'#DIV/0!','zip':'','id':''}"),
                read(saved, null).rows().stream().map(row -> row.replace('"', '\'')).toList());
        assertTrue(String.join("\n", notices)
                .matches(
                        "(?s)the hidden sheet Old is not read.*formula in E5.*hides or filters out 1.*line 1 is left out as a title: Orders"),
                notices::toString);
        assertEquals(List.of("{\"old\":\"x\"}"), read(saved, "old").rows());
        assertEquals("--sheet is 'New', but its sheets are Old, Orders",
                assertThrows(IllegalArgumentException.class, () -> read(saved, "New")).getMessage());
    }

    @Test
    void theUserHasToChooseAmongSheetsWithRows() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var workbook = new XSSFWorkbook()) {
            workbook.createSheet("Cover").createRow(0).createCell(0).setCellValue("Orders");
            for (var month : List.of("May", "June")) {
                var sheet = workbook.createSheet(month);
                sheet.createRow(0).createCell(0).setCellValue("month");
                sheet.createRow(1).createCell(0).setCellValue(month);
            }
            workbook.write(bytes);
        }

        assertEquals("several of its sheets have rows: May, June; choose one with --sheet NAME",
                assertThrows(IllegalArgumentException.class, () -> read(bytes.toByteArray(), null)).getMessage());
        assertEquals(List.of("{\"month\":\"June\"}"), read(bytes.toByteArray(), "June").rows());
    }

    @Test
    void theHeaderMayFollowABlockOfFactsAndHaveTwoRows() throws IOException {
        var facts = "<row r='1'><c r='A1' [Customer]<c r='B1' [ACME]</row>";
        var data = "<row r='5'><c r='A5' [x]<c r='B5' [y]<c r='C5' [z]</row>";
        assertEquals(List.of("a", "b", "c"), List.copyOf(
                read(workbook(facts + "<row r='4'><c r='A4' [a]<c r='B4' [b]<c r='C4' [c]</row>" + data, ""), null)
                        .columns()
                        .keySet()));
        assertEquals(List.of("id", "sales Q1", "sales Q2"),
                List.copyOf(read(workbook(
                        "<row r='3'><c r='A3' [id]<c r='B3' [sales]</row><row r='4'><c r='B4' [Q1]<c r='C4' [Q2]</row>"
                                + data,
                        "<mergeCells><mergeCell ref='A3:A4'/><mergeCell ref='B3:C3'/></mergeCells>"), null).columns()
                        .keySet()));
    }

}

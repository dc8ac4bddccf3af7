package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;

/** Kept answers, when a later release reads their documents. */
class EarlierReadingTest {
    private static final DocumentReader.Options OPTIONS = new DocumentReader.Options(false, false, 0);
    private static final String RUSSIAN = "Счёт на оплату за поставку товаров. Итого к оплате двести тридцать восемь рублей.";
    private static final String GERMAN = "Rechnung für die Bäckerei Müller über 238 Euro, fällig im März. Mit freundlichen Grüßen";
    private static final String GUESSED = "the file is not Unicode, and was read as Windows-1252";

    private static final String SHEET = """
            <?xml version="1.0" encoding="UTF-8"?>
            <office:document xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"
             xmlns:table="urn:oasis:names:tc:opendocument:xmlns:table:1.0" xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0"
             office:mimetype="application/vnd.oasis.opendocument.spreadsheet"><office:body><office:spreadsheet><table:table><table:table-row>
            <table:table-cell office:value-type="float" office:value="1234.56"><text:p>%s</text:p></table:table-cell>
            </table:table-row></table:table></office:spreadsheet></office:body></office:document>
            """;

    private static FileVersion file(String text, String charset) {
        return FileVersion.of(text.getBytes(Charset.forName(charset)));
    }

    private static FileVersion withNumber(Workbook workbook, double number, String format) throws IOException {
        try (workbook) {
            var cell = workbook.createSheet().createRow(0).createCell(0);
            cell.setCellValue(number);
            cell.setCellStyle(workbook.createCellStyle());
            cell.getCellStyle().setDataFormat(workbook.createDataFormat().getFormat(format));
            var bytes = new ByteArrayOutputStream();
            workbook.write(bytes);
            return FileVersion.of(bytes.toByteArray());
        }
    }

    /** @param place that the first of two slides gets */
    private static FileVersion slides(int place) throws IOException {
        try (var show = new XMLSlideShow()) {
            List.of("one", "two").forEach(text -> show.createSlide().createTextBox().setText(text));
            show.setSlideOrder(show.getSlides().getFirst(), place);
            var bytes = new ByteArrayOutputStream();
            show.write(bytes);
            return FileVersion.of(bytes.toByteArray());
        }
    }

    private static String warning(String name, FileVersion file, String... kept) {
        return EarlierReading.warningIfMisread(name, file, OPTIONS, List.of(kept), () -> true).orElse("");
    }

    private static String digest(String name, FileVersion file) throws IOException {
        try (var reader = new DocumentReader(() -> true, _ -> {})) {
            return reader.textDigest(name, file, OPTIONS);
        }
    }

    @Test
    void theDigestFollowsTheTextThatAModelGets() throws IOException {
        assertEquals("", digest("a.txt", file(RUSSIAN, "UTF-8")), "the key of a plain text stays as it was");
        var page = digest("a.html", file("<p>Total 42", "UTF-8"));
        assertEquals(page, digest("b.html", file("<div>Total  42</div>", "UTF-8")));
        assertNotEquals(page, digest("a.html", file("<p>Total 43", "UTF-8")));
    }

    @Test
    void anAnswerIsToCheckOnlyIfItsEncodingWasGuessedWrongly() {
        assertTrue(warning("a.txt", file(RUSSIAN, "windows-1251"), GUESSED).contains("wrong encoding"));
        assertTrue(warning("a.html", file("<p>" + RUSSIAN, "windows-1251"), GUESSED).contains("wrong encoding"));
        assertEquals("", warning("a.txt", file(GERMAN, "windows-1252"), GUESSED));
        assertEquals("", warning("a.txt", file("\uFEFF" + RUSSIAN, "UTF-16LE")));
        assertEquals("", warning("a.txt", file(GERMAN, "UTF-16LE")));
        assertEquals("", warning("a.html", file("<p>" + RUSSIAN, "UTF-8")));
    }

    @Test
    void anAnswerIsToCheckIfItsCellsMayHaveShownFewerDigits() throws IOException {
        assertTrue(warning("a.xlsx", withNumber(new XSSFWorkbook(), 1234.56, "#,##0")).contains("cells show"));
        assertTrue(warning("a.xlsx", withNumber(new XSSFWorkbook(), 45_274, "d-mmm")).contains("cells show"));
        assertTrue(warning("a.fods", file(SHEET.formatted("1,235"), "UTF-8")).contains("cells show"));
        assertEquals("", warning("a.fods", file(SHEET.formatted("1,234.56"), "UTF-8")));
        assertTrue(warning("a.xls", withNumber(new HSSFWorkbook(), 1234.56, "#,##0")).contains("rounded"));
        assertEquals("", warning("a.xlsx", withNumber(new XSSFWorkbook(), 1234.5, "#,##0.00")));
        assertEquals("", warning("a.xlsx", withNumber(new XSSFWorkbook(), 0.19, "0%")));
    }

    @Test
    void anAnswerIsToCheckIfItsSlidesWereMoved() throws IOException {
        assertTrue(warning("a.pptx", slides(1)).contains("another order"));
        assertEquals("", warning("a.pptx", slides(0)));
    }
}

package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationText;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.pdmodel.interactive.form.PDTextField;
import org.apache.pdfbox.text.PDFTextStripper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentsTest {
    private final List<String> warnings = new ArrayList<>();

    @AutoClose
    private final DocumentReader reader = new DocumentReader(() -> true, warnings::add);

    /** Each page has one line. */
    private static byte[] pdf(@Nullable String password, String... pages) throws IOException {
        try (var document = new PDDocument()) {
            for (var text : pages) {
                var page = new PDPage();
                document.addPage(page);
                try (var content = new PDPageContentStream(document, page)) {
                    content.beginText();
                    content.setFont(new PDType1Font(Standard14Fonts.FontName.HELVETICA), 12);
                    content.newLineAtOffset(50, 500);
                    content.showText(text);
                    content.endText();
                }
            }
            if (password != null) {
                document.protect(new StandardProtectionPolicy("owner", password, new AccessPermission()));
            }
            var bytes = new ByteArrayOutputStream();
            document.save(bytes);
            return bytes.toByteArray();
        }
    }

    private Document read(String name, byte[] content, boolean takesPdf) throws IOException {
        return reader.read(name, FileVersion.of(content), new DocumentReader.Options(takesPdf, false, 0));
    }

    private void fails(String cause, String name, byte[] content, boolean takesPdf) {
        var message = assertThrows(IOException.class, () -> read(name, content, takesPdf)).getMessage();
        assertTrue(String.valueOf(message).matches(name + ".*" + cause + ".*"), message);
    }

    @Test
    void aServerWithoutPdfsGetsTheTextOfEachPage() throws IOException {
        assertEquals(new Document.Text("[Page 1]\nTotal 42\n\n[Page 2]\n"),
                read("a.pdf", pdf(null, "Total 42", ""), false));
        assertEquals(List.of(), warnings);
        fails("no text and no pictures", "blank.pdf", pdf(null, ""), false);
    }

    @Test
    void aPdfThatOpensWithoutAPasswordIsSentDecrypted() throws IOException {
        var whole = (Document.Attachment) read("a.pdf", pdf("", "one", "two"), true);
        try (var sent = Loader.loadPDF(whole.media().getFirst().file().bytes())) {
            assertFalse(sent.isEncrypted());
        }
        assertEquals(List.of(1, 1), List.of(reader.pages(whole, 0, 1).pages(), reader.pages(whole, 1, 2).pages()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 90})
    void aTableThatIsDrawnBackwardsOrTurnedIsReadInRowsWithItsComments(int rotation) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var document = new PDDocument()) {
            var page = new PDPage();
            page.setRotation(rotation);
            document.addPage(page);
            try (var content = new PDPageContentStream(document, page)) {
                content.setFont(new PDType1Font(Standard14Fonts.FontName.HELVETICA), 12);
                for (int cell = 0; cell < 12; cell++) {
                    content.beginText();
                    content.newLineAtOffset(cell % 2 == 0 ? 300 : 50, 500 - 20 * Math.floorDiv(cell, 2));
                    content.showText(cell % 2 == 0 ? "end" : "start");
                    content.endText();
                }
            }
            var note = new PDAnnotationText();
            note.setContents("Not paid");
            page.getAnnotations().add(note);
            document.save(bytes);
        }
        assertEquals("start|end\n".repeat(6) + "[Comment: Not paid]",
                read("a.pdf", bytes.toByteArray(), false).text().replaceAll("  +", "|"));
    }

    @Test
    void theContentDecidesAboutTheType() throws IOException {
        assertEquals("application/pdf",
                ((Document.Attachment) read("scan", pdf(null, ""), true)).media().getFirst().mediaType());
        var jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(4, 4, BufferedImage.TYPE_INT_RGB), "jpeg", jpeg);
        assertEquals("image/jpeg",
                ((Document.Attachment) read("a.png", jpeg.toByteArray(), false)).media().getFirst().mediaType());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.html       | <p>a           | MARKUP
            export.xls   | <html><table>  | MARKUP
            export.xls   | a,b            | PLAIN
            letter.doc   | {\\rtf1 a}     | MARKUP
            inbox/17     | Received: by a | MARKUP
            page.php     | <html><?php    | PLAIN
            notes.txt    | Received: 5 kg | PLAIN
            BMW.txt      | BMW 320d       | PLAIN
            """)
    void textIsConvertedOnlyIfItsNameOrItsBeginningLeavesNoDoubt(String name, String content, DocumentKind kind)
            throws IOException {
        assertEquals(kind, DocumentKind.of(name, FileVersion.of(content.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void rawLeavesMarkupUnchanged() throws IOException {
        var page = "<h1>Title</h1>".getBytes(StandardCharsets.UTF_8);
        assertEquals(new Document.Text("# Title"), read("a.html", page, false));
        assertEquals(new Document.Text("<h1>Title</h1>"),
                reader.read("a.html", FileVersion.of(page), new DocumentReader.Options(false, true, 0)));
    }

    @Test
    void aPartOfAPdfHasOnlyItsPages() throws IOException {
        var whole = (Document.Attachment) read("a.pdf", pdf(null, "one", "two", "three", "four"), true);
        assertEquals(4, whole.pages());
        try (var part = Loader.loadPDF(reader.pages(whole, 1, 3).media().getFirst().file().bytes())) {
            assertEquals(List.of("two", "three"), new PDFTextStripper().getText(part).lines().toList());
        }
    }

    @Test
    void aFileMayHaveMoreEscapedCharactersThanJavaAllowsByDefault() throws IOException {
        var xml = """
                <?xml version="1.0"?><office:document xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"
                 office:mimetype="application/vnd.oasis.opendocument.text"><office:body><office:text><text:p
                 xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0">%s</text:p></office:text></office:body></office:document>"""
                .formatted("&amp;".repeat(100_001));
        assertEquals(new Document.Text("&".repeat(100_001)),
                read("a.fodt", xml.getBytes(StandardCharsets.UTF_8), false));
    }

    @Test
    void aFileThatExhaustsItsConverterHarmsNoOther() throws IOException {
        var sheet = "<table:table-row table:number-rows-repeated='16000'><table:table-cell table:number-columns-repeated='16000'>a</table:table-cell></table:table-row>";
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("mimetype"));
            zip.write("application/vnd.oasis.opendocument.spreadsheet".getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("content.xml"));
            zip.write(("<table:table xmlns:table='urn:oasis:names:tc:opendocument:xmlns:table:1.0'>" + sheet
                    + "</table:table>").getBytes(StandardCharsets.UTF_8));
        }
        fails("more than 512 MiB of memory", "a.ods", bytes.toByteArray(), false);
        assertEquals(new Document.Text("a"), read("a.pdf", pdf(null, "a"), false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachFaultHasItsOwnCause(boolean takesPdf) throws IOException {
        fails("encrypted", "a.pdf", pdf("secret", "text"), takesPdf);
        fails("damaged", "a.pdf", Arrays.copyOf(pdf(null, "text"), 40), takesPdf);
        fails("empty", "a.pdf", new byte[0], takesPdf);
        fails("more than 16 MiB of text", "a.txt", "a".repeat(17 << 20).getBytes(StandardCharsets.UTF_8), takesPdf);
        fails("--tool shell", "a.docx", new byte[]{'P', 'K', 3, 4}, takesPdf);
    }

    @Test
    void aFieldThatIsOnNoPageFollowsWithItsName() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var scan = Loader.loadPDF(pdf(null, ""))) {
            var form = new PDAcroForm(scan);
            var field = new PDTextField(form);
            field.setPartialName("total");
            field.getCOSObject().setString(COSName.V, "42");
            form.setFields(List.of(field));
            scan.getDocumentCatalog().setAcroForm(form);
            scan.save(bytes);
        }
        assertTrue(read("a.pdf", bytes.toByteArray(), false) instanceof Document.Text(var text)
                && text.contains("total: 42"));
    }
}

package io.claudeflow.swarm.agent.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.files.FileVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.pdmodel.interactive.form.PDTextField;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentsTest {
    private final List<String> warnings = new ArrayList<>();

    /** An empty text stands for a scanned page. */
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
        return Documents.read(name, FileVersion.of(content), takesPdf, () -> true, warnings::add);
    }

    private void fails(String cause, String name, byte[] content, boolean takesPdf) {
        var message = assertThrows(IOException.class, () -> read(name, content, takesPdf)).getMessage();
        assertTrue(String.valueOf(message).matches(name + ".*" + cause + ".*"), message);
    }

    @Test
    void aServerWithoutPdfsGetsTheTextAndAScannedPageGivesAWarning() throws IOException {
        assertTrue(read("a.pdf", pdf(null, "Total 42", ""), false) instanceof Document.Text(var text)
                && text.contains("Total 42"));
        assertEquals(1, warnings.size());
        fails("no text", "scan.pdf", pdf(null, ""), false);
    }

    @Test
    void theContentDecidesAboutTheType() throws IOException {
        assertEquals("application/pdf", ((Document.Attachment) read("scan", pdf(null, ""), true)).mediaType());
        assertEquals("image/jpeg",
                ((Document.Attachment) read("a.png", new byte[]{-1, -40, -1, 0}, false)).mediaType());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachFaultHasItsOwnCause(boolean takesPdf) throws IOException {
        fails("encrypted", "a.pdf", pdf("secret", "text"), takesPdf);
        fails("damaged", "a.pdf", Arrays.copyOf(pdf(null, "text"), 40), takesPdf);
        fails("empty", "a.pdf", new byte[0], takesPdf);
        fails("more than 20 MiB", "a.pdf", Arrays.copyOf(pdf(null, "text"), 21 << 20), takesPdf);
        fails("--tool shell", "a.docx", new byte[]{'P', 'K', 3, 4}, takesPdf);
    }

    @Test
    void aScanWithFilledFieldsGivesTheirValuesAndAWarning() throws IOException {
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
        assertEquals(List.of("the model got only the text of the PDF, and 1 of its 1 pages have none"), warnings);
    }
}

package io.claudeflow.swarm.documents.convert.pdf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.font.FontMapper;
import org.apache.pdfbox.pdmodel.font.FontMappers;
import org.apache.pdfbox.pdmodel.font.PDTrueTypeFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.font.encoding.WinAnsiEncoding;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFontsTest {
    private static final String TEXT = "Total 12.50";

    /** Without the entry that is left out, only the font's file knows the characters. */
    @ParameterizedTest
    @CsvSource({"true, Nothing", "true, ToUnicode", "false, Nothing", "false, Encoding"})
    void aFontIsReadWithoutItsFileUnlessAGlyphNeedsIt(boolean composite, String leftOut) throws IOException {
        FontMappers.set(new BundledFont());
        try (var pdf = Loader.loadPDF(pdf(composite, leftOut))) {
            var reader = new PageReader(pdf);
            var page = pdf.getPage(0);
            var content = reader.read(page);
            assertEquals(TEXT, content.text());
            assertEquals(PageContent.Graphics.NONE, content.graphics());
            assertNull(page.getResources().getFont(COSName.getPDFName("F1")).getFontDescriptor().getFontFile2());
        }
    }

    private static byte[] pdf(boolean composite, String leftOut) throws IOException {
        try (var pdf = new PDDocument(); var file = FontMapper.class.getResourceAsStream(BundledFont.RESOURCE)) {
            var font = composite
                    ? PDType0Font.load(pdf, file, false)
                    : PDTrueTypeFont.load(pdf, file, WinAnsiEncoding.INSTANCE);
            pdf.addPage(new PDPage());
            try (var content = new PDPageContentStream(pdf, pdf.getPage(0))) {
                content.beginText();
                content.setFont(font, 10);
                content.newLineAtOffset(50, 700);
                content.showText(TEXT);
                content.endText();
            }
            font.getCOSObject().removeItem(COSName.getPDFName(leftOut));
            var bytes = new ByteArrayOutputStream();
            pdf.save(bytes);
            return bytes.toByteArray();
        }
    }
}

package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.fontbox.FontBoxFont;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.CIDFontMapping;
import org.apache.pdfbox.pdmodel.font.FontMapper;
import org.apache.pdfbox.pdmodel.font.FontMappers;
import org.apache.pdfbox.pdmodel.font.FontMapping;
import org.apache.pdfbox.pdmodel.font.PDCIDSystemInfo;
import org.apache.pdfbox.pdmodel.font.PDFontDescriptor;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.pdmodel.interactive.form.PDTerminalField;

/** Extracts the text of a PDF, with PDFBox. */
final class PdfText {
    static {
        FontMappers.set(new BundledFont());
    }

    private PdfText() {}

    static String read(Path file, Consumer<String> warnings) throws IOException {
        try (var pdf = PdfFiles.open(file)) {
            var form = pdf.getDocumentCatalog().getAcroForm(null);
            var undrawn = form == null ? "" : undrawnValues(form);
            if (form != null) {
                // What was filled into a form is otherwise not part of its pages.
                form.flatten();
            }
            return joined(pages(pdf), undrawn, warnings);
        }
    }

    private static List<String> pages(PDDocument pdf) throws IOException {
        var text = new PdfPageText();
        var pages = new ArrayList<String>();
        long chars = 0;
        while (pages.size() < pdf.getNumberOfPages()) {
            pages.add(text.read(pdf, pages.size()));
            chars += pages.getLast().length();
            if (chars > Conversion.MAX_TEXT_CHARS) {
                throw UnreadableException.tooMuchText();
            }
        }
        return pages;
    }

    /** Some programs leave it to the viewer to draw what they have filled in. */
    private static String undrawnValues(PDAcroForm form) {
        var lines = new StringBuilder();
        for (var field : form.getFieldTree()) {
            if (field instanceof PDTerminalField && !field.getValueAsString().isBlank() && (form.getNeedAppearances()
                    || field.getWidgets().stream().allMatch(widget -> widget.getAppearance() == null))) {
                lines.append('\n').append(field.getFullyQualifiedName()).append(": ").append(field.getValueAsString());
            }
        }
        return lines.toString();
    }

    private static String joined(List<String> pages, String undrawn, Consumer<String> warnings) {
        long blank = pages.stream().filter(String::isEmpty).count();
        if (blank == pages.size() && undrawn.isEmpty()) {
            throw new UnreadableException(
                    "has no text, as with a scan, and this model gets only the text of a PDF; set llm.takesPdf if its server takes PDFs, or run OCR first");
        }
        if (blank > 0) {
            warnings.accept(
                    "the model got only the text of the PDF, and " + blank + " of its " + pages.size()
                            + " pages have none");
        }
        return String.join("\n\n", pages) + undrawn;
    }

    /** Text needs no shapes. The usual mapper would search all fonts of the system, and write a cache into the user's home folder. */
    private static final class BundledFont implements FontMapper {
        private final TrueTypeFont font;

        BundledFont() {
            try (var in = FontMapper.class
                    .getResourceAsStream("/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf")) {
                font = new TTFParser().parse(new RandomAccessReadBuffer(in));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public FontMapping<TrueTypeFont> getTrueTypeFont(String name, PDFontDescriptor descriptor) {
            return new FontMapping<>(font, false);
        }

        @Override
        public FontMapping<FontBoxFont> getFontBoxFont(String name, PDFontDescriptor descriptor) {
            return new FontMapping<>(font, false);
        }

        @Override
        public CIDFontMapping getCIDFont(String name, PDFontDescriptor descriptor, PDCIDSystemInfo system) {
            return new CIDFontMapping(null, font, false);
        }
    }
}

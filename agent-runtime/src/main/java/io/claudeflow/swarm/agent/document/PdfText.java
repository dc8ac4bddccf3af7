package io.claudeflow.swarm.agent.document;

import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.apache.fontbox.FontBoxFont;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.font.CIDFontMapping;
import org.apache.pdfbox.pdmodel.font.FontMapper;
import org.apache.pdfbox.pdmodel.font.FontMappers;
import org.apache.pdfbox.pdmodel.font.FontMapping;
import org.apache.pdfbox.pdmodel.font.PDCIDSystemInfo;
import org.apache.pdfbox.pdmodel.font.PDFontDescriptor;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.pdmodel.interactive.form.PDTerminalField;
import org.apache.pdfbox.text.PDFTextStripper;

/** Checks a PDF, and extracts its text, with PDFBox. */
final class PdfText {
    private static final int TAIL_BYTES = 8 << 10;
    /** The heap that parsing takes does not follow from the size of a file, and more threads than processors gain nothing. */
    private static final Semaphore PARSERS = new Semaphore(Math.min(4, Runtime.getRuntime().availableProcessors()));

    static {
        FontMappers.set(new BundledFont());
    }

    private PdfText() {}

    /** @param extract false: it only checks the file, and returns no text */
    static String read(String name, byte[] content, boolean extract, Consumer<String> warnings) throws IOException {
        int tail = Math.min(TAIL_BYTES, content.length);
        // PDFBox would read the pages that are left, without an error.
        if (!new String(content, content.length - tail, tail, StandardCharsets.ISO_8859_1).contains("%%EOF")) {
            throw new IOException(name + " is damaged: its end is missing");
        }
        List<String> pages;
        int count;
        String undrawn = "";
        PARSERS.acquireUninterruptibly();
        try (var pdf = Loader.loadPDF(content)) {
            count = pdf.getNumberOfPages();
            var form = extract ? pdf.getDocumentCatalog().getAcroForm(null) : null;
            if (form != null) {
                // What was filled into a form is otherwise not part of its pages.
                undrawn = undrawnValues(form);
                form.flatten();
            }
            pages = extract ? pages(pdf) : List.of();
        } catch (InvalidPasswordException e) {
            throw new IOException(name + " is encrypted; save a copy without its password", e);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new IOException(name + " is damaged: " + e.getMessage(), e);
        } finally {
            PARSERS.release();
        }
        if (count == 0) {
            throw new IOException(name + " is empty: it has no pages");
        }
        return extract ? joined(name, pages, count, undrawn, warnings) : "";
    }

    /** It stops once the text is too long. */
    private static List<String> pages(PDDocument pdf) throws IOException {
        var stripper = new PDFTextStripper();
        var pages = new ArrayList<String>();
        for (long chars = 0; pages.size() < pdf.getNumberOfPages()
                && chars <= MemoryVariables.MAX_VALUE_BYTES; chars += pages.getLast().length()) {
            stripper.setStartPage(pages.size() + 1);
            stripper.setEndPage(pages.size() + 1);
            pages.add(stripper.getText(pdf).replace("\0", "").strip());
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

    private static String joined(String name, List<String> pages, int count, String undrawn, Consumer<String> warnings)
            throws IOException {
        long blank = pages.stream().filter(String::isEmpty).count();
        if (pages.size() < count) {
            throw new IOException(name + " has more than 1 MiB of text, which is too long for a prompt; split it");
        }
        if (blank == count && undrawn.isEmpty()) {
            throw new IOException(name
                    + " has no text, as with a scan, and this model gets only the text of a PDF; set llm.takesPdf if its server takes PDFs, or run OCR first");
        }
        if (blank > 0) {
            warnings.accept(
                    "the model got only the text of the PDF, and " + blank + " of its " + count + " pages have none");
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

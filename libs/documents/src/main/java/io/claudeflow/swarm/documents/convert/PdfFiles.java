package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.PageNumbers;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.convert.pdf.BundledFont;
import io.claudeflow.swarm.documents.convert.pdf.KeptFonts;
import io.claudeflow.swarm.documents.convert.pdf.PagePictures;
import io.claudeflow.swarm.documents.convert.pdf.PageReader;
import io.claudeflow.swarm.documents.page.PageText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.multipdf.PageExtractor;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.font.FontMappers;

/** Opens, checks, splits and renders PDFs, with PDFBox. */
final class PdfFiles {
    private static final int TAIL_BYTES = 8 << 10;
    /** A file of up to this size is parsed in the heap, which is faster. */
    private static final int MAX_HEAP_BYTES = 4 << 20;

    static {
        FontMappers.set(new BundledFont());
    }

    private PdfFiles() {}

    static PDDocument open(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - TAIL_BYTES));
            // PDFBox would read the pages that are left, without an error.
            if (!new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("%%EOF")) {
                throw new UnreadableException("is damaged: its end is missing");
            }
        }
        try {
            var pdf = Files.size(file) > MAX_HEAP_BYTES
                    ? Loader.loadPDF(file.toFile())
                    : Loader.loadPDF(Files.readAllBytes(file));
            pdf.setResourceCache(new KeptFonts());
            if (pdf.getNumberOfPages() == 0) {
                pdf.close();
                throw new UnreadableException("is empty: it has no pages");
            }
            return pdf;
        } catch (InvalidPasswordException e) {
            throw new UnreadableException(UnreadableException.ENCRYPTED);
        }
    }

    /** Counts the pages. It writes the output only for an encrypted PDF, which Anthropic refuses even if it opens without a password. */
    static Conversion.Reply prepare(Path file, Path output) throws IOException {
        try (var pdf = open(file)) {
            if (pdf.isEncrypted()) {
                pdf.setAllSecurityToBeRemoved(true);
                pdf.save(output.toFile());
            }
            return Conversion.Reply.ofPdf(pdf.getNumberOfPages(), PdfText.hasInvoiceData(pdf));
        }
    }

    /** The pages count from 0. */
    static void render(Path file, List<Integer> pages, double pixels, boolean drawsText, SectionWriter output,
            Consumer<String> warnings) throws IOException {
        var incomplete = new ArrayList<Integer>();
        var lackingText = new ArrayList<Integer>();
        try (var pdf = open(file)) {
            var pictures = new PagePictures(pdf, pixels, drawsText);
            for (int index : pages) {
                var picture = pictures.render(index);
                output.add(new Passage("", index + 1, "", true), output.write(picture.bytes()));
                if (picture.lacksText()) {
                    lackingText.add(index + 1);
                }
                if (picture.incomplete()) {
                    incomplete.add(index + 1);
                }
            }
        }
        if (!lackingText.isEmpty()) {
            warnings.accept(Gaps.possible("the picture of " + PageNumbers.describe(lackingText)
                    + " lacks characters or entries for which the PDF has no font or drawing, so the model got them at most as text;"
                    + " print it to a new PDF to include them"));
        }
        if (!incomplete.isEmpty()) {
            warnings.accept(Gaps.certain("a picture on " + PageNumbers.describe(incomplete)
                    + " cannot be decoded, so the model did not get it"));
        }
    }

    static int pages(Path file) throws IOException {
        try (var pdf = open(file)) {
            return pdf.getNumberOfPages();
        }
    }

    /** The index counts from 0. */
    static PageText text(Path file, int index) throws IOException {
        try (var pdf = open(file)) {
            return new PageReader(pdf).readWithBoxes(pdf.getPage(index));
        }
    }

    /** Returns a page as JPEG, turned clockwise by so many degrees beyond its own rotation. The index counts from 0. */
    static byte[] draw(Path file, int index, double pixels, int turn) throws IOException {
        try (var pdf = open(file)) {
            var page = pdf.getPage(index);
            page.setRotation(page.getRotation() + turn);
            return new PagePictures(pdf, pixels, true).render(index).bytes();
        }
    }

    /** The pages count from 0, and {@code to} is not included. */
    static void copyPages(Path file, int from, int to, Path output) throws IOException {
        try (var pdf = open(file); var part = new PageExtractor(pdf, from + 1, to).extract()) {
            part.save(output.toFile());
        }
    }
}

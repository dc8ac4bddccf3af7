package io.claudeflow.swarm.documents.convert;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.multipdf.PageExtractor;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;

/** Opens, checks and splits PDFs, with PDFBox. */
final class PdfFiles {
    private static final int TAIL_BYTES = 8 << 10;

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
            var pdf = Loader.loadPDF(file.toFile());
            if (pdf.getNumberOfPages() == 0) {
                pdf.close();
                throw new UnreadableException("is empty: it has no pages");
            }
            return pdf;
        } catch (InvalidPasswordException e) {
            throw new UnreadableException(UnreadableException.ENCRYPTED);
        }
    }

    static int countPages(Path file) throws IOException {
        try (var pdf = open(file)) {
            return pdf.getNumberOfPages();
        }
    }

    /** The pages count from 0, and {@code to} is not included. */
    static void copyPages(Path file, int from, int to, Path output) throws IOException {
        try (var pdf = open(file); var part = new PageExtractor(pdf, from + 1, to).extract()) {
            part.save(output.toFile());
        }
    }
}

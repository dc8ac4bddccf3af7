package io.claudeflow.swarm.e2e;

import java.awt.Color;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.graphics.image.JPEGFactory;
import org.apache.pdfbox.rendering.ImageType;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.jspecify.annotations.Nullable;

/**
 * A page of text as a PDF, a photo or a scan. It is drawn with the font that PDFBox contains, so the machine needs no fonts.
 *
 * @param lines a bar separates the columns of a line
 */
record DrawnDocument(List<String> lines) {
    private static final String FONT = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
    private static final PDRectangle PAGE = PDRectangle.A6;
    private static final int DOTS_PER_INCH = 200;

    DrawnDocument(String... lines) {
        this(List.of(lines));
    }

    /** Writes a PDF with text. */
    void writePdf(Path file) throws IOException {
        try (var pdf = pdf(null)) {
            pdf.save(file.toFile());
        }
    }

    /** Writes a PDF that has the picture of this page, and the stamp as its only text. */
    void writeScan(Path file, String stamp) throws IOException {
        try (var pdf = new DrawnDocument(stamp).pdf(picture())) {
            pdf.save(file.toFile());
        }
    }

    /** Writes a JPEG in which the page is turned clockwise. */
    void writePhoto(Path file, double degrees) throws IOException {
        var page = picture();
        double angle = Math.toRadians(degrees);
        double sine = Math.abs(Math.sin(angle));
        double cosine = Math.abs(Math.cos(angle));
        var photo = new BufferedImage((int) (page.getWidth() * cosine + page.getHeight() * sine),
                (int) (page.getWidth() * sine + page.getHeight() * cosine), BufferedImage.TYPE_INT_RGB);
        var graphics = photo.createGraphics();
        graphics.setBackground(Color.GRAY);
        graphics.clearRect(0, 0, photo.getWidth(), photo.getHeight());
        graphics.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        graphics.translate(photo.getWidth() / 2.0, photo.getHeight() / 2.0);
        graphics.rotate(angle);
        graphics.drawImage(page, -page.getWidth() / 2, -page.getHeight() / 2, null);
        graphics.dispose();
        ImageIO.write(photo, "jpeg", file.toFile());
    }

    static void writeTiff(Path file, List<DrawnDocument> pages) throws IOException {
        var writer = ImageIO.getImageWritersByFormatName("tiff").next();
        try (var out = ImageIO.createImageOutputStream(file.toFile())) {
            writer.setOutput(out);
            writer.prepareWriteSequence(null);
            for (var page : pages) {
                writer.writeToSequence(new IIOImage(page.picture(), null, null), null);
            }
            writer.endWriteSequence();
        } finally {
            writer.dispose();
        }
    }

    private BufferedImage picture() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var pdf = pdf(null)) {
            pdf.save(bytes);
        }
        // The font is embedded only when the document is saved.
        try (var saved = Loader.loadPDF(bytes.toByteArray())) {
            return new PDFRenderer(saved).renderImageWithDPI(0, DOTS_PER_INCH, ImageType.GRAY);
        }
    }

    private PDDocument pdf(@Nullable BufferedImage background) throws IOException {
        var pdf = new PDDocument();
        var page = new PDPage(PAGE);
        pdf.addPage(page);
        try (var fontFile = Objects.requireNonNull(PDDocument.class.getResourceAsStream(FONT));
                var content = new PDPageContentStream(pdf, page)) {
            var font = PDType0Font.load(pdf, fontFile);
            float top = PAGE.getHeight() - 50;
            if (background != null) {
                content.drawImage(JPEGFactory.createFromImage(pdf, background), 0, 0, PAGE.getWidth(),
                        PAGE.getHeight());
                top = 20;
            }
            for (int row = 0; row < lines.size(); row++) {
                var cells = lines.get(row).split("\\|", -1);
                for (int column = 0; column < cells.length; column++) {
                    content.beginText();
                    content.setFont(font, 11);
                    content.newLineAtOffset(25 + 100f * column, top - 20f * row);
                    content.showText(cells[column]);
                    content.endText();
                }
            }
        }
        return pdf;
    }
}

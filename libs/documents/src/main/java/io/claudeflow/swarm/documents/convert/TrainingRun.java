package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.convert.pdf.BundledFont;
import io.claudeflow.swarm.kit.bus.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDDocumentNameDictionary;
import org.apache.pdfbox.pdmodel.PDEmbeddedFilesNameTreeNode;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.filespecification.PDComplexFileSpecification;
import org.apache.pdfbox.pdmodel.common.filespecification.PDEmbeddedFile;
import org.apache.pdfbox.pdmodel.font.FontMapper;
import org.apache.pdfbox.pdmodel.font.FontMappers;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDTrueTypeFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.apache.pdfbox.pdmodel.font.encoding.WinAnsiEncoding;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;

/**
 * A converter process that reads and draws a PDF of its own and ends, so that its JVM can record the classes that most PDFs need. Its argument is its folder. See
 * {@link io.claudeflow.swarm.documents.ConverterTraining}.
 */
public final class TrainingRun {
    private static final String INVOICE_DATA = """
            <CrossIndustryInvoice><ExchangedDocument><ID>A-1</ID><IssueDateTime><DateTimeString format="102">20300112</DateTimeString></IssueDateTime></ExchangedDocument>
            <SupplyChainTradeTransaction><IncludedSupplyChainTradeLineItem><Name>Paper</Name><LineTotalAmount>3.00</LineTotalAmount></IncludedSupplyChainTradeLineItem>
            <GrandTotalAmount currencyID="EUR">3.00</GrandTotalAmount></SupplyChainTradeTransaction></CrossIndustryInvoice>
            """;
    private static final int LINES = 10;

    private TrainingRun() {}

    public static void main(String[] arguments) throws IOException {
        FontMappers.set(new BundledFont());
        try (var pdf = invoice()) {
            pdf.save(Path.of(arguments[0], Conversion.INPUT).toFile());
        }
        System.setIn(stream(Stream.of(Conversion.Job.SECTIONS, Conversion.Job.PAGE_TEXT, Conversion.Job.SHOWN_PAGE)
                .map(job -> Json.write(new Conversion.Request(job, "invoice.pdf", List.of(1))) + "\n")
                .collect(Collectors.joining())));
        Main.main(arguments);
    }

    private static PDDocument invoice() throws IOException {
        var pdf = new PDDocument();
        for (var font : List.of(new PDType1Font(Standard14Fonts.FontName.HELVETICA), PDType0Font.load(pdf, fontFile()),
                PDTrueTypeFont.load(pdf, fontFile(), WinAnsiEncoding.INSTANCE))) {
            addPage(pdf, font);
        }
        var attached = new PDComplexFileSpecification();
        attached.setFile("factur-x.xml");
        attached.setEmbeddedFile(new PDEmbeddedFile(pdf, stream(INVOICE_DATA), COSName.FLATE_DECODE));
        var files = new PDEmbeddedFilesNameTreeNode();
        files.setNames(Map.of(attached.getFile(), attached));
        var names = new PDDocumentNameDictionary(pdf.getDocumentCatalog());
        names.setEmbeddedFiles(files);
        return pdf;
    }

    private static void addPage(PDDocument pdf, PDFont font) throws IOException {
        var page = new PDPage();
        pdf.addPage(page);
        page.setAnnotations(List.of(new PDAnnotationLink()));
        try (var content = new PDPageContentStream(pdf, page)) {
            content.saveGraphicsState();
            content.addRect(10, 10, 580, 770);
            content.clip();
            content.setNonStrokingColor(0.9f, 0.9f, 0.9f);
            content.addRect(40, 690, 500, 30);
            content.fill();
            content.moveTo(40, 680);
            content.lineTo(540, 680);
            content.stroke();
            content.setNonStrokingColor(0f);
            content.beginText();
            content.setFont(font, 10);
            content.newLineAtOffset(50, 700);
            for (int line = 0; line < LINES; line++) {
                content.showTextWithPositioning(
                        new Object[]{"Paper for the café, as ordered", -9_000f, "2 x 1.50", -3_000f, "3.00 €"});
                content.newLineAtOffset(0, -14);
            }
            content.endText();
            content.restoreGraphicsState();
        }
    }

    private static InputStream fontFile() {
        return FontMapper.class.getResourceAsStream(BundledFont.RESOURCE);
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}

package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.PageNumbers;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.convert.pdf.PageContent;
import io.claudeflow.swarm.documents.convert.pdf.PageReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.common.PDNameTreeNode;
import org.apache.pdfbox.pdmodel.common.filespecification.PDComplexFileSpecification;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationFileAttachment;

/** Adds the pages of a PDF to the output, and says what a model does not get of them. */
final class PdfText {
    private static final String ACROBAT_SETTINGS = ".joboptions";
    /** Many shops write their invoices with this library, which hides its name in each. */
    private static final Pattern LIBRARY_MARK = Pattern.compile("Powered\\s+by\\s+TCPDF\\s+\\(www\\.tcpdf\\.org\\)");
    private static final Pattern WORD = Pattern.compile("\\p{L}++|\\p{N}[\\p{N}.,]*+(?<![.,])|\\p{N}++");

    private PdfText() {}

    /**
     * @param label the name of an attachment; empty: the PDF is the item's own file
     * @param copied whether every page has the PDF as its source, and not only a page that a model has to see
     */
    static void read(String label, Path file, boolean copied, SectionWriter output, Attachments attachments,
            Findings warnings) throws IOException {
        try (var pdf = PdfFiles.open(file)) {
            if (pdf.getDocumentCatalog().getCOSObject().getBoolean("NeedsRendering", false)) {
                throw new UnreadableException(
                        "is a dynamic XFA form, which only Adobe's programs show; print it to a new PDF there");
            }
            var pages = pages(pdf);
            var undecodable = numbers(pages, PageContent.Graphics.JPEG_2000);
            var scans = numbers(pages, PageContent.Graphics.PICTURE);
            if (!undecodable.isEmpty()) {
                var problem = "has scans in JPEG 2000 on " + PageNumbers.describe(undecodable)
                        + ", which cannot be decoded";
                if (scans.isEmpty() && pages.stream().allMatch(page -> PageContent.isLittle(page.text()))) {
                    throw new UnreadableException(
                            problem + "; print it to a new PDF, or set llm.takesPdf if the model's server takes PDFs");
                }
                warnings.accept(Gaps.certain("the PDF " + problem
                        + ", so the model got only their text; print it to a new PDF to include them"));
            }
            if (scans.isEmpty() && pages.stream().allMatch(page -> page.text().isBlank())) {
                throw new UnreadableException("is empty: its pages have no text and no pictures");
            }
            var illustrated = numbers(pages, PageContent.Graphics.SMALL_PICTURES);
            if (!illustrated.isEmpty()) {
                warnings.accept(
                        Gaps.possible("the model did not get the pictures on " + PageNumbers.describe(illustrated)));
            }
            var withUnshown = IntStream.rangeClosed(1, pages.size())
                    .filter(number -> hasUnshownText(pages, number - 1))
                    .boxed()
                    .toList();
            if (!withUnshown.isEmpty()) {
                warnings.accept("the model did not get text on " + PageNumbers.describe(withUnshown)
                        + " that the PDF has but does not show");
                warnings.changed(ReadingChange.UNSHOWN_TEXT);
            }
            var source = !copied && scans.isEmpty() && pages.stream().allMatch(page -> page.inset() == null)
                    ? null
                    : label.isEmpty() ? Conversion.Span.WHOLE_INPUT : output.copy(file);
            for (int at = 0; at < pages.size(); at++) {
                var page = pages.get(at);
                boolean rendered = page.graphics() == PageContent.Graphics.PICTURE;
                // A page with much text on a background picture is looked up like any other.
                boolean scan = (rendered || page.graphics() == PageContent.Graphics.JPEG_2000)
                        && PageContent.isLittle(page.text());
                output.add(new Passage(label, at + 1, page.text(), scan), rendered || copied ? source : null,
                        page.inset() == null
                                ? null
                                : new Conversion.Inset(page.inset(), Objects.requireNonNull(source)));
            }
            for (var attached : attachedFiles(pdf)) {
                var name = Objects.requireNonNullElse(attached.getFilename(), "");
                if (InvoiceXml.hasName(name)) {
                    readInvoice(label, attached, pages, output, warnings);
                } else if (!name.toLowerCase(Locale.ROOT).endsWith(ACROBAT_SETTINGS)) {
                    try (var in = attached.getEmbeddedFile().createInputStream()) {
                        var _ = attachments.add(name, in);
                    }
                }
            }
        }
    }

    static boolean hasInvoiceData(PDDocument pdf) {
        try {
            return attachedFiles(pdf).stream()
                    .anyMatch(file -> InvoiceXml.hasName(Objects.requireNonNullElse(file.getFilename(), "")));
        } catch (IOException damaged) {
            // A provider may still be able to read the pages.
            return false;
        }
    }

    private static void readInvoice(String label, PDComplexFileSpecification file, List<PageContent> pages,
            SectionWriter output, Findings warnings) throws IOException {
        String data;
        try (var in = file.getEmbeddedFile().createInputStream()) {
            data = InvoiceXml.read(in, pages.stream().map(PageContent::text).toList());
        } catch (IOException e) {
            warnings.accept(Gaps.certain(UnreadableException.explain(file.getFilename(), e)));
            return;
        }
        output.add(new Passage((label.isEmpty() ? "" : label + "/") + file.getFilename(), 0, data, false), null);
    }

    private static List<PageContent> pages(PDDocument pdf) throws IOException {
        var reader = new PageReader(pdf);
        var pages = new ArrayList<PageContent>();
        long chars = 0;
        for (var page : pdf.getPages()) {
            pages.add(reader.read(page));
            chars += pages.getLast().text().length();
            if (chars > Conversion.MAX_TEXT_CHARS) {
                throw UnreadableException.tooMuchText();
            }
        }
        if (pages.size() < pdf.getNumberOfPages()) {
            throw new UnreadableException("is damaged: some of its pages are missing");
        }
        var last = pages.removeLast();
        pages.add(
                new PageContent(last.text() + reader.unplacedFields(), last.graphics(), last.inset(), last.unshown()));
        return pages;
    }

    /** Browsers draw a line at the end of a page on both pages, and clip it on one. So words that the pages around it show do not count. */
    private static boolean hasUnshownText(List<PageContent> pages, int index) {
        var unshown = LIBRARY_MARK.matcher(String.join(" ", pages.get(index).unshown())).replaceAll("");
        if (unshown.isBlank()) {
            return false;
        }
        var shown = pages.subList(Math.max(0, index - 1), Math.min(pages.size(), index + 2))
                .stream()
                .flatMap(page -> WORD.matcher(page.text()).results().map(MatchResult::group))
                .collect(Collectors.toSet());
        return !WORD.matcher(unshown).results().map(MatchResult::group).allMatch(shown::contains);
    }

    private static List<Integer> numbers(List<PageContent> pages, PageContent.Graphics graphics) {
        return IntStream.rangeClosed(1, pages.size())
                .filter(number -> pages.get(number - 1).graphics() == graphics)
                .boxed()
                .toList();
    }

    private static List<PDComplexFileSpecification> attachedFiles(PDDocument pdf) throws IOException {
        var files = new ArrayList<PDComplexFileSpecification>();
        var names = pdf.getDocumentCatalog().getNames();
        if (names != null && names.getEmbeddedFiles() != null) {
            collect(names.getEmbeddedFiles(), files);
        }
        for (var page : pdf.getPages()) {
            for (var annotation : page.getAnnotations()) {
                if (annotation instanceof PDAnnotationFileAttachment clip
                        && clip.getFile() instanceof PDComplexFileSpecification file) {
                    files.add(file);
                }
            }
        }
        var seen = new HashSet<COSStream>();
        files.removeIf(file -> file.getEmbeddedFile() == null || !seen.add(file.getEmbeddedFile().getCOSObject()));
        return files;
    }

    private static void collect(PDNameTreeNode<PDComplexFileSpecification> node, List<PDComplexFileSpecification> files)
            throws IOException {
        if (node.getNames() != null) {
            files.addAll(node.getNames().values());
        }
        if (node.getKids() != null) {
            for (var child : node.getKids()) {
                collect(child, files);
            }
        }
    }
}

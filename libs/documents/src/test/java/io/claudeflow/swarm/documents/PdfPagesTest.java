package io.claudeflow.swarm.documents;

import static io.claudeflow.swarm.documents.Pdfs.picture;
import static io.claudeflow.swarm.documents.Pdfs.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.documents.layout.PageLayout;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PdfPagesTest {
    private static final String LETTER = IntStream.range(0, 8)
            .mapToObj(at -> text(50, 600 - 12 * at, "This is one line of a rather ordinary letter."))
            .collect(Collectors.joining());

    private final List<String> warnings = new ArrayList<>();

    @AutoClose
    private final DocumentReader reader = new DocumentReader(() -> true, warnings::add);

    private Document read(byte[] pdf) throws IOException {
        return reader.read("a.pdf", FileVersion.of(pdf), new DocumentReader.Options(false, false, 0));
    }

    private String words(byte[] pdf) throws IOException {
        return read(pdf).text().replaceAll(" +", " ").replaceAll("\n\\s+", "\n");
    }

    @Test
    void valuesFollowTheirLabelsInWhateverOrderTheyAreDrawn() throws IOException {
        assertEquals("Invoice no. 5501 Customer no. 88", words(Pdfs.of(text(300, 700, "Customer no.")
                + text(120, 701, "5501") + text(380, 700, "88") + text(50, 700, "Invoice no."))));
    }

    @Test
    void anAmountStaysUnderItsHeadingBesideALongText() throws IOException {
        var lines = read(Pdfs.of(text(50, 700, "Text") + text(300, 700, "Debit") + text(350, 700, "Credit")
                + text(50, 688, "little ".repeat(11)) + text(300, 688, "50.00") + text(50, 676, "Refund")
                + text(350, 676, "50.00"))).text().lines().toList();
        assertEquals(List.of(lines.getFirst().indexOf("Debit"), lines.getFirst().indexOf("Credit")),
                List.of(lines.get(1).indexOf("50.00"), lines.get(2).indexOf("50.00")));
    }

    @ParameterizedTest
    @CsvSource({"and so the text goes on in the, 16", "Delivery of all goods from the, 8"})
    void onlyColumnsOfProseAreReadInTurn(String words, int lines) throws IOException {
        var page = IntStream.range(0, 8)
                .mapToObj(at -> text(50, 700 - 12 * at, words + " west") + text(230, 700 - 12 * at, words + " east"))
                .collect(Collectors.joining());
        var read = words(Pdfs.of(page));
        assertEquals(lines, read.lines().count(), read);
        assertEquals(lines == 16, read.lastIndexOf("west") < read.indexOf("east"), read);
    }

    @ParameterizedTest
    @CsvSource({"50 703 16.7 0.5 re f, ~~100~~ 80", "50 703 m 81 703 l S, ~~100 80~~", "50 699 16.7 0.5 re f, 100 80",
        "50 703 m 300 703 l S, 100 80", "50 703 16.7 0.5 re n, 100 80"})
    void onlyALineThroughATextStrikesItOut(String line, String expected) throws IOException {
        assertEquals(expected, words(Pdfs.of(text(50, 700, "100 80") + line)));
    }

    @Test
    void aBorderKeepsAQuantityApartFromItsPrice() throws IOException {
        var row = text(50, 700, "2") + text(59, 700, "150,00");
        assertEquals("2  150,00", read(Pdfs.of(row + "57 695 m 57 712 l S")).text());
        assertEquals("2 150,00", read(Pdfs.of(row + "57 595 m 57 612 l S")).text());
    }

    @ParameterizedTest
    @CsvSource({"Total 12.50, Total 12.50", "1234 5, 1 2 3 4 5"})
    void spacedLettersFormWordsButDigitsAloneDoNot(String letters, String expected) throws IOException {
        assertEquals(expected,
                words(Pdfs.of("BT /F 10 Tf 50 700 Td [" + letters.replaceAll(".", "($0) -200 ") + "] TJ ET")));
    }

    @Test
    void aPrintedRadioButtonShowsItsChoice() throws IOException {
        var circle = "q %1$d 0 0 %1$d %2$d 703 cm 1 0 m 1 1 0 1 v -1 1 -1 0 v -1 -1 0 -1 v 1 -1 1 0 v %3$s Q ";
        assertEquals("Yes ◉ No",
                words(Pdfs.of(text(60, 700, "Yes") + text(110, 700, "No") + circle.formatted(5, 50, "S")
                        + circle.formatted(5, 100, "S") + circle.formatted(3, 100, "f"))));
    }

    @ParameterizedTest
    @CsvSource({"(דג) בא, אב (גד)", ")דג( בא, אב (גד)", "Total 500.00 בא ILS, Total 500.00 אב ILS"})
    void textFromRightToLeftIsPutInReadingOrder(String seen, String read) {
        assertEquals(read, PageLayout.reorder(seen));
    }

    @Test
    void fieldsAndTicksAreAtTheirPlace() throws IOException {
        assertEquals("Name Ada Country France\n[x] Paid [ ] Open\n✓ Sent", words(Pdfs.annotated("""
                <</Subtype/Widget/FT/Tx/V(Ada)/Rect[90 695 190 712]>>
                <</Subtype/Widget/FT/Tx/V(hidden)/F 2/Rect[400 695 500 712]>>
                <</Subtype/Widget/FT/Ch/V(fr)/Opt[[(fr)(France)]]/Rect[250 695 350 712]>>
                <</Subtype/Widget/Parent<</FT/Btn/V/a>>/AS/a/Rect[50 649 60 659]>>
                <</Subtype/Widget/Parent<</FT/Btn/V/a>>/AS/Off/Rect[150 649 160 659]>>
                """, text(50, 700, "Name") + text(200, 700, "Country") + text(65, 650, "Paid") + text(165, 650, "Open")
                + "50 604 m 53 600 l 59 609 l S " + text(65, 600, "Sent"))));
    }

    @Test
    void aWatermarkARepeatedTextAndAFootnoteChangeNoNumber() throws IOException {
        assertEquals("Total 1100\n25^1\nCOPY", words(Pdfs.of(text(50, 700, "Total 1100").repeat(2)
                + "BT /F 10 Tf 50 680 Td (25) Tj /F 6 Tf 4 Ts (1) Tj ET BT /F 30 Tf .7 .7 -.7 .7 60 680 Tm (COPY) Tj ET")));
    }

    @Test
    void aStampedScanIsRendered() throws IOException {
        var document = (Document.Pages) read(Pdfs.of(LETTER, picture(0, 100, 600, 700) + text(50, 20, "Page 2")));
        var pictures = document.pages().stream().map(Document.Page::picture).filter(Objects::nonNull).toList();
        assertEquals("page 2", Document.Image.describe(pictures));
        var image = ImageIO.read(new ByteArrayInputStream(reader.render(document, pictures).getFirst().file().bytes()));
        assertEquals(List.of(0, 255),
                List.of(image.getRGB(600, 600) & 255, image.getRGB(600, image.getHeight() - 1) & 255));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aPageOnWhichSomebodyHasDrawnIsRenderedToo() throws IOException {
        assertInstanceOf(Document.Pages.class,
                read(Pdfs.annotated("<</Subtype/Ink/InkList[[50 600 90 610]]/Rect[50 600 90 610]>>", LETTER)));
    }

    @Test
    void aPictureInTheTextIsNamedButALogoIsNot() throws IOException {
        assertInstanceOf(Document.Text.class,
                read(Pdfs.of(LETTER + picture(0, 700, 600, 100), LETTER + picture(50, 200, 300, 200))));
        assertEquals(List.of(Gaps.possible("the model did not get the pictures on page 2")), warnings);
    }

    @Test
    void aScanThatCannotBeDecodedIsNeverSentAsAWhitePageInSilence() throws IOException {
        var scan = picture(0, 0, 600, 800);
        assertTrue(String
                .valueOf(assertThrows(IOException.class, () -> read(Pdfs.of(scan.replace("/P", "/J")))).getMessage())
                .contains("JPEG 2000 on page 1"));
        var damaged = (Document.Pages) read(Pdfs.of(scan.replace("/P", "/D")));
        assertEquals(1,
                reader.render(damaged, List.of(Objects.requireNonNull(damaged.pages().getFirst().picture()))).size());
        assertEquals(List.of("to check: a picture on page 1 cannot be decoded, so the model did not get it"), warnings);
    }
}

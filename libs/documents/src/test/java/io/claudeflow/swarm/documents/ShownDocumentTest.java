package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.claudeflow.swarm.documents.layout.PageLayout;
import io.claudeflow.swarm.documents.layout.Word;
import io.claudeflow.swarm.documents.page.Box;
import io.claudeflow.swarm.documents.page.Page;
import io.claudeflow.swarm.documents.page.RecognizedText;
import io.claudeflow.swarm.documents.page.ShownDocument;
import io.claudeflow.swarm.documents.source.Place;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.awt.Color;
import java.awt.Rectangle;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShownDocumentTest {
    private static final String RED = "1 0 0 rg ";
    private static final String BLACK = "0 g ";
    private static final Place TOTAL = new Place("", 1, 1, "", "Total  ", "13.40", "");
    private static final String INVOICE = Pdfs.text(100, 700, "Total") + RED + Pdfs.text(300, 700, "13.40") + BLACK
            + Pdfs.text(100, 688, "Cash 13.40");

    @ParameterizedTest
    @ValueSource(strings = {"", "/Rotate 90", "/Rotate 180", "/Rotate -90/CropBox[50 300 500 750]"})
    void theBoxIsAroundTheValueOnTheUprightPicture(String entries) throws IOException {
        var document = open("a.pdf", withEntries(entries, Pdfs.of(INVOICE)));
        var page = document.page(1);
        var box = page.boxOf(TOTAL, "13.4").orElseThrow();

        var picture = picture(document, page);
        assertSurroundsRed(box, picture);
        assertTrue(box.width() * picture.getWidth() > box.height() * picture.getHeight());
        assertEquals(List.of("Total", "13.40", "Cash", "13.40"), page.words().stream().map(Page.Word::text).toList());
        assertTrue(page.words().getFirst().box().x() < box.x());
        assertEquals(new Page.Word("13.40", 1, box), page.words().get(1));
    }

    @Test
    void aPageWhoseRotationMakesItsTextUprightIsNotTurned() throws IOException {
        var document = open("a.pdf", withEntries("/Rotate 90", Pdfs.of("0 1 -1 0 800 0 cm " + INVOICE)));
        var page = document.page(1);

        assertEquals(0, page.turn());
        assertSurroundsRed(page.boxOf(TOTAL, "").orElseThrow(), picture(document, page));
    }

    @Test
    void theExcerptsAndTheLineChooseAmongEqualTexts() throws IOException {
        var document = open("a.pdf", Pdfs.of(Pdfs.text(100, 700, "Cover"),
                Pdfs.text(100, 700, "15.00 5.00") + Pdfs.text(100, 688, "Tea 15.00 5.00 5.00")));
        var page = document.page(2);
        var words = page.words();

        assertEquals(words.get(5).box(), page.boxOf(place(2, "Tea 15.00 5.00 ", ""), "").orElseThrow());
        assertEquals(words.get(4).box(), page.boxOf(place(7, "…a 15.00 ", " 5.…"), "").orElseThrow());
        assertEquals(words.get(1).box(), page.boxOf(place(1, "", ""), "").orElseThrow());
        assertEquals(Optional.empty(), page.boxOf(place(7, "Coffee ", ""), ""));
        assertEquals(Optional.empty(), document.page(1).boxOf(place(1, "", ""), ""));
    }

    @Test
    void theCharactersOfHebrewTextKeepTheirPlaces() {
        var seen = "13.40םוכס";
        var layout = PageLayout.of(IntStream.range(0, seen.length())
                .mapToObj(at -> new Word(seen.substring(at, at + 1), at * 5, at * 5 + 5, 20, 10, false))
                .toList(), List.of(), List.of());

        assertEquals("סכום13.40", layout.text());
        assertEquals(List.of(40, 35, 30, 25, 0, 5, 10, 15, 20),
                layout.characters().map(character -> (int) character.left()).toList());
    }

    @Test
    void aLargePhotoIsScaledDown() throws IOException {
        var large = new BufferedImage(3200, 2400, BufferedImage.TYPE_3BYTE_BGR);
        var canvas = large.createGraphics();
        var _ = canvas.drawImage(photo(), 0, 0, 3200, 2400, null);
        canvas.dispose();
        var document = open("a.bmp", encoded("bmp", large));

        var picture = picture(document, document.page(1).with(recognition(90)));
        assertEquals(List.of(2121, 2828), List.of(picture.getWidth(), picture.getHeight()));
        assertSurroundsRed(new Box(0.5, 0.2, 0.25, 0.1).turned(90), picture);
    }

    private static Place place(int line, String before, String after) {
        return new Place("", 2, line, "", before, "5.00", after);
    }

    @Test
    void theBoxOfAWrappedValueHasAllItsLinesAndNotTheNextColumn() throws IOException {
        var document = open("a.pdf", Pdfs.of(Pdfs.text(100, 700, "Invoice") + Pdfs.text(100, 688, "Leeds") + RED
                + Pdfs.text(300, 700, "12 Mill Road,") + Pdfs.text(300, 688, "Leeds LS1 4AP") + BLACK
                + Pdfs.text(300, 676, "England")));
        var page = document.page(1);

        assertSurroundsRed(page.boxOfValue(TextNode.valueOf("12 Mill Road, Leeds LS1 4AP")).orElseThrow(),
                picture(document, page));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 90, 180, 270})
    void aPhotoIsTurnedAsItsRecognitionSays(int rotation) throws IOException {
        var document = open("a.png", encoded("png", photo()));
        var page = document.page(1).with(recognition(rotation));

        var picture = picture(document, page);
        assertEquals(rotation % 180 == 0 ? 400 : 300, picture.getWidth());
        assertSurroundsRed(page.boxOf(new Place("", 0, 2, "", "TOTAL  ", "13.40", ""), "").orElseThrow(), picture);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.5, 0", "2, 0.25, 0", "3, 0.5, 180", "6, 0.5, 90", "8, 0.5, 270"})
    void aPhotoIsTurnedAsItsTagSaysAndLosesItsTags(int orientation, double left, int degrees) throws IOException {
        var plain = encoded("jpeg", photo());
        var tagged = new ByteArrayOutputStream();
        tagged.write(plain, 0, 2);
        tagged.write(HexFormat.of()
                .parseHex("ffe100224578696600004d4d002a0000000800010112000300000001%04x000000000000"
                        .formatted(orientation)));
        tagged.write(plain, 2, plain.length - 2);
        var document = open("a.jpg", tagged.toByteArray());

        assertSurroundsRed(new Box(left, 0.2, 0.25, 0.1).turned(degrees), picture(document, document.page(1)));
        assertEquals(-1, new String(document.picture(document.page(1)), StandardCharsets.ISO_8859_1).indexOf("Exif"));
    }

    @Test
    void aDoubtAndAProposalHaveTheBoxOfWhatThePageSays() throws IOException {
        var page = open("a.png", encoded("png", photo())).page(1).with(recognition(0));
        var total = Optional.of(page.words().getLast().box());

        assertEquals(total, page.boxOfDoubt("the picture seems to say 13.40"));
        assertEquals(total, page.boxOfDoubt("the picture seems to say 19.40 or 13.40"));
        assertEquals(total, page.boxOfValue(DoubleNode.valueOf(13.4)));
        assertEquals(Optional.of(page.words().get(1).box()), page.boxOfDoubt("the picture seems to say \"TOTAL\""));
        assertEquals(Optional.empty(), page.boxOfDoubt("the picture seems to say 3.40"));
        assertEquals(Optional.empty(), page.boxOfDoubt("it is not in its own row, but in the row of 13.40"));
    }

    @Test
    void theImagesAreThoseThatAnAgentRecognises() throws IOException {
        var scan = Pdfs.of(INVOICE, Pdfs.picture(0, 0, 600, 800));
        var zip = zip(Map.of("a.pdf", scan, "b.png", encoded("png", photo()), "c.tif",
                encoded("tiff", photo(), photo()), "d.tif", encoded("tiff", photo())));
        try (var reader = new DocumentReader(() -> true, _ -> {})) {
            var images = reader.pictures("all.zip", zip, new DocumentReader.Options(false, false, 0));
            assertEquals(5, images.size());
            for (var image : images) {
                var shown = ShownDocument.open("all.zip", zip, image.file()).page(Math.max(1, image.page())).image();
                assertEquals(image.identity(), shown.orElseThrow().identity());
                assertEquals(image.kind(), shown.orElseThrow().kind());
            }
        }
    }

    @Test
    void eachPageOfATiffFileIsDrawn() throws IOException {
        var document = open("a.tif", encoded("tiff", new BufferedImage(50, 50, BufferedImage.TYPE_3BYTE_BGR), photo()));

        assertEquals(2, document.pages());
        assertSurroundsRed(new Box(0.5, 0.2, 0.25, 0.1), picture(document, document.page(2)));
    }

    @Test
    void aFileInsideAnotherHasItsPagesOrItsText() throws IOException {
        var zip = zip(Map.of("in/a.pdf", Pdfs.of(INVOICE), "b.txt", "Paid".getBytes(StandardCharsets.UTF_8)));
        var document = ShownDocument.open("all.zip", zip, "in/a.pdf");
        var page = document.page(1);

        assertSurroundsRed(page.boxOf(new Place("in/a.pdf", 1, 1, "", "", "13.40", ""), "").orElseThrow(),
                picture(document, page));
        assertEquals(Optional.empty(), page.boxOf(TOTAL, ""));
        assertEquals("Paid", ShownDocument.open("all.zip", zip, "b.txt").text());
        assertTrue(ShownDocument.open("all.zip", zip, "").text().contains("# File: b.txt\n\nPaid"));
        assertEquals("all.zip has no readable file c.pdf",
                assertThrows(IOException.class, () -> ShownDocument.open("all.zip", zip, "c.pdf")).getMessage());
    }

    @Test
    void aWebPageHasOnlyItsText() throws IOException {
        var document = open("a.html", "<p>Total 13.40<script>alert(1)</script>".getBytes(StandardCharsets.UTF_8));

        assertEquals(0, document.pages());
        assertEquals("Total 13.40", document.text().strip());
    }

    @Test
    void anErrorNamesTheFileAndTheCause() throws IOException {
        var pdf = Pdfs.of(INVOICE);
        var whole = open("a.pdf", pdf);
        var huge = new FileVersion(FileVersion.Mode.PLAIN, 1L << 30, () -> new ByteArrayInputStream(pdf));

        assertEquals("a.pdf has no page 2", assertThrows(IOException.class, () -> whole.page(2)).getMessage());
        assertEquals("a.pdf is damaged: its end is missing",
                assertThrows(IOException.class, () -> open("a.pdf", Arrays.copyOf(pdf, 300))).getMessage());
        assertEquals("a.pdf " + Conversion.TOO_LARGE,
                assertThrows(IOException.class, () -> ShownDocument.open("a.pdf", huge, "")).getMessage());
    }

    private static ShownDocument open(String name, byte[] file) throws IOException {
        return ShownDocument.open(name, FileVersion.of(file), "");
    }

    private static BufferedImage picture(ShownDocument document, Page page) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(document.picture(page)));
    }

    private static byte[] withEntries(String entries, byte[] pdf) {
        return new String(pdf, StandardCharsets.ISO_8859_1).replace("/MediaBox", entries + "/MediaBox")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The box has to contain all red pixels, and be less than twice as large as the rectangle around them. */
    private static void assertSurroundsRed(Box box, BufferedImage picture) {
        var red = new Rectangle(0, 0, -1, -1);
        for (int y = 0; y < picture.getHeight(); y++) {
            for (int x = 0; x < picture.getWidth(); x++) {
                int colour = picture.getRGB(x, y);
                if ((colour >> 16 & 0xFF) - (colour & 0xFF) > 120) {
                    red.add(x, y);
                }
            }
        }
        var drawn = new Rectangle2D.Double(box.x() * picture.getWidth() - 1,
                box.y() * picture.getHeight() - 1, box.width() * picture.getWidth() + 2,
                box.height() * picture.getHeight() + 2);
        assertTrue(drawn.contains(red) && drawn.width * drawn.height < 2.0 * red.width * red.height,
                drawn + " is not around " + red);
    }

    /** A red rectangle stands for the total. */
    private static BufferedImage photo() {
        var photo = new BufferedImage(400, 300, BufferedImage.TYPE_3BYTE_BGR);
        var canvas = photo.createGraphics();
        canvas.fillRect(0, 0, 400, 300);
        canvas.setColor(Color.RED);
        canvas.fillRect(200, 60, 100, 30);
        canvas.dispose();
        return photo;
    }

    private static RecognizedText recognition(int rotation) {
        return new RecognizedText(400, 300, rotation,
                List.of(piece("113.40", 0, 200, 20), piece("TOTAL", 1, 20, 60), piece("13.40", 1, 200, 60)));
    }

    private static RecognizedText.Piece piece(String text, int line, int left, int top) {
        return new RecognizedText.Piece(text, line,
                List.of(new RecognizedText.Point(left, top), new RecognizedText.Point(left + 100, top),
                        new RecognizedText.Point(left + 100, top + 30), new RecognizedText.Point(left, top + 30)));
    }

    private static byte[] encoded(String format, BufferedImage... pages) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = ImageIO.getImageWritersByFormatName(format).next();
        try (var out = ImageIO.createImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.write(pages[0]);
            for (int at = 1; at < pages.length; at++) {
                writer.writeInsert(at, new IIOImage(pages[at], null, null), null);
            }
        }
        return bytes.toByteArray();
    }

    private static FileVersion zip(Map<String, byte[]> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return FileVersion.of(bytes.toByteArray());
    }
}

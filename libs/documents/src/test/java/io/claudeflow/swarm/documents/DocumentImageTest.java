package io.claudeflow.swarm.documents;

import static io.claudeflow.swarm.documents.Pdfs.picture;
import static io.claudeflow.swarm.documents.Pdfs.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DocumentImageTest {
    private static final DocumentReader.Options OPTIONS = new DocumentReader.Options(false, false, 0);
    private static final String LETTER = IntStream.range(0, 8)
            .mapToObj(at -> text(50, 600 - 12 * at, "This is one line of a rather ordinary letter."))
            .collect(Collectors.joining());
    private static final String SCAN = picture(0, 0, 600, 800);
    private static final String FOOTER = picture(0, 0, 600, 40).replace("/P", "/W");

    @AutoClose
    private final DocumentReader reader = new DocumentReader(() -> true, _ -> {});

    private List<DocumentImage> pictures(String... pages) throws IOException {
        return reader.pictures("a.pdf", FileVersion.of(Pdfs.of(pages)), OPTIONS);
    }

    private static BufferedImage rendered(DocumentImage picture) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(picture.render(() -> true)));
    }

    @Test
    void onlyPicturesWithRoomForAWordAreListed() throws IOException {
        var pictures = pictures(SCAN + text(50, 20, "Paid"), SCAN + LETTER, LETTER + picture(50, 200, 300, 200),
                LETTER + FOOTER, LETTER + picture(400, 740, 150, 40).replace("/P", "/W"), LETTER,
                LETTER + picture(0, 0, 600, 40), LETTER + picture(400, 740, 20, 20).replace("/P", "/W"));
        assertEquals(List.of(PictureKind.values()), pictures.stream().map(DocumentImage::kind).toList());
        assertEquals(List.of(1, 2, 3, 4, 5), pictures.stream().map(DocumentImage::page).toList());
    }

    @Test
    void aFooterIsRenderedFinelyAndWithoutTheTextOfItsPage() throws IOException {
        var page = rendered(pictures(LETTER + FOOTER).getFirst());
        assertTrue(page.getWidth() > 1_900, page::toString);
        assertEquals(0, page.getRGB(100, page.getHeight() - 20) & 255);
        assertTrue(IntStream.of(page.getRGB(0, 0, page.getWidth(), page.getHeight() / 2, null, 0, page.getWidth()))
                .allMatch(colour -> (colour & 255) == 255));
    }

    @Test
    void eachPageOfATiffFileIsAPictureOfItsOwn() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = ImageIO.getImageWritersByFormatName("tiff").next();
        try (var out = ImageIO.createImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.prepareWriteSequence(null);
            for (int width : List.of(30, 40)) {
                writer.writeToSequence(
                        new IIOImage(new BufferedImage(width, 20, BufferedImage.TYPE_BYTE_GRAY), null, null), null);
            }
            writer.endWriteSequence();
        }
        var file = FileVersion.of(bytes.toByteArray());
        var pictures = reader.pictures("fax.tif", file, OPTIONS);
        assertEquals(List.of(1, 2), reader.passages("fax.tif", file, OPTIONS).stream().map(Passage::page).toList());
        assertEquals(40, rendered(pictures.getLast()).getWidth());
        assertEquals(2, new HashSet<>(List.of(pictures.getFirst().identity(), pictures.getLast().identity())).size());
        assertEquals("[Page 1]\nInvoice\n\n[Page 2]\nTotal",
                reader.asText("fax.tif", file,
                        List.of(Passage.ofRecognized("", 1, "Invoice"), Passage.ofRecognized("", 2, "Total"))).text());
    }
}

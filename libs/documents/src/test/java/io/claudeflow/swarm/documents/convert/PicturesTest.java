package io.claudeflow.swarm.documents.convert;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.plugins.tiff.BaselineTIFFTagSet;
import javax.imageio.plugins.tiff.TIFFDirectory;
import javax.imageio.plugins.tiff.TIFFField;
import javax.imageio.plugins.tiff.TIFFTag;
import javax.imageio.plugins.tiff.TIFFTagSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PicturesTest {
    /** A JPEG's segment of tags, whose only one says that the camera was turned to the right. */
    private static final String TURNED = "ffe10022457869660000" + "4d4d002a00000008" + "0001011200030000000100060000"
            + "00000000";

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path folder;

    private static byte[] picture(int width, int height, String format) throws IOException {
        var bytes = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB), format, bytes);
        return bytes.toByteArray();
    }

    /** Returns the media type, and the size if the picture has changed. */
    private String prepare(byte[] content) throws IOException {
        var output = folder.resolve("output");
        var type = Pictures.prepare(Files.write(folder.resolve("input"), content), output, warnings::add);
        var written = Files.exists(output) ? ImageIO.read(output.toFile()) : null;
        return written == null ? type : type + " " + written.getWidth() + "x" + written.getHeight();
    }

    @Test
    void aPictureThatFitsStaysAsItIs() throws IOException {
        assertEquals("image/png", prepare(picture(8_000, 2, "png")));
        assertEquals("image/png 3x2", prepare(picture(3, 2, "bmp")));
        assertEquals(List.of(), warnings);
    }

    @Test
    void eachPageOfAFaxIsReadInItsTrueShape() throws IOException {
        var known = BaselineTIFFTagSet.getInstance();
        var tags = new TIFFDirectory(new TIFFTagSet[]{known}, null);
        tags.addTIFFField(new TIFFField(known.getTag("XResolution"), TIFFTag.TIFF_RATIONAL, 1, new long[][]{{204, 1}}));
        tags.addTIFFField(new TIFFField(known.getTag("YResolution"), TIFFTag.TIFF_RATIONAL, 1, new long[][]{{98, 1}}));
        var file = folder.resolve("fax.tif");
        var writer = ImageIO.getImageWritersByFormatName("tiff").next();
        try (var out = ImageIO.createImageOutputStream(file.toFile())) {
            writer.setOutput(out);
            writer.prepareWriteSequence(null);
            for (int height : List.of(10, 30)) {
                writer.writeToSequence(new IIOImage(new BufferedImage(40, height, BufferedImage.TYPE_BYTE_BINARY), null,
                        tags.getAsMetadata()), null);
            }
        }
        var heights = new ArrayList<Integer>();
        try (var reader = new DocumentReader(() -> true, warnings::add)) {
            var fax = (Document.Pages) reader.read("fax.tif", FileVersion.of(file),
                    new DocumentReader.Options(true, false, 0));
            for (var media : reader.render(fax,
                    fax.pages().stream().map(page -> Objects.requireNonNull(page.picture())).toList())) {
                heights.add(ImageIO.read(new ByteArrayInputStream(media.file().bytes())).getHeight());
            }
        }
        assertEquals(List.of(20, 60), heights);
        assertEquals(List.of(), warnings);
    }

    @Test
    void aTallPictureIsScaledWithAWarning() throws IOException {
        assertEquals("image/png 80x8000", prepare(picture(100, 10_000, "png")));
        assertEquals(List.of("the picture was scaled down to 80 % of its 100 x 10000 pixels"), warnings);
    }

    @Test
    void aFineScanIsScaledEvenIfItsFileIsSmall() throws IOException {
        var scan = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(4_961, 7_016, BufferedImage.TYPE_BYTE_BINARY), "png", scan);
        assertEquals("image/png 2379x3363", prepare(scan.toByteArray()));
    }

    @Test
    void anUprightPhotoLosesItsTagsAndWhatFollowsItButKeepsEveryPixel() throws IOException {
        var plain = picture(4_000, 3_000, "jpeg");
        var upright = TURNED.replace("00060000", "00010000");
        var tagged = HexFormat.of().formatHex(plain).replaceFirst("ffdb", upright + "fffe00046869ffdb");

        assertEquals("image/jpeg 4000x3000", prepare(HexFormat.of().parseHex(tagged + "ffd8" + TURNED)));
        assertArrayEquals(plain, Files.readAllBytes(folder.resolve("output")));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aPhotoWithoutItsEndIsDecodedAndHasAWarning() throws IOException {
        var tagged = HexFormat.of()
                .formatHex(picture(300, 200, "jpeg"))
                .replaceFirst("ffdb", TURNED.replace("00060000", "00010000") + "ffdb");

        assertEquals("image/jpeg 300x200",
                prepare(HexFormat.of().parseHex(tagged.substring(0, tagged.length() - 400))));
        assertEquals("to check: the picture is damaged, and a part of it is missing", warnings.getFirst());
    }

    @Test
    void aPhotoWithoutTagsAndWithoutItsEndHasAWarningToo() throws IOException {
        var whole = picture(300, 200, "jpeg");

        assertEquals("image/jpeg", prepare(whole));
        assertEquals("image/jpeg 300x200", prepare(Arrays.copyOf(whole, whole.length - 200)));
        assertEquals("to check: the picture is damaged, and a part of it is missing", warnings.getFirst());
    }

    @Test
    void aPhotoIsTurnedUprightAndLosesItsTags() throws IOException {
        var plain = HexFormat.of().formatHex(picture(30, 20, "jpeg"));
        assertEquals("image/jpeg 20x30", prepare(HexFormat.of().parseHex(plain.replaceFirst("ffdb", TURNED + "ffdb"))));
        assertFalse(Files.readString(folder.resolve("output"), StandardCharsets.ISO_8859_1).contains("Exif"));
    }
}

package io.claudeflow.swarm.documents.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.imageio.ImageIO;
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
    void aTallPictureIsScaledWithAWarning() throws IOException {
        assertEquals("image/png 80x8000", prepare(picture(100, 10_000, "png")));
        assertEquals(List.of("the picture was scaled down to 80 % of its 100 x 10000 pixels"), warnings);
    }

    @Test
    void aPhotoIsTurnedUprightAndLosesItsTags() throws IOException {
        var plain = HexFormat.of().formatHex(picture(30, 20, "jpeg"));
        assertEquals("image/jpeg 20x30", prepare(HexFormat.of().parseHex(plain.replaceFirst("ffdb", TURNED + "ffdb"))));
        assertFalse(Files.readString(folder.resolve("output"), StandardCharsets.ISO_8859_1).contains("Exif"));
    }
}

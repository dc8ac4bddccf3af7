package io.claudeflow.swarm.neural.adapter.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class ImageIoDecoderTest {
    /** The place of the width in a PNG file, which the height follows. */
    private static final int PNG_WIDTH = 16;

    private final ImageIoDecoder decoder = new ImageIoDecoder();

    @Test
    void aHugePictureIsRefusedByItsHeader() throws IOException {
        var file = file(8, 8, "png");
        ByteBuffer.wrap(file).putInt(PNG_WIDTH, 30_000).putInt(PNG_WIDTH + 4, 30_000);

        assertRefused("has 30000 x 30000 pixels", file);
    }

    @Test
    void aLargePictureIsSubsampledAndKeepsItsStatedSize() throws IOException {
        var decoded = decoder.decode(file(4_100, 4_000, "png"));

        assertEquals(List.of(4_100, 4_000, 2), List.of(decoded.width(), decoded.height(), decoded.step()));
    }

    @Test
    void otherFormatsAndDamagedFilesAreRefused() throws IOException {
        assertRefused("JPEG, PNG or GIF", file(8, 8, "tiff"));
        assertRefused("JPEG, PNG or GIF", new byte[0]);
        assertRefused("is damaged", Arrays.copyOf(file(80, 80, "png"), 40));
    }

    private void assertRefused(String words, byte[] file) {
        var refusal = assertThrows(SwarmException.class, () -> decoder.decode(file));
        assertEquals(RecognitionApi.UNREADABLE_PICTURE, refusal.code());
        assertTrue(String.valueOf(refusal.getMessage()).contains(words), refusal.getMessage());
    }

    private static byte[] file(int width, int height, String format) throws IOException {
        var file = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_BYTE_BINARY), format, file);
        return file.toByteArray();
    }
}

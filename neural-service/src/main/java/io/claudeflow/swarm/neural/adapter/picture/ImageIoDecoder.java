package io.claudeflow.swarm.neural.adapter.picture;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.claudeflow.swarm.neural.recognition.GreyImage;
import io.claudeflow.swarm.neural.recognition.PictureDecoder;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferByte;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.MemoryCacheImageInputStream;

/** Decodes a picture within a bounded part of the heap, whatever size its file states. */
public final class ImageIoDecoder implements PictureDecoder {
    /** The decoders of these formats work row by row. Others, such as that of TIFF, may hold all pixels of the file at once. */
    private static final Set<String> FORMATS = Set.of("jpeg", "png", "gif");
    private static final int MAX_SIDE = 20_000;
    /** The cameras of phones have up to 108 million pixels. A progressive JPEG needs up to 6 bytes of native memory for each. */
    private static final long MAX_PIXELS = 110_000_000;
    /** A larger picture is decoded with only every second or third pixel. A usual photo has 12 million. */
    private static final double MAX_DECODED_PIXELS = 16e6;

    static {
        // Otherwise drawing a picture connects to the screen of a local swarm's user.
        System.setProperty("java.awt.headless", "true");
    }

    @Override
    public Decoded decode(byte[] file) {
        try (var stream = new MemoryCacheImageInputStream(new ByteArrayInputStream(file))) {
            var reader = reader(stream);
            try {
                reader.setInput(stream, true, true);
                return decode(reader);
            } finally {
                reader.dispose();
            }
        } catch (IOException | RuntimeException e) {
            // The decoders report some kinds of damage with unchecked exceptions.
            throw e instanceof SwarmException known
                    ? known
                    : new SwarmException(RecognitionApi.UNREADABLE_PICTURE, "the picture is damaged: " + e.getMessage(),
                            e);
        }
    }

    private static ImageReader reader(ImageInputStream stream) throws IOException {
        for (var readers = ImageIO.getImageReaders(stream); readers.hasNext();) {
            var reader = readers.next();
            if (FORMATS.contains(reader.getFormatName().toLowerCase(Locale.ROOT))) {
                return reader;
            }
        }
        throw new SwarmException(RecognitionApi.UNREADABLE_PICTURE,
                "the body has to be the bytes of a picture in JPEG, PNG or GIF");
    }

    private static Decoded decode(ImageReader reader) throws IOException {
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        if (Math.max(width, height) > MAX_SIDE || (long) width * height > MAX_PIXELS) {
            throw new SwarmException(RecognitionApi.UNREADABLE_PICTURE, "the picture has " + width + " x " + height
                    + " pixels, allowed are " + MAX_SIDE + " a side and " + MAX_PIXELS + " in all; scale it down");
        }
        int step = (int) Math.ceil(Math.sqrt((double) width * height / MAX_DECODED_PIXELS));
        var parameters = reader.getDefaultReadParam();
        parameters.setSourceSubsampling(step, step, 0, 0);
        // A JPEG has its brightness apart from its colours, which then need not be decoded.
        reader.getImageTypes(0).forEachRemaining(type -> {
            if (type.getBufferedImageType() == BufferedImage.TYPE_BYTE_GRAY) {
                parameters.setDestinationType(type);
            }
        });
        return new Decoded(grey(reader.read(0, parameters)), width, height, step);
    }

    /** Transparent areas become white. */
    private static GreyImage grey(BufferedImage picture) {
        var grey = new BufferedImage(picture.getWidth(), picture.getHeight(), BufferedImage.TYPE_BYTE_GRAY);
        var canvas = grey.createGraphics();
        var _ = canvas.drawImage(picture, 0, 0, Color.WHITE, null);
        canvas.dispose();
        return new GreyImage(((DataBufferByte) grey.getRaster().getDataBuffer()).getData(), grey.getWidth(),
                grey.getHeight());
    }
}

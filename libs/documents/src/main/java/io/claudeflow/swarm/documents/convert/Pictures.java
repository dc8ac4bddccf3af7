package io.claudeflow.swarm.documents.convert;

import com.drew.imaging.ImageMetadataReader;
import com.drew.imaging.ImageProcessingException;
import com.drew.metadata.Metadata;
import com.drew.metadata.exif.ExifDirectoryBase;
import com.drew.metadata.exif.ExifIFD0Directory;
import com.drew.metadata.iptc.IptcDirectory;
import com.drew.metadata.xmp.XmpDirectory;
import io.claudeflow.swarm.documents.DocumentKind;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.convert.pdf.PagePictures;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.awt.Color;
import java.awt.Dimension;
import java.awt.RenderingHints;
import java.awt.geom.AffineTransform;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleToIntFunction;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import net.coobird.thumbnailator.Thumbnails;
import net.coobird.thumbnailator.util.exif.ExifFilterUtils;
import net.coobird.thumbnailator.util.exif.Orientation;

/** Makes a picture fit what all providers take. One that fits already, and has no tags of a camera, stays as it is. */
final class Pictures {
    /** Anthropic's limits: 8,000 pixels a side, and 5 MB in Base64. */
    private static final int MAX_SIDE = 8_000;
    /** OpenAI refuses more than 30,000 patches of 32 x 32 pixels, and LM Studio more than 5,120 x 5,120 pixels. A4 at 600 dpi has 35 million. */
    private static final long MAX_PIXELS = 25_000_000;
    private static final long MAX_BYTES = 3_750_000;
    /** The photo of a phone may be followed by a video of a few seconds. */
    private static final long MAX_TAGGED_BYTES = 32 << 20;
    /** Most providers scale larger pictures down themselves, so a picture that is written again needs no more. */
    private static final double MAX_WRITTEN_PIXELS = 8e6;
    /** A larger picture is decoded with only every second or third pixel, so that it fits the heap. */
    private static final double MAX_DECODED_PIXELS = 32e6;
    private static final double SHRINK = 0.75;
    private static final double JPEG_QUALITY = 0.9;
    /** llama.cpp cannot decode WebP. */
    private static final List<String> ACCEPTED = List.of("png", "jpeg", "gif");
    /** An attached picture with a shorter side, or with fewer pixels, is taken for a logo or a banner. */
    private static final int MIN_SIDE = 200;
    private static final int MIN_PIXELS = 100_000;
    /** How far a picture has to be turned clockwise, for the orientations that do not mirror it. */
    private static final Map<Orientation, Integer> TURNS = Map.of(Orientation.TOP_LEFT, 0, Orientation.RIGHT_TOP, 90,
            Orientation.BOTTOM_RIGHT, 180, Orientation.LEFT_BOTTOM, 270);

    private interface Reading<T> {
        T from(ImageReader reader) throws IOException;
    }

    private Pictures() {}

    /** Returns the media type. It writes the output only if the picture has to change. */
    static String prepare(Path input, Path output, Consumer<String> warnings) throws IOException {
        return read(input, reader -> prepare(reader, input, output, warnings));
    }

    /** Only a TIFF file, as from a fax or a scanner, has several pages. It throws for a file that is no picture. */
    static int pages(Path file) throws IOException {
        return read(file, reader -> reader.getWidth(0) > 0 && isTiff(reader) ? reader.getNumImages(true) : 1);
    }

    private static boolean isTiff(ImageReader reader) throws IOException {
        return reader.getFormatName().toLowerCase(Locale.ROOT).startsWith("tif");
    }

    /** Writes pages of a TIFF file as JPEG, with at most so many pixels. They count from 0. */
    static void render(Path file, List<Integer> pages, double pixels, SectionWriter output, Consumer<String> warnings)
            throws IOException {
        var tags = tags(file);
        for (int index : pages) {
            var picture = read(file, reader -> decode(reader, index, tags, warnings));
            var bytes = encode(picture, scale(picture, pixels), "jpeg");
            output.add(new Passage("", index + 1, "", true), output.write(bytes));
        }
    }

    /**
     * Returns a page as JPEG with about so many pixels, turned clockwise by so many degrees beyond what its tags say. The index counts from 0. A person
     * waits for it, so a large picture is decoded with only every second or third pixel, and is turned and scaled in one pass.
     */
    static byte[] draw(Path file, int index, double pixels, int turn) throws IOException {
        var tags = tags(file);
        var stored = read(file, reader -> decodeAsStored(reader, index, tags,
                all -> Math.max(1, (int) Math.sqrt(all / pixels)), _ -> {}));
        var tagged = TURNS.get(orientation(tags).orElse(Orientation.TOP_LEFT));
        var picture = tagged == null ? upright(stored, tags) : stored;
        return PagePictures.jpeg(turned(picture, turn + (tagged == null ? 0 : tagged), scale(picture, 2 * pixels)));
    }

    private static BufferedImage turned(BufferedImage picture, int degrees, double scale) {
        var transform = AffineTransform.getQuadrantRotateInstance(degrees / 90);
        transform.scale(scale, scale);
        if (transform.isIdentity()) {
            return picture;
        }
        var bounds = transform.createTransformedShape(picture.getRaster().getBounds()).getBounds2D();
        var result = new BufferedImage(Math.max(1, (int) bounds.getWidth()), Math.max(1, (int) bounds.getHeight()),
                BufferedImage.TYPE_3BYTE_BGR);
        var canvas = result.createGraphics();
        if (scale < 1) {
            canvas.setRenderingHint(RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        }
        canvas.translate(-bounds.getX(), -bounds.getY());
        var _ = canvas.drawImage(picture, transform, null);
        canvas.dispose();
        return result;
    }

    private static Dimension size(Path file) throws IOException {
        return read(file, reader -> new Dimension(reader.getWidth(0), reader.getHeight(0)));
    }

    /** False for a file that is no picture, or is damaged. */
    static boolean isLogo(Path file) {
        try {
            if (!isPicture(file)) {
                return false;
            }
            var size = size(file);
            return Math.min(size.width, size.height) < MIN_SIDE || (long) size.width * size.height < MIN_PIXELS;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    /** Whether it has one of the formats that a model can get. */
    static boolean isPicture(Path file) {
        try {
            return DocumentKind.of("", FileVersion.of(file)) == DocumentKind.PICTURE;
        } catch (IOException otherFormat) {
            return false;
        }
    }

    private static <T> T read(Path input, Reading<T> reading) throws IOException {
        try (var stream = ImageIO.createImageInputStream(input.toFile())) {
            var readers = ImageIO.getImageReaders(stream);
            if (!readers.hasNext()) {
                throw new UnreadableException("is damaged: it is no picture that can be read");
            }
            var reader = readers.next();
            try {
                reader.setInput(stream, false, true);
                return reading.from(reader);
            } finally {
                reader.dispose();
            }
        }
    }

    private static String prepare(ImageReader reader, Path input, Path output, Consumer<String> warnings)
            throws IOException {
        var format = reader.getFormatName().toLowerCase(Locale.ROOT);
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        var tags = tags(input);
        int frames = format.equals("jpeg") ? 1 : reader.getNumImages(true);
        boolean fits = Math.max(width, height) <= MAX_SIDE && (long) width * height <= MAX_PIXELS;
        if (ACCEPTED.contains(format) && frames == 1 && fits && Files.size(input) <= MAX_BYTES
                && Stream.of(ExifDirectoryBase.class, XmpDirectory.class, IptcDirectory.class)
                        .allMatch(kind -> tags.getDirectoriesOfType(kind).isEmpty())
                // Only decoding tells whether a part of a damaged JPEG is missing.
                && (!format.equals("jpeg") || JpegTags.removed(Files.readAllBytes(input)).isPresent())) {
            return "image/" + format;
        }
        if (format.equals("jpeg") && fits && orientation(tags).isEmpty()
                && Files.size(input) <= MAX_TAGGED_BYTES) {
            var plain = JpegTags.removed(Files.readAllBytes(input)).filter(bytes -> bytes.length <= MAX_BYTES);
            if (plain.isPresent()) {
                Files.write(output, plain.get());
                return "image/jpeg";
            }
        }
        if (frames > 1) {
            warnings.accept(Gaps.certain("the model got only the first of the " + frames
                    + " pages or frames of the picture; it reads all pages of a PDF"));
        }
        var picture = decode(reader, 0, tags, warnings);
        var written = format.equals("jpeg") || format.equals("webp") ? "jpeg" : "png";
        double scale = scale(picture, MAX_WRITTEN_PIXELS);
        while (!write(picture, scale, written, output)) {
            // A photo is many times as large in PNG.
            scale *= written.equals("png") ? 1 : SHRINK;
            written = "jpeg";
        }
        long percent = Math
                .round(100 * scale * Math.max(picture.getWidth(), picture.getHeight()) / Math.max(width, height));
        if (percent < 100) {
            warnings.accept(
                    "the picture was scaled down to " + percent + " % of its " + width + " x " + height + " pixels");
        }
        return "image/" + written;
    }

    private static double scale(BufferedImage picture, double maxPixels) {
        return Math.min(Math.min(1, (double) MAX_SIDE / Math.max(picture.getWidth(), picture.getHeight())),
                Math.sqrt(maxPixels / picture.getWidth() / picture.getHeight()));
    }

    /** Tags that cannot be read cannot turn or reveal anything either. */
    private static Metadata tags(Path input) throws IOException {
        try {
            return ImageMetadataReader.readMetadata(input.toFile());
        } catch (ImageProcessingException e) {
            return new Metadata();
        }
    }

    private static BufferedImage decode(ImageReader reader, int page, Metadata tags, Consumer<String> warnings)
            throws IOException {
        return upright(decodeAsStored(reader, page, tags, all -> (int) Math.ceil(Math.sqrt(all / MAX_DECODED_PIXELS)),
                warnings), tags);
    }

    /**
     * Transparent areas become white.
     *
     * @param stepOfPixels gives the distance between the decoded pixels, from the number of all pixels
     */
    private static BufferedImage decodeAsStored(ImageReader reader, int page, Metadata tags,
            DoubleToIntFunction stepOfPixels, Consumer<String> warnings) throws IOException {
        reader.addIIOReadWarningListener((_, problem) -> {
            if (problem.matches("(?is).*(truncated|premature end).*")) {
                warnings.accept(Gaps.certain("the picture is damaged, and a part of it is missing"));
            }
        });
        int stretch = isTiff(reader) && hasTallPixels(tags) ? 2 : 1;
        int step = stepOfPixels.applyAsInt((double) reader.getWidth(page) * reader.getHeight(page) * stretch);
        var parameters = reader.getDefaultReadParam();
        parameters.setSourceSubsampling(step, step, 0, 0);
        var decoded = reader.read(page, parameters);
        var opaque = new BufferedImage(decoded.getWidth(), decoded.getHeight() * stretch, BufferedImage.TYPE_3BYTE_BGR);
        var canvas = opaque.createGraphics();
        var _ = canvas.drawImage(decoded, 0, 0, opaque.getWidth(), opaque.getHeight(), Color.WHITE, null);
        canvas.dispose();
        return opaque;
    }

    /** A fax in standard resolution has 204 dots per inch across, and 98 down. */
    private static boolean hasTallPixels(Metadata tags) {
        var exif = tags.getFirstDirectoryOfType(ExifIFD0Directory.class);
        return exif != null && exif.getDoubleObject(ExifDirectoryBase.TAG_X_RESOLUTION) instanceof Double across
                && exif.getDoubleObject(ExifDirectoryBase.TAG_Y_RESOLUTION) instanceof Double down
                && Math.round(across / down) == 2;
    }

    private static BufferedImage upright(BufferedImage picture, Metadata tags) {
        return orientation(tags).map(turn -> ExifFilterUtils.getFilterForOrientation(turn).apply(picture))
                .orElse(picture);
    }

    /** Empty: the picture is upright. */
    private static Optional<Orientation> orientation(Metadata tags) {
        return Optional.ofNullable(tags.getFirstDirectoryOfType(ExifIFD0Directory.class))
                .map(exif -> exif.getInteger(ExifDirectoryBase.TAG_ORIENTATION))
                .map(Orientation::typeOf)
                .filter(orientation -> orientation != Orientation.TOP_LEFT);
    }

    /** Returns whether the file is small enough. */
    private static boolean write(BufferedImage picture, double scale, String format, Path output) throws IOException {
        return Files.size(Files.write(output, encode(picture, scale, format))) <= MAX_BYTES;
    }

    private static byte[] encode(BufferedImage picture, double scale, String format) throws IOException {
        var thumbnail = Thumbnails.of(picture).scale(scale).imageType(BufferedImage.TYPE_INT_RGB).outputFormat(format);
        var out = new ByteArrayOutputStream();
        (format.equals("jpeg") ? thumbnail.outputQuality(JPEG_QUALITY) : thumbnail).toOutputStream(out);
        return out.toByteArray();
    }
}

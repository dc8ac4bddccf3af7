package io.claudeflow.swarm.documents.convert.pdf;

import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import net.coobird.thumbnailator.Thumbnails;
import net.coobird.thumbnailator.resizers.configurations.ScalingMode;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.rendering.ImageType;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.rendering.PageDrawer;
import org.apache.pdfbox.rendering.PageDrawerParameters;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;

/** Renders the pages of a PDF for a model, or for the recognition of their text. */
public final class PagePictures extends PDFRenderer {
    private static final double MAX_SIDE = 8_000;
    private static final float JPEG_QUALITY = 0.8f;
    /** A page with a fine scan is drawn at twice the size and then halved. That keeps thin strokes, and is much faster than PDFBox's own smoothing. */
    private static final int OVERSAMPLING = 2;

    private final double pixels;
    private final boolean drawsText;
    private boolean incomplete;
    private boolean lacksText;

    /**
     * @param incomplete whether a picture on the page could not be decoded
     * @param lacksText whether the page has text for which there is no font or drawing
     */
    public record Jpeg(byte[] bytes, boolean incomplete, boolean lacksText) {}

    /** @param pixels those of each page */
    public PagePictures(PDDocument pdf, double pixels, boolean drawsText) {
        super(pdf);
        this.pixels = pixels;
        this.drawsText = drawsText;
        // Otherwise, the decoded pictures of earlier pages would fill the heap.
        pdf.setResourceCache(null);
    }

    /** @param index counted from 0 */
    public Jpeg render(int index) throws IOException {
        var box = document.getPage(index).getCropBox();
        double scale = Math.min(Math.sqrt(pixels / box.getWidth() / box.getHeight()),
                MAX_SIDE / Math.max(box.getWidth(), box.getHeight()));
        incomplete = false;
        lacksText = false;
        return new Jpeg(jpeg(draw(index, (float) scale)), incomplete, lacksText);
    }

    /** Encodes the picture of a page. */
    public static byte[] jpeg(BufferedImage picture) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var writer = ImageIO.getImageWritersByFormatName("jpeg").next();
        try (var out = new MemoryCacheImageOutputStream(bytes)) {
            var settings = writer.getDefaultWriteParam();
            settings.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            settings.setCompressionQuality(JPEG_QUALITY);
            writer.setOutput(out);
            writer.write(null, new IIOImage(picture, null, null), settings);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }

    /** The order BGR is the one that the JPEG encoder takes without a conversion. */
    private BufferedImage draw(int index, float scale) throws IOException {
        boolean fine = hasFineScan(document.getPage(index));
        setSubsamplingAllowed(fine);
        setImageDownscalingOptimizationThreshold(fine ? 0 : 1f / OVERSAMPLING);
        var hints = new RenderingHints(RenderingHints.KEY_INTERPOLATION,
                fine
                        ? RenderingHints.VALUE_INTERPOLATION_NEAREST_NEIGHBOR
                        : RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        hints.put(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        setRenderingHints(hints);
        return fine
                ? Thumbnails.of(renderImage(index, OVERSAMPLING * scale))
                        .scale(1.0 / OVERSAMPLING)
                        .scalingMode(ScalingMode.BILINEAR)
                        .imageType(BufferedImage.TYPE_3BYTE_BGR)
                        .asBufferedImage()
                : renderImage(index, scale, ImageType.BGR);
    }

    /** Whether the page has a picture with more pixels than the result, or a group of objects that may have one. */
    private boolean hasFineScan(PDPage page) {
        var objects = page.getResources() == null
                ? null
                : page.getResources().getCOSObject().getCOSDictionary(COSName.XOBJECT);
        return objects != null && objects.keySet()
                .stream()
                .map(objects::getDictionaryObject)
                .anyMatch(object -> object instanceof COSStream stream && (!stream.containsKey(COSName.WIDTH)
                        || (long) stream.getInt(COSName.WIDTH) * stream.getInt(COSName.HEIGHT) > pixels));
    }

    /** PDFBox only logs a picture that it cannot decode, and leaves its place white. */
    @Override
    protected PageDrawer createPageDrawer(PageDrawerParameters parameters) throws IOException {
        return new SubstituteDrawer(parameters, () -> lacksText = true) {
            @Override
            protected void showGlyph(Matrix matrix, PDFont font, int code, Vector displacement) throws IOException {
                if (drawsText) {
                    super.showGlyph(matrix, font, code, displacement);
                }
            }

            @Override
            protected void operatorException(Operator operator, List<COSBase> operands, IOException failure)
                    throws IOException {
                incomplete |= operator.getName().equals("Do");
                super.operatorException(operator, operands, failure);
            }
        };
    }
}

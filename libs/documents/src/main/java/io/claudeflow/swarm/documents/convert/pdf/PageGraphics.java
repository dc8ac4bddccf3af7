package io.claudeflow.swarm.documents.convert.pdf;

import io.claudeflow.swarm.documents.PictureKind;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.util.Matrix;
import org.jspecify.annotations.Nullable;

/** Measures the pictures and drawings of a page without decoding them, and decides whether a model has to see the page. */
final class PageGraphics {
    /** These are shares of the page's area. */
    private static final double MOSTLY = 0.5;
    private static final double MAX_LOGO = 0.05;
    private static final double MAX_ICON = 0.001;
    /** The share of the page's height, at its top and at its bottom, in which pictures count as a letterhead. */
    private static final double MARGIN = 0.2;
    /** Text that was converted to outlines has about ten curves for each letter. */
    private static final int MIN_CURVES_OF_TEXT = 1_000;
    /** The share of the page's width from which a picture is more than a logo. */
    private static final double MIN_LETTERHEAD_WIDTH = 0.5;
    /** A word needs this many points of the page, and twice as many pixels of its picture. */
    private static final double MIN_WORD_WIDTH = 40;
    private static final double MIN_WORD_HEIGHT = 7;

    private final Rectangle2D page;
    private final DrawnTicks ticks = new DrawnTicks();
    private final DrawnShapes shapes = new DrawnShapes();
    private double covered;
    private double coveredInBody;
    private double coveredByJpeg2000;
    private int curves;
    private int lines;
    private boolean hasIcons;
    /** The width in points of the widest picture that has room for a word. */
    private double widestPicture;

    PageGraphics(PDRectangle visible) {
        page = visible.toGeneralPath().getBounds2D();
    }

    /** The operators are in ISO 32000-1, annex A. */
    void observe(String operator, List<COSBase> operands, PDResources resources, Matrix matrix) {
        ticks.observe(operator, operands, matrix);
        shapes.observe(operator, operands, matrix);
        switch (operator) {
            case "c", "v", "y" -> curves++;
            case "l", "re" -> lines++;
            case "BI" -> picture(matrix, false, false);
            case "Do" -> PagePaint.image(resources, operands)
                    .ifPresent(image -> picture(matrix, new PDStream(image).getFilters().contains(COSName.JPX_DECODE),
                            image.getInt(COSName.WIDTH) >= 2 * MIN_WORD_WIDTH
                                    && image.getInt(COSName.HEIGHT) >= 2 * MIN_WORD_HEIGHT));
            default -> {
                // The other operators draw no pictures and no outlines.
            }
        }
    }

    /** @param detailed whether it has enough pixels for a word */
    private void picture(Matrix matrix, boolean jpeg2000, boolean detailed) {
        var box = new PDRectangle(1, 1).transform(matrix).getBounds2D().createIntersection(page);
        double share = box.isEmpty() ? 0 : box.getWidth() * box.getHeight() / page.getWidth() / page.getHeight();
        double margin = MARGIN * page.getHeight();
        hasIcons |= share > 0 && share < MAX_ICON;
        covered += share;
        coveredInBody += box.getMaxY() > page.getMinY() + margin && box.getMinY() < page.getMaxY() - margin ? share : 0;
        coveredByJpeg2000 += jpeg2000 ? share : 0;
        if (detailed && !jpeg2000 && box.getWidth() >= MIN_WORD_WIDTH && box.getHeight() >= MIN_WORD_HEIGHT) {
            widestPicture = Math.max(widestPicture, box.getWidth());
        }
    }

    List<BoxedText> ticks() {
        return Stream.concat(ticks.found().stream(), shapes.dots().stream()).toList();
    }

    List<Rectangle2D> rules() {
        return shapes.rules();
    }

    /** @param incomplete whether the text is known to lack something */
    PageContent.Graphics classify(String text, boolean incomplete) {
        boolean mayHaveTicks = hasIcons && text.chars().anyMatch(letter -> "☐□❏❑❒".indexOf(letter) >= 0);
        if (incomplete || mayHaveTicks || covered >= MOSTLY
                || text.isBlank() && (covered > 0 || curves > 0 || lines > MIN_CURVES_OF_TEXT)
                || (coveredInBody > MAX_LOGO || curves > MIN_CURVES_OF_TEXT) && PageContent.isLittle(text)) {
            return coveredByJpeg2000 > Math.min(MAX_LOGO, covered / 2)
                    ? PageContent.Graphics.JPEG_2000
                    : PageContent.Graphics.PICTURE;
        }
        return coveredInBody > MAX_LOGO ? PageContent.Graphics.SMALL_PICTURES : PageContent.Graphics.NONE;
    }

    /** See {@link PageContent#inset}. */
    @Nullable
    PictureKind inset(PageContent.Graphics graphics) {
        return switch (graphics) {
            case PICTURE, JPEG_2000 -> null;
            case SMALL_PICTURES -> PictureKind.ILLUSTRATION;
            case NONE -> widestPicture >= MIN_LETTERHEAD_WIDTH * page.getWidth() || curves > MIN_CURVES_OF_TEXT
                    ? PictureKind.LETTERHEAD
                    : widestPicture > 0 ? PictureKind.LOGO : null;
        };
    }
}

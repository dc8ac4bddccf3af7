package io.claudeflow.swarm.documents.convert.pdf;

import java.awt.geom.GeneralPath;
import java.awt.geom.Path2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSNumber;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.blend.BlendMode;
import org.apache.pdfbox.pdmodel.graphics.color.PDColor;
import org.apache.pdfbox.pdmodel.graphics.color.PDDeviceGray;
import org.apache.pdfbox.pdmodel.graphics.color.PDPattern;
import org.apache.pdfbox.pdmodel.graphics.state.PDGraphicsState;

/**
 * Records where a page paints, in which order and colour, and keeps the clip and the colour of the graphics state up to date. PDFBox's text
 * extraction ignores these operators, and its own handlers would load colour profiles.
 */
final class PagePaint {
    static final int WHITE = 0xFFFFFF;
    static final int UNKNOWN_COLOUR = -1;
    /** A page with more is a drawing, and what covers its text is not examined. */
    private static final int MAX_AREAS = 5_000;
    /** A clip with more points counts as its bounds, and one inside more clips is ignored. */
    private static final int MAX_CLIP_POINTS = 64;
    private static final int MAX_CLIPS = 32;
    private static final double TOLERANCE = 0.01;
    private static final Set<String> PLAIN_SPACES = Set.of("DeviceGray", "DeviceRGB", "DeviceCMYK", "CalGray", "CalRGB",
            "ICCBased");

    private final List<Area> areas = new ArrayList<>();
    private final GeneralPath path = new GeneralPath();
    /** The points of the current path, as long as it may be a rectangle. */
    private final List<Point2D> corners = new ArrayList<>();
    private int points;
    private boolean curved;
    private boolean clips;

    enum Kind {
        /** An upright rectangle through which nothing shows. */
        COVER,
        /** A picture or an outline, which may show the same as the invisible text at its place. */
        PICTURE,
        OTHER
    }

    record Area(Rectangle2D box, Kind kind, int colour) {}

    /** In the order in which they were painted. */
    List<Area> areas() {
        return areas;
    }

    boolean isComplete() {
        return areas.size() < MAX_AREAS;
    }

    /**
     * The operators are in ISO 32000-1, annex A.
     *
     * @param covers whether what is painted here can hide other things, which it cannot in a hidden layer or a translucent group
     */
    void observe(String operator, List<COSBase> operands, PDResources resources, PDGraphicsState state,
            boolean covers) {
        switch (operator) {
            case "m", "l", "c", "v", "y" -> {
                curved |= !operator.equals("m") && !operator.equals("l");
                for (int at = 0; at + 1 < operands.size(); at += 2) {
                    add(number(operands, at), number(operands, at + 1), operator.equals("m"), state);
                }
            }
            case "re" -> {
                for (int corner = 0; corner < 4; corner++) {
                    add(number(operands, 0) + (corner == 1 || corner == 2 ? number(operands, 2) : 0),
                            number(operands, 1) + (corner >= 2 ? number(operands, 3) : 0), corner == 0, state);
                }
            }
            case "W", "W*" -> {
                clips = true;
                path.setWindingRule(operator.equals("W") ? Path2D.WIND_NON_ZERO : Path2D.WIND_EVEN_ODD);
            }
            case "f", "F", "f*", "B", "B*", "b", "b*" -> {
                fill(state, covers);
                endPath(state);
            }
            case "S", "s" -> {
                stroke(state);
                endPath(state);
            }
            case "n" -> endPath(state);
            case "sh" -> paint(state.getCurrentClippingPaths().getLast().getBounds2D(), Kind.OTHER, state);
            case "BI" -> picture(state);
            case "Do" -> image(resources, operands).ifPresent(_ -> picture(state));
            case "cs" -> {
                boolean plain = isPlainColourSpace(resources, operands);
                state.setNonStrokingColorSpace(plain ? PDDeviceGray.INSTANCE : new PDPattern(resources));
                setColour(state, List.of());
            }
            case "g", "rg", "k" -> {
                state.setNonStrokingColorSpace(PDDeviceGray.INSTANCE);
                setColour(state, operands);
            }
            case "sc", "scn" ->
                setColour(state, state.getNonStrokingColorSpace() instanceof PDDeviceGray ? operands : List.of());
            default -> {
                // The other operators paint no area.
            }
        }
    }

    static float number(List<COSBase> operands, int at) {
        return at >= 0 && at < operands.size() && operands.get(at) instanceof COSNumber number
                ? number.floatValue()
                : 0;
    }

    /** Returns the picture that the operator Do draws. Empty: the operator draws another kind of object. */
    static Optional<COSStream> image(PDResources resources, List<COSBase> operands) {
        return resource(resources, COSName.XOBJECT, operands) instanceof COSStream stream
                && COSName.IMAGE.equals(stream.getCOSName(COSName.SUBTYPE)) ? Optional.of(stream) : Optional.empty();
    }

    private static Object resource(PDResources resources, COSName type, List<COSBase> operands) {
        var all = resources.getCOSObject().getCOSDictionary(type);
        var found = all != null && !operands.isEmpty() && operands.getFirst() instanceof COSName name
                ? all.getDictionaryObject(name)
                : null;
        return found == null ? operands.isEmpty() ? COSName.NONE : operands.getFirst() : found;
    }

    /** Whether the components of its colours are grey, RGB or CMYK. The state names each of these as grey, and any other as a pattern. */
    private static boolean isPlainColourSpace(PDResources resources, List<COSBase> operands) {
        var space = resource(resources, COSName.COLORSPACE, operands);
        return (space instanceof COSArray array && array.size() > 0
                ? array.getObject(0)
                : space) instanceof COSName name
                && PLAIN_SPACES.contains(name.getName());
    }

    private static void setColour(PDGraphicsState state, List<COSBase> operands) {
        float first = number(operands, 0);
        float light = 1 - number(operands, 3);
        float[] rgb = switch (operands.size()) {
            case 1 -> new float[]{first};
            case 3 -> new float[]{first, number(operands, 1), number(operands, 2)};
            case 4 -> new float[]{(1 - first) * light, (1 - number(operands, 1)) * light,
                (1 - number(operands, 2)) * light};
            default -> new float[0];
        };
        state.setNonStrokingColor(new PDColor(rgb, null));
    }

    /** The colour of fills as RGB, or {@link #UNKNOWN_COLOUR}. */
    static int colour(PDGraphicsState state) {
        var components = state.getNonStrokingColor().getComponents();
        int rgb = 0;
        for (int at = 0; at < 3 && components.length > 0; at++) {
            rgb = rgb << 8 | Math.clamp(Math.round(255 * components[at % components.length]), 0, 255);
        }
        return components.length == 0 ? UNKNOWN_COLOUR : rgb;
    }

    static boolean isOpaque(PDGraphicsState state) {
        return state.getNonStrokeAlphaConstant() >= 1 && state.getSoftMask() == null
                && state.getBlendMode() == BlendMode.NORMAL && !state.isNonStrokingOverprint();
    }

    private void add(float x, float y, boolean begins, PDGraphicsState state) {
        var point = state.getCurrentTransformationMatrix().transformPoint(x, y);
        if (begins || points == 0) {
            path.moveTo(point.x, point.y);
        } else {
            path.lineTo(point.x, point.y);
        }
        if (points++ < 5) {
            corners.add(point);
        }
    }

    private boolean isRectangle() {
        if (curved || points < 4 || points > 5
                || points == 5 && corners.getFirst().distance(corners.getLast()) > TOLERANCE) {
            return false;
        }
        for (int at = 0; at < 4; at++) {
            var next = corners.get((at + 1) % 4);
            if (Math.min(Math.abs(corners.get(at).getX() - next.getX()),
                    Math.abs(corners.get(at).getY() - next.getY())) > TOLERANCE) {
                return false;
            }
        }
        return true;
    }

    private void fill(PDGraphicsState state, boolean covers) {
        if (points == 0) {
            return;
        }
        var box = clipped(path.getBounds2D(), state);
        var inner = new Rectangle2D.Double(box.getX() + TOLERANCE, box.getY() + TOLERANCE,
                box.getWidth() - 2 * TOLERANCE, box.getHeight() - 2 * TOLERANCE);
        boolean known = colour(state) != UNKNOWN_COLOUR;
        if (covers && known && isRectangle() && isOpaque(state)
                && state.getCurrentClippingPaths().stream().allMatch(clip -> clip.contains(inner))) {
            paint(box, Kind.COVER, state);
        } else {
            // A pattern may hold a scan.
            paint(box, curved || points > 5 || !known ? Kind.PICTURE : Kind.OTHER, state);
        }
    }

    /** Some programs draw the background of a heading as a thick line. */
    private void stroke(PDGraphicsState state) {
        var matrix = state.getCurrentTransformationMatrix();
        double width = state.getLineWidth()
                * Math.max(Math.abs(matrix.getScalingFactorX()), Math.abs(matrix.getScalingFactorY()));
        if (points > 0 && width > 3) {
            var box = path.getBounds2D();
            paint(new Rectangle2D.Double(box.getX() - width, box.getY() - width, box.getWidth() + 2 * width,
                    box.getHeight() + 2 * width), Kind.OTHER, state);
        }
    }

    private void picture(PDGraphicsState state) {
        paint(new PDRectangle(1, 1).transform(state.getCurrentTransformationMatrix()).getBounds2D(), Kind.PICTURE,
                state);
    }

    private void paint(Rectangle2D box, Kind kind, PDGraphicsState state) {
        if (isComplete()) {
            areas.add(new Area(clipped(box, state), kind, colour(state)));
        }
    }

    private static Rectangle2D clipped(Rectangle2D box, PDGraphicsState state) {
        var clipped = box;
        for (var clip : state.getCurrentClippingPaths()) {
            clipped = clipped.createIntersection(clip.getBounds2D());
        }
        return clipped;
    }

    private void endPath(PDGraphicsState state) {
        if (clips && points > 0 && state.getCurrentClippingPaths().size() < MAX_CLIPS) {
            state.intersectClippingPath(new GeneralPath(points > MAX_CLIP_POINTS ? path.getBounds2D() : path));
        }
        path.reset();
        corners.clear();
        points = 0;
        curved = false;
        clips = false;
    }
}

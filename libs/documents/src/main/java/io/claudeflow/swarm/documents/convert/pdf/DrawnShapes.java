package io.claudeflow.swarm.documents.convert.pdf;

import static io.claudeflow.swarm.documents.convert.pdf.PagePaint.number;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.util.Matrix;

/** Collects the straight lines of a page, and the dots of radio buttons that were printed. */
final class DrawnShapes {
    /** The sizes are in points. */
    private static final double MAX_THICKNESS = 2;
    private static final double MIN_BUTTON = 5;
    private static final double MAX_BUTTON = 20;
    private static final double TOLERANCE = 0.5;
    /** A page with more is a drawing. */
    private static final int MAX_SHAPES = 10_000;

    private final List<Rectangle2D> rules = new ArrayList<>();
    private final List<BoxedText> dots = new ArrayList<>();
    /** The bounds of each part of the current path. */
    private final List<Rectangle2D> path = new ArrayList<>();
    private int curves;
    /** The previous path if it was the outline of a button, and otherwise empty. */
    private Rectangle2D ring = new Rectangle2D.Float();

    void observe(String operator, List<COSBase> operands, Matrix matrix) {
        switch (operator) {
            case "m" -> begin(number(operands, 0), number(operands, 1), matrix);
            case "l" -> extend(number(operands, 0), number(operands, 1), matrix);
            case "c", "v", "y" -> {
                curves++;
                extend(number(operands, operands.size() - 2), number(operands, operands.size() - 1), matrix);
            }
            case "re" -> {
                begin(number(operands, 0), number(operands, 1), matrix);
                extend(number(operands, 0) + number(operands, 2), number(operands, 1) + number(operands, 3), matrix);
            }
            case "S", "s", "B", "B*", "b", "b*" -> paint(true);
            case "f", "F", "f*" -> paint(false);
            case "n" -> endPath();
            default -> {
                // The other operators neither extend a path nor end it.
            }
        }
    }

    private void begin(float x, float y, Matrix matrix) {
        if (path.size() < MAX_SHAPES) {
            var point = matrix.transformPoint(x, y);
            path.add(new Rectangle2D.Float(point.x, point.y, 0, 0));
        }
    }

    private void extend(float x, float y, Matrix matrix) {
        if (!path.isEmpty()) {
            path.getLast().add(matrix.transformPoint(x, y));
        }
    }

    private void paint(boolean outlined) {
        var outer = ring;
        ring = new Rectangle2D.Float();
        if (rules.size() + dots.size() < MAX_SHAPES) {
            for (var box : path) {
                double width = box.getWidth();
                if (curves == 0 && (width <= MAX_THICKNESS) != (box.getHeight() <= MAX_THICKNESS)) {
                    rules.add(box);
                } else if (curves >= 4 && path.size() == 1 && Math.abs(width - box.getHeight()) < TOLERANCE) {
                    if (!outlined && isDotIn(outer, box)) {
                        dots.add(new BoxedText("◉", outer));
                    } else if (outlined && width >= MIN_BUTTON && width <= MAX_BUTTON) {
                        ring = box;
                    }
                }
            }
        }
        endPath();
    }

    private static boolean isDotIn(Rectangle2D outer, Rectangle2D inner) {
        return inner.getWidth() > 0.3 * outer.getWidth() && inner.getWidth() < 0.75 * outer.getWidth()
                && Math.hypot(inner.getCenterX() - outer.getCenterX(),
                        inner.getCenterY() - outer.getCenterY()) < TOLERANCE;
    }

    private void endPath() {
        path.clear();
        curves = 0;
    }

    /** The horizontal and the vertical lines. */
    List<Rectangle2D> rules() {
        return rules;
    }

    List<BoxedText> dots() {
        return dots;
    }
}

package io.claudeflow.swarm.documents.convert.pdf;

import io.claudeflow.swarm.documents.layout.PageLayout;
import io.claudeflow.swarm.documents.layout.Word;
import io.claudeflow.swarm.documents.page.Box;
import io.claudeflow.swarm.documents.page.PageText;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.stream.Stream;
import org.apache.pdfbox.pdmodel.PDPage;

/**
 * The glyphs of a page that run in one direction, laid out.
 *
 * @param angle the direction on the page before its rotation, counterclockwise in radians
 */
record PlacedGlyphs(PageLayout layout, double angle) {
    /** How far letters reach above and below the baseline, as shares of the font's size. The sizes that fonts state for that are often wrong. */
    private static final double ASCENT = 0.85;
    private static final double DESCENT = 0.21;

    /** Returns the boxes of the visible characters of the text, on the page with its rotation. */
    Stream<Box> boxes(PDPage page) {
        var visible = page.getCropBox();
        var toPicture = new AffineTransform(1 / visible.getWidth(), 0, 0, -1 / visible.getHeight(), 0, 1);
        toPicture.rotate(angle);
        toPicture.scale(1, -1);
        int rotation = page.getRotation();
        return layout.characters().filter(one -> PageText.isVisible(one.text().charAt(0))).map(one -> {
            var box = toPicture.createTransformedShape(outline(one)).getBounds2D();
            return Box.between(box.getMinX(), box.getMinY(), box.getMaxX(), box.getMaxY()).turned(rotation);
        });
    }

    private static Rectangle2D outline(Word character) {
        return new Rectangle2D.Double(character.left(), character.baseline() - ASCENT * character.size(),
                Math.max(0, character.right() - character.left()), (ASCENT + DESCENT) * character.size());
    }
}

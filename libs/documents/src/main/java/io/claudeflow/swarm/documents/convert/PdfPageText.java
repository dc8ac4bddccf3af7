package io.claudeflow.swarm.documents.convert;

import java.io.IOException;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationMarkup;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;

/**
 * Extracts the text and the comments of one page of a PDF. It keeps the order in which the text is drawn, because sorting would mix the columns of
 * an article. Only a page on which that order breaks words, or joins cells backwards, is sorted by position.
 */
final class PdfPageText extends PDFTextStripper {
    /** A formula or an accent may go back a few times on a page. */
    private static final int MIN_BACKWARD_JUMPS = 5;
    /** In heights of a character. */
    private static final int MIN_JUMP = 4;

    private int backwardJumps;
    /** Characters that are not upright on the page, less those that are. */
    private int turned;

    /** @param index counted from 0 */
    String read(PDDocument pdf, int index) throws IOException {
        setStartPage(index + 1);
        setEndPage(index + 1);
        setSortByPosition(false);
        backwardJumps = 0;
        turned = 0;
        var text = getText(pdf);
        if (backwardJumps >= MIN_BACKWARD_JUMPS || turned > 0) {
            setSortByPosition(true);
            text = getText(pdf);
        }
        var page = new StringBuilder(text.strip());
        for (var annotation : pdf.getPage(index).getAnnotations()) {
            var comment = annotation.getContents();
            if (annotation instanceof PDAnnotationMarkup && comment != null && !comment.isBlank()) {
                page.append("\n[Comment: ").append(comment.strip().replace('\r', '\n')).append(']');
            }
        }
        return page.toString().replace("\0", "").strip();
    }

    @Override
    protected void writeString(String text, List<TextPosition> positions) throws IOException {
        for (int at = 0; at < positions.size(); at++) {
            var position = positions.get(at);
            turned += Math.round(position.getDir()) == Math.floorMod(position.getRotation(), 360) ? -1 : 1;
            if (at > 0 && positions.get(at - 1).getX() - position.getX() > MIN_JUMP * position.getHeightDir()) {
                backwardJumps++;
            }
        }
        super.writeString(text, positions);
    }
}

package io.claudeflow.swarm.jobs.original;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.page.Box;
import io.claudeflow.swarm.documents.page.RecognizedText;
import io.claudeflow.swarm.documents.page.RecognizedText.Point;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** A wide photo of a receipt that lies on its side. Its total runs upwards in the left tenth. */
class OpenPageTest implements Recognizer {
    private static final RecognizedText TEXT = new RecognizedText(400, 200, 90,
            List.of(new RecognizedText.Piece("13.40",
                    0, List.of(new Point(0, 200), new Point(0, 100), new Point(40, 100), new Point(40, 200)))));

    private final OpenDocuments open = new OpenDocuments(this);
    private final Original photo;
    private final JsonNode run = Json.read("""
            {"result": "{\\"total\\": 13.4, \\"paid\\": 18.4, \\"tip\\": 1}", "sources": {"values": {
              "/total": {"found": true, "line": 1, "match": "13.40"},
              "/paid": {"found": false, "doubt": "the picture seems to say 13.40"},
              "/sum": {"found": false, "doubt": "the rule gives 13.4", "computed": "13.4"},
              "/tip": {"found": true, "file": "other.pdf", "line": 1, "match": "13.40"}}}}
            """.getBytes(StandardCharsets.UTF_8));
    private boolean isKept;
    private boolean isAway;
    private int recognitions;

    OpenPageTest() throws IOException {
        var png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(400, 200, BufferedImage.TYPE_INT_RGB), "png", png);
        photo = Original.of("receipt.png", FileVersion.of(png.toByteArray()), "");
    }

    @Override
    public Optional<RecognizedText> kept(DocumentImage image) {
        return Optional.of(TEXT).filter(_ -> isKept);
    }

    @Override
    public RecognizedText recognize(DocumentImage image) {
        if (isAway) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "away");
        }
        recognitions++;
        return TEXT;
    }

    private OpenPage page() throws IOException, InterruptedException {
        return open.page(photo, "", 1);
    }

    private boolean isShownWide() throws IOException, InterruptedException {
        var picture = ImageIO.read(new ByteArrayInputStream(page().picture()));
        return picture.getWidth() > picture.getHeight();
    }

    private Box total() throws IOException, InterruptedException {
        return Objects.requireNonNull(page().words(run).values().get("/total"));
    }

    @Test
    void aKeptRecognitionTurnsThePictureAndItsBoxes() throws Exception {
        isKept = true;

        assertFalse(isShownWide());
        assertEquals(new Box(0, 0, 0.5, 0.1), total());
        assertEquals(Set.of("/total", "/paid", "/sum"), page().words(run).values().keySet());
        assertEquals(0, recognitions);
    }

    @Test
    void aPictureWaitsForNoRecognitionAndTheLaterBoxesFitIt() throws Exception {
        assertTrue(isShownWide());
        assertEquals(0, recognitions);
        var shown = page().picture();

        assertEquals(new Box(0, 0.5, 0.1, 0.5), total());
        assertEquals(total(), total());

        assertEquals(1, recognitions);
        assertSame(shown, page().picture());
    }

    @Test
    void aFailedRecognitionIsExplainedAndTriedAgain() throws Exception {
        isAway = true;
        assertTrue(page().words(run).note().contains("could not be read"));

        isAway = false;
        assertEquals("13.40", page().words(run).words().getFirst().text());
    }
}

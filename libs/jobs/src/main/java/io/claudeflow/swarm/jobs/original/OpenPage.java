package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.PictureKind;
import io.claudeflow.swarm.documents.page.Page;
import io.claudeflow.swarm.documents.page.RecognizedText;
import io.claudeflow.swarm.documents.page.ShownDocument;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.util.Optional;

/**
 * One page that a person looks at. Its picture never waits for the neural service. So only a kept recognition turns a sideways scan upright, and the
 * boxes of a new recognition follow the picture that is on the screen already.
 */
final class OpenPage {
    private final ShownDocument document;
    private final String attachment;
    private final int number;
    private final Recognizer recognizer;
    private final Once<Drawn> drawn = new Once<>();
    private final Once<byte[]> picture = new Once<>();
    private final Once<Page> recognized = new Once<>();

    /** @param unread the picture on the page whose words the page lacks */
    private record Drawn(Page page, Optional<DocumentImage> unread) {}

    OpenPage(ShownDocument document, String attachment, int number, Recognizer recognizer) {
        this.document = document;
        this.attachment = attachment;
        this.number = number;
        this.recognizer = recognizer;
    }

    private Drawn drawn() throws IOException, InterruptedException {
        return drawn.get(() -> {
            var page = document.page(number);
            var kept = page.image().isEmpty() ? Optional.<RecognizedText>empty() : recognizer.kept(page.image().get());
            return kept.map(text -> new Drawn(page.with(text), Optional.empty())).orElse(new Drawn(page, page.image()));
        });
    }

    byte[] picture() throws IOException, InterruptedException {
        return picture.get(() -> document.picture(drawn().page()));
    }

    PageWords words(JsonNode run) throws IOException, InterruptedException {
        var page = drawn().page();
        var values = new ValueBoxes(run, attachment);
        var needed = drawn().unread().filter(image -> image.kind() == PictureKind.SCAN || values.lacksBoxOn(page));
        try {
            var read = needed.isEmpty() ? page : recognized.get(() -> {
                var text = recognizer.recognize(needed.get());
                return page.with(new RecognizedText(text.width(), text.height(), page.turn(), text.pieces()));
            });
            return new PageWords(read.words(), values.on(read), "");
        } catch (SwarmException e) {
            return new PageWords(page.words(), values.on(page),
                    "The text in this picture could not be read, so its values have no boxes.");
        }
    }
}

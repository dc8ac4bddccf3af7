package io.claudeflow.swarm.agent.executor.llm;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.agent.recognition.ItemPictures;
import io.claudeflow.swarm.agent.recognition.PictureText;
import io.claudeflow.swarm.agent.recognition.RecognizedDocument;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.Gaps;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.PictureKind;
import io.claudeflow.swarm.kit.text.ShortText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which pictures of a document are recognised. Photos and scanned pages always are. A picture within the text of a PDF, or attached to it,
 * is read only if the answer gives a reason, so that most tables of PDFs need no recognition at all. Blocks.
 *
 * @param all the pictures of the document
 * @param isPdf whether the item's own file is a PDF
 * @param takesPdf whether the provider gets such a PDF itself, with the pictures within its text
 */
record StepPictures(List<DocumentImage> all, Reader reader, boolean isPdf, boolean takesPdf) {
    /** Of a long document, the pictures within text are read on this many pages at its beginning, and as many at its end. */
    private static final int PAGES_AT_EACH_END = 2;
    /** A shorter text in a letterhead is a name or a slogan. */
    private static final int MIN_LETTERHEAD_CHARACTERS = 40;
    private static final int QUOTED_CHARS = 60;

    /** Waits for the texts of pictures, as {@link ItemPictures#read} does. */
    interface Reader {
        Map<Integer, PictureText> read(List<DocumentImage> pictures);
    }

    List<DocumentImage> scans() {
        return all.stream().filter(picture -> picture.kind() == PictureKind.SCAN).toList();
    }

    /** Whether the scans are read whatever the answer is. */
    boolean needsScans() {
        return scans().stream().anyMatch(scan -> !isPdf || scan.file().isEmpty());
    }

    private boolean modelSawInsets() {
        return isPdf && takesPdf;
    }

    /** Waits for the scans. */
    RecognizedDocument withScans(List<Passage> passages) {
        return RecognizedDocument.of(passages, reader.read(scans()));
    }

    /** @param missing the values that were not found */
    RecognizedDocument withInsets(RecognizedDocument document, List<JsonNode> missing) {
        // A logo has a name, but no amount and no date.
        boolean lacksName = missing.stream()
                .anyMatch(value -> value.isTextual() && value.asText().codePoints().anyMatch(Character::isLetter)
                        && value.asText().codePoints().noneMatch(Character::isDigit));
        return document.withInsets(reader.read(insets(kind -> !missing.isEmpty() && switch (kind) {
            case SCAN -> false;
            case BACKGROUND, ILLUSTRATION, LETTERHEAD -> true;
            case LOGO -> lacksName && modelSawInsets();
        })));
    }

    /** Why an answer with an empty value is to check. An illustration that the model did not get has a warning of its own. */
    Optional<String> doubtOfEmptyValue(JsonNode answer, List<Passage> pages) {
        if (modelSawInsets() || !Gaps.hasEmptyValue(answer)) {
            return Optional.empty();
        }
        for (var read : reader.read(insets(PictureKind.LETTERHEAD::equals)).entrySet()) {
            if (read.getValue() instanceof PictureText.Read(var text)
                    && RecognizedDocument.characters(text) >= MIN_LETTERHEAD_CHARACTERS) {
                var page = pages.get(read.getKey());
                return Optional.of("an empty value may be in a picture on page " + page.page()
                        + (page.file().isEmpty() ? "" : " of " + page.file()) + ", which the model did not get (\""
                        + ShortText.of(text.strip().replaceAll("\\s+", " "), QUOTED_CHARS) + "\")");
            }
        }
        return Optional.empty();
    }

    private List<DocumentImage> insets(Predicate<PictureKind> wanted) {
        var insets = all.stream().filter(picture -> wanted.test(picture.kind())).toList();
        return Stream
                .concat(insets.stream().limit(PAGES_AT_EACH_END),
                        insets.stream().skip(Math.max(PAGES_AT_EACH_END, insets.size() - PAGES_AT_EACH_END)))
                .toList();
    }
}

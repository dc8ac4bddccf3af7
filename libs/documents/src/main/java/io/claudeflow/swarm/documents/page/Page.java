package io.claudeflow.swarm.documents.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.PictureKind;
import io.claudeflow.swarm.documents.page.TextLayer.Span;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.documents.source.PictureReading;
import io.claudeflow.swarm.documents.source.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The words of one page. Its boxes fit the picture that {@link ShownDocument#picture} gives for the same object. Pure. */
public final class Page {
    private final String attachment;
    private final int number;
    private final @Nullable DocumentImage image;
    /** The text that the file has, and then the recognised text, if there is one. */
    private final List<TextLayer> layers;
    private final int turn;

    /** @param line counted from 1, as in a {@link Place} */
    public record Word(String text, int line, Box box) {}

    Page(String attachment, int number, @Nullable DocumentImage image, List<TextLayer> layers, int turn) {
        this.attachment = attachment;
        this.number = number;
        this.image = image;
        this.layers = layers;
        this.turn = turn;
    }

    /** Counted from 1. */
    public int number() {
        return number;
    }

    /** How far the page is turned clockwise, in degrees, beyond what its file says. */
    public int turn() {
        return turn;
    }

    /**
     * The picture whose recognition has further words. A {@link PictureKind#SCAN} needs it. The other kinds need it only for a value that has no box
     * otherwise.
     */
    public Optional<DocumentImage> image() {
        return Optional.ofNullable(image);
    }

    /** Returns the page with the words of its {@link #image}. A scan is turned as the recognition says. */
    public Page with(RecognizedText recognized) {
        return new Page(attachment, number, image, List.of(layers.getFirst(), new TextLayer(recognized.asPageText())),
                image != null && image.kind() == PictureKind.SCAN ? recognized.rotation() : turn);
    }

    /** The words of the file, and then the recognised words that stand elsewhere, each in the order of reading. */
    public List<Word> words() {
        var words = new ArrayList<Word>();
        for (var layer : layers) {
            var earlier = List.copyOf(words);
            layer.words()
                    .stream()
                    .map(span -> new Word(span.text(), span.line(), span.box().turned(turn)))
                    .filter(word -> earlier.stream().noneMatch(other -> hasCentreOf(other.box(), word.box())))
                    .forEach(words::add);
        }
        return words;
    }

    private static boolean hasCentreOf(Box box, Box other) {
        double x = other.x() + other.width() / 2;
        double y = other.y() + other.height() / 2;
        return box.x() < x && x < box.right() && box.y() < y && y < box.bottom();
    }

    /**
     * Returns the box around a value that was found. Empty: the place is in another file or on another page, or the page lacks it.
     *
     * @param value as the answer has it. The box also contains the further lines of a text that wraps
     */
    public Optional<Box> boxOf(Place place, String value) {
        return place.file().equals(attachment) && Math.max(1, place.page()) == number
                ? new PlaceSearch(place).in(layers).map(span -> WrappedValue.box(span, value).turned(turn))
                : Optional.empty();
    }

    /** Looks up a value that has no place, such as a proposal, in any notation that the lookup knows. Empty: the page lacks it. */
    public Optional<Box> boxOfValue(JsonNode value) {
        var passages = layers.stream().map(layer -> new Passage(attachment, number, layer.original(), false)).toList();
        var answer = JsonNodeFactory.instance.objectNode().set("value", value);
        return Optional.ofNullable(Lookup.inDocument(answer, MissingNode.getInstance(), passages).found().get("/value"))
                .flatMap(place -> boxOf(place, value.asText()));
    }

    private Optional<Box> boxOfText(String text) {
        return layers.stream()
                .flatMap(layer -> layer.occurrences(text).stream())
                .filter(Span::standsAlone)
                .findFirst()
                .map(span -> span.box().turned(turn));
    }

    /** Returns the box around what a doubt such as "the picture seems to say 13.40" quotes. Empty: it quotes nothing that the page has. */
    public Optional<Box> boxOfDoubt(String doubt) {
        return PictureReading.quotedIn(doubt).stream().flatMap(quote -> boxOfText(quote).stream()).findFirst();
    }
}

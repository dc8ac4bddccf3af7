package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentReader;
import io.claudeflow.swarm.documents.TokenEstimate;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A document with text and pictures. Its unit is a byte of prose, and figures or a picture count like the prose that has as many tokens. */
public final class LongPages implements LongInput {
    /** Anthropic takes more only if each is smaller. A lower limit of another provider shows in its refusal. */
    private static final int MAX_PICTURES = 20;
    private static final int PICTURE_BYTES = 3 * Document.Attachment.TOKENS_PER_PAGE;
    /** A longer page, or a file without pages, is split so that it fits a small context. */
    private static final int MAX_PIECE_BYTES = 4_000;

    private final Document.Pages document;
    private final DocumentReader reader;
    private final boolean picturesRequired;
    /** The pieces by the position at which they begin. A part consists of whole pieces. */
    private final NavigableMap<Integer, Document.Page> pieces = new TreeMap<>();
    private final int length;

    /** @param picturesRequired whether a model that takes no pictures must not go on with the text alone */
    public LongPages(Document.Pages document, DocumentReader reader, boolean picturesRequired) {
        this.picturesRequired = picturesRequired;
        this.document = document;
        this.reader = reader;
        int position = 0;
        for (var page : document.pages()) {
            var text = new LongText(page.text(), false);
            int pieceChars = (int) TokenEstimate.fittingChars(page.text(), MAX_PIECE_BYTES);
            for (int from = 0; from < text.length();) {
                int to = text.end(from, pieceChars);
                var piece = new Document.Page(page.text().substring(from, to), from == 0 ? page.picture() : null,
                        page.readable());
                pieces.put(position, piece);
                position += Math
                        .toIntExact(Math.max(HeadAndTail.length(piece.text()), TokenEstimate.room(piece.text())))
                        + (piece.picture() == null ? 0 : PICTURE_BYTES);
                from = to;
            }
        }
        length = position;
    }

    @Override
    public String digest() {
        // The positions of stored parts count in the units of this class, so parts in other units must not match.
        return document.digest() + " " + length;
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public int fitting(OptionalLong bytes) {
        if (pieces.size() == 1) {
            return length;
        }
        int room = (int) Math.min(LongText.MAX_BYTES, bytes.orElse(LongText.MAX_BYTES));
        return pictures(0, length).size() > MAX_PICTURES ? Math.min(room, length - 1) : room;
    }

    @Override
    public int end(int from, int units) {
        int end = from;
        int pictures = 0;
        for (var piece : pieces.tailMap(from).values()) {
            int next = Objects.requireNonNullElse(pieces.higherKey(end), length);
            pictures += piece.picture() == null ? 0 : 1;
            if (end > from && (next - from > units || pictures > MAX_PICTURES)) {
                break;
            }
            end = next;
        }
        return end;
    }

    @Override
    public String label(int from, int to) {
        return "the document from " + 100L * from / length + " % to " + 100L * to / length + " %";
    }

    @Override
    public Document part(int from, int to) {
        var text = text(from, to);
        var pictures = pictures(from, to);
        if (pictures.isEmpty()) {
            return new Document.Text(text);
        } else if (pictures.size() > MAX_PICTURES) {
            throw new PromptTooLongException("it has more than " + MAX_PICTURES + " scanned pages and pictures");
        }
        try {
            // The name covers all parts, so that a model without pictures causes one warning.
            var part = new Document.Attachment("the pictures of " + Document.Image.describe(pictures(0, length)),
                    text,
                    reader.render(document, pictures), pictures.size(),
                    !picturesRequired && document.pages().stream().anyMatch(Document.Page::readable));
            if (!part.fitsRequest()) {
                throw new PromptTooLongException("its pictures have " + (part.bytes() >> 20) + " MiB");
            }
            return part;
        } catch (IOException e) {
            throw NoAnswerException.untilCorrected(String.valueOf(e.getMessage()));
        }
    }

    String text(int from, int to) {
        return pieces.subMap(from, to).values().stream().map(Document.Page::text).collect(Collectors.joining());
    }

    private List<Document.Image> pictures(int from, int to) {
        return pieces.subMap(from, to).values().stream().map(Document.Page::picture).filter(Objects::nonNull).toList();
    }
}

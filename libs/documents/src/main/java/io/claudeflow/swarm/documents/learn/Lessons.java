package io.claudeflow.swarm.documents.learn;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Compares the values of an answer with what stands at the places that similar documents have taught. Those documents vote, by their similarity. */
public final class Lessons {
    private static final int MAX_VOTERS = 8;
    /** A document of the same sender outvotes several that only have the same form. */
    private static final int WEIGHT_EXPONENT = 8;

    private final List<? extends Lesson> lessons;
    private final SimilarDocuments index;
    private final Map<Integer, Map<String, FieldPlace>> places = new ConcurrentHashMap<>();
    /** The documents of one sender mostly have the same places. */
    private final Map<String, Optional<FieldPlace>> parsed = new ConcurrentHashMap<>();

    /**
     * @param item the most similar document whose place has this value
     * @param where such as: after "Total". Empty: the value has no label
     */
    public record Proposal(JsonNode value, String item, String where) {}

    public Lessons(List<? extends Lesson> lessons) {
        this.lessons = lessons;
        index = new SimilarDocuments(lessons.stream().map(lesson -> Fingerprint.read(lesson.fingerprint())).toList());
    }

    /**
     * Several threads may call it at once, and it then asks the lessons on all of them.
     *
     * @param text an {@link ItemText}
     * @param given the model's values by their JSON pointers, with a null node where it gave none
     * @return a proposal for each of them that the lessons contradict
     */
    public Map<String, Proposal> check(String text, Map<String, JsonNode> given) {
        var document = new Outline(text);
        var similar = index.like(Fingerprint.of(document.layout));
        var proposals = new LinkedHashMap<String, Proposal>();
        given.forEach((pointer, value) -> vote(document, similar, pointer, value)
                .ifPresent(proposal -> proposals.put(pointer, proposal)));
        return proposals;
    }

    private Optional<Proposal> vote(Outline document, List<SimilarDocuments.Match> similar, String pointer,
            JsonNode given) {
        var votes = new ValueVotes(given);
        int left = MAX_VOTERS;
        for (var match : similar) {
            double weight = Math.pow(match.similarity(), WEIGHT_EXPONENT);
            if (left == 0 || votes.keepsGiven(left * weight)) {
                break;
            }
            var place = places.computeIfAbsent(match.document(), this::read).get(pointer);
            var lesson = lessons.get(match.document());
            var confirmed = place == null ? null : lesson.values().get(pointer);
            if (place != null && confirmed != null) {
                votes.add(place.kind(), place.in(document, match, confirmed, given), lesson.item(), weight);
                left--;
            }
        }
        return votes.winner();
    }

    private Map<String, FieldPlace> read(int document) {
        var read = new HashMap<String, FieldPlace>();
        lessons.get(document)
                .places()
                .forEach((pointer, stored) -> parsed.computeIfAbsent(stored, FieldPlace::read)
                        .ifPresent(place -> read.put(pointer, place)));
        return read;
    }
}

package io.claudeflow.swarm.memory.store;

import io.claudeflow.swarm.memory.entry.Listed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Orders entries by how close they are to a query. The score is the cosine of the vectors, moved towards 1 by the share of the query's words
 * that the entry has, because a vector hardly tells one name or number from another. Rare words count far more than common ones.
 */
@SuppressWarnings("ArrayRecordComponent") // Its records are never compared, and a search has thousands of them.
final class Ranking {
    /** The part of the way to 1 for an entry with all the words. Below 1, so that meaning still orders such entries. */
    private static final double WORD_WEIGHT = 0.9;
    /** Of a word's inverse document frequency. With a lower one, a common word outweighs a difference in meaning. */
    private static final int RARITY_POWER = 3;
    private static final double CLOSE = 0.1;
    private static final int MAX_CLOSE_CALLS = 8;
    private static final Comparator<Scored> CLOSEST_FIRST = Comparator.comparingDouble(Scored::score).reversed();

    private final Features query;
    /** For each word of the query, how many entries have it. */
    private final int[] frequencies;
    private final List<Candidate> candidates = new ArrayList<>();

    /** What is compared of a text: its vector of length 1, and its words. */
    record Features(float[] vector, Words words) {}

    private record Candidate(Listed entry, float cosine, int[] sharedWords) {}

    /** @param wordShare the weighted share of the query's words that the entry has */
    record Scored(Listed entry, float similarity, double wordShare) {
        float score() {
            return (float) (similarity + (1 - similarity) * WORD_WEIGHT * wordShare);
        }
    }

    Ranking(Features query) {
        this.query = query;
        frequencies = new int[query.words().size()];
    }

    void add(Listed entry, Features features) {
        float cosine = 0;
        for (int at = 0; at < features.vector().length; at++) {
            cosine += features.vector()[at] * query.vector()[at];
        }
        var shared = query.words().sharedWith(features.words());
        for (int word : shared) {
            frequencies[word]++;
        }
        candidates.add(new Candidate(entry, cosine, shared));
    }

    /** The closest first; among equals by key. */
    List<Scored> ranked() {
        var weights = weights();
        return candidates.stream()
                .map(candidate -> new Scored(candidate.entry(), candidate.cosine(),
                        Arrays.stream(candidate.sharedWords()).mapToDouble(word -> weights[word]).sum()))
                .sorted(CLOSEST_FIRST.thenComparing(scored -> scored.entry().id().key()))
                .toList();
    }

    /**
     * The share of each word of the query. Words that no entry has count as one together: they tell no entries apart, and would hide a
     * number among the other words of a question.
     */
    private double[] weights() {
        double all = Arrays.stream(frequencies).filter(have -> have > 0).mapToDouble(this::weight).sum()
                + (Arrays.stream(frequencies).anyMatch(have -> have == 0) ? weight(0) : 0);
        return Arrays.stream(frequencies).mapToDouble(have -> weight(have) / all).toArray();
    }

    private double weight(int entriesWithTheWord) {
        return Math.pow(Math.log1p((candidates.size() - entriesWithTheWord + 0.5) / (entriesWithTheWord + 0.5)),
                RARITY_POWER);
    }

    /** The first of a ranking, as far as their scores are too close to tell which one is best. */
    static List<Scored> closeCalls(List<Scored> ranked) {
        return ranked.stream()
                .limit(MAX_CLOSE_CALLS)
                .takeWhile(scored -> scored.score() >= ranked.getFirst().score() - CLOSE)
                .toList();
    }

    /** Orders the first entries by more exact similarities, one for each. The scores stay in their places, so that they still descend. */
    static List<SemanticSearch.Match> reranked(List<Scored> ranked, List<Float> similarities, int most) {
        var first = IntStream.range(0, similarities.size())
                .mapToObj(at -> new Scored(ranked.get(at).entry(), similarities.get(at), ranked.get(at).wordShare()))
                .sorted(CLOSEST_FIRST)
                .toList();
        return IntStream.range(0, Math.min(most, ranked.size()))
                .mapToObj(at -> new SemanticSearch.Match((at < first.size() ? first : ranked).get(at).entry(),
                        ranked.get(at).score()))
                .toList();
    }
}

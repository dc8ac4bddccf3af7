package io.claudeflow.swarm.memory.store;

import io.claudeflow.swarm.memory.entry.Listed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Orders entries by how close they are to a query. The score is the cosine similarity of the vectors, raised towards 1 by the share of the query's
 * words that the entry contains, because vectors hardly tell one name or number from another. Rare words count far more than common ones.
 */
@SuppressWarnings("ArrayRecordComponent") // Its records are never compared, and a search has thousands of them.
final class Ranking {
    /** How far the score moves towards 1 if an entry has all words of the query. It is below 1, so that similarity still orders such entries. */
    private static final double WORD_WEIGHT = 0.9;
    /** The exponent of a word's inverse document frequency. With a lower exponent, a common word outweighs a difference in meaning. */
    private static final int RARITY_POWER = 3;
    private static final double CLOSE_CALL_MARGIN = 0.1;
    private static final int MAX_CLOSE_CALLS = 8;
    private static final Comparator<Scored> CLOSEST_FIRST = Comparator.comparingDouble(Scored::score).reversed();

    private final Features query;
    /** For each word of the query, how many entries have it. */
    private final int[] frequencies;
    private final List<Candidate> candidates = new ArrayList<>();

    /** The features by which a text is compared: its unit vector and its words. */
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
        for (int index = 0; index < features.vector().length; index++) {
            cosine += features.vector()[index] * query.vector()[index];
        }
        var shared = query.words().sharedWith(features.words());
        for (int word : shared) {
            frequencies[word]++;
        }
        candidates.add(new Candidate(entry, cosine, shared));
    }

    /** Returns the entries with the closest first. Entries with equal scores are ordered by key. */
    List<Scored> ranked() {
        var weights = weights();
        return candidates.stream()
                .map(candidate -> new Scored(candidate.entry(), candidate.cosine(),
                        Arrays.stream(candidate.sharedWords()).mapToDouble(word -> weights[word]).sum()))
                .sorted(CLOSEST_FIRST.thenComparing(scored -> scored.entry().id().key()))
                .toList();
    }

    /**
     * Returns the normalized weight of each word of the query. All words that no entry contains count as one word together: they do not tell entries
     * apart, and their weight would otherwise drown out a number in the question.
     */
    private double[] weights() {
        double total = Arrays.stream(frequencies).filter(count -> count > 0).mapToDouble(this::weight).sum()
                + (Arrays.stream(frequencies).anyMatch(count -> count == 0) ? weight(0) : 0);
        return Arrays.stream(frequencies).mapToDouble(count -> weight(count) / total).toArray();
    }

    private double weight(int entriesWithTheWord) {
        return Math.pow(Math.log1p((candidates.size() - entriesWithTheWord + 0.5) / (entriesWithTheWord + 0.5)),
                RARITY_POWER);
    }

    /** Returns the top entries of a ranking whose scores are too close to tell which entry is best. */
    static List<Scored> closeCalls(List<Scored> ranked) {
        return ranked.stream()
                .limit(MAX_CLOSE_CALLS)
                .takeWhile(scored -> scored.score() >= ranked.getFirst().score() - CLOSE_CALL_MARGIN)
                .toList();
    }

    /** Reorders the top entries by more exact similarities, one for each entry. Each position keeps its old score, so that the scores still descend. */
    static List<SemanticSearch.Match> reranked(List<Scored> ranked, List<Float> similarities, int most) {
        var first = IntStream.range(0, similarities.size())
                .mapToObj(index -> new Scored(ranked.get(index).entry(), similarities.get(index),
                        ranked.get(index).wordShare()))
                .sorted(CLOSEST_FIRST)
                .toList();
        return IntStream.range(0, Math.min(most, ranked.size()))
                .mapToObj(index -> new SemanticSearch.Match((index < first.size() ? first : ranked).get(index).entry(),
                        ranked.get(index).score()))
                .toList();
    }
}

package io.claudeflow.swarm.memory.store;

import io.claudeflow.swarm.memory.entry.Listed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Orders entries by how close they are to a query. The score is the cosine of the vectors, moved towards 1 by the share of the query's words
 * that the entry has, because a vector hardly tells one name or number from another. Rare words count more, as in BM25.
 */
@SuppressWarnings("ArrayRecordComponent") // Its records are never compared, and a search has thousands of them.
final class Ranking {
    /** The part of the way to 1 for an entry with all the words. Below 1, so that meaning still orders such entries. */
    private static final double WORD_WEIGHT = 0.9;

    private final Features query;
    /** For each word of the query, how many entries have it. */
    private final int[] frequencies;
    private final List<Candidate> candidates = new ArrayList<>();

    /** What is compared of a text: its vector of length 1, and its words. */
    record Features(float[] vector, Words words) {}

    private record Candidate(Listed entry, float cosine, int[] sharedWords) {}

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
    List<SemanticSearch.Match> best(int most) {
        var rarities = Arrays.stream(frequencies)
                .mapToDouble(have -> Math.log1p((candidates.size() - have + 0.5) / (have + 0.5)))
                .toArray();
        double all = Arrays.stream(rarities).sum();
        return candidates.stream().map(candidate -> {
            double share = Arrays.stream(candidate.sharedWords()).mapToDouble(word -> rarities[word] / all).sum();
            return new SemanticSearch.Match(candidate.entry(),
                    (float) (candidate.cosine() + (1 - candidate.cosine()) * WORD_WEIGHT * share));
        })
                .sorted(Comparator.comparing(SemanticSearch.Match::score)
                        .reversed()
                        .thenComparing(match -> match.entry().id().key()))
                .limit(most)
                .toList();
    }
}

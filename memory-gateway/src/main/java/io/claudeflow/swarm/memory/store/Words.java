package io.claudeflow.swarm.memory.store;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The different words at the beginning of a text, whatever their case. Only their hashes are kept. */
final class Words {
    /** About as many as the embedding model reads. */
    private static final int MAX_WORDS = 200;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");

    /** In ascending order. */
    private final int[] hashes;

    Words(String text) {
        hashes = WORD.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT))
                .results()
                .limit(MAX_WORDS)
                .mapToInt(word -> word.group().hashCode())
                .sorted()
                .distinct()
                .toArray();
    }

    int size() {
        return hashes.length;
    }

    /** The indices of those of these words that the other text has too. */
    int[] sharedWith(Words other) {
        return IntStream.range(0, hashes.length)
                .filter(at -> Arrays.binarySearch(other.hashes, hashes[at]) >= 0)
                .toArray();
    }
}

package io.claudeflow.swarm.documents.learn;

import io.claudeflow.swarm.documents.source.Characters;
import io.claudeflow.swarm.documents.source.Readings;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.BitSet;

/**
 * The first and the last words of a document, each as a hash of 16 bits. The form of a sender is there, and the line items between them vary. Stored
 * fingerprints depend on how words are chosen and hashed, so a change of that needs another {@link #VERSION}.
 */
final class Fingerprint {
    static final int HASHES = 1 << Character.SIZE;
    private static final String VERSION = "1";
    private static final int FIRST_WORDS = 72;
    private static final int LAST_WORDS = 48;
    private static final int MIN_LETTERS = 3;
    /** The multiplier of Fibonacci hashing. */
    private static final int SPREAD = 0x9E3779B9;

    private Fingerprint() {}

    static char[] of(Layout layout) {
        var hashes = new BitSet(HASHES);
        var words = new StringBuilder();
        int first = 0;
        while (first < layout.tokens.size() && words.length() < FIRST_WORDS) {
            add(layout, first++, hashes, words);
        }
        for (int last = layout.tokens.size() - 1; last >= first && words.length() < FIRST_WORDS + LAST_WORDS; last--) {
            add(layout, last, hashes, words);
        }
        return words.toString().toCharArray();
    }

    private static void add(Layout layout, int token, BitSet hashes, StringBuilder words) {
        if (layout.tokens.get(token).digits()) {
            return;
        }
        var word = Readings.fold(layout.text(token));
        char hash = hash(word);
        if (counts(word) && !hashes.get(hash)) {
            hashes.set(hash);
            words.append(hash);
        }
    }

    /** Two characters of Chinese are a word. */
    private static boolean counts(String folded) {
        return folded.length() >= MIN_LETTERS || folded.length() > 1 && !Characters.joins(folded.codePointAt(0));
    }

    private static char hash(String folded) {
        return (char) (folded.hashCode() * SPREAD >>> Character.SIZE);
    }

    static boolean lacks(char[] words, String word) {
        var folded = Readings.fold(word);
        return counts(folded) && new String(words).indexOf(hash(folded)) < 0;
    }

    static String write(char[] words) {
        var bytes = ByteBuffer.allocate(words.length * Character.BYTES);
        bytes.asCharBuffer().put(words);
        return VERSION + Base64.getEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /** A fingerprint of another version, and a damaged one, have no words. */
    static char[] read(String stored) {
        try {
            var chars = ByteBuffer
                    .wrap(Base64.getDecoder().decode(stored.startsWith(VERSION) ? stored.substring(1) : ""))
                    .asCharBuffer();
            var words = new char[chars.remaining()];
            chars.get(words);
            return words;
        } catch (IllegalArgumentException e) {
            return new char[0];
        }
    }
}

package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.SwarmException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** BERT's tokenizer: splits at spaces and punctuation, and each word into the longest known pieces. Immutable. */
public final class WordPieceTokenizer {
    /** With the two marks; all-MiniLM-L6-v2 reads no more. */
    private static final int MOST_TOKENS = 256;
    private static final int LONGEST_WORD = 100;
    /** Punctuation and Chinese characters are words by themselves. */
    private static final String SINGLE = "\\p{P}\\p{Punct}\\x{3400}-\\x{4DBF}\\x{4E00}-\\x{9FFF}\\x{F900}-\\x{FAFF}\\x{20000}-\\x{2CEAF}\\x{2F800}-\\x{2FA1F}";
    private static final Pattern WORD = Pattern.compile("[" + SINGLE + "]|[^\\s\\p{Z}" + SINGLE + "]+");
    private static final Pattern CONTROL = Pattern.compile("[\\p{C}\\x{FFFD}&&[^\\t\\n\\r]]");
    private static final Pattern ACCENT = Pattern.compile("\\p{Mn}");

    private final Map<String, Integer> ids = new HashMap<>();
    private final int first;
    private final int last;
    private final int unknown;

    /**
     * Throws InvalidModel if one of BERT's marks is missing.
     *
     * @param vocabulary a {@code vocab.txt}: one token per line
     */
    public WordPieceTokenizer(String vocabulary) {
        var lines = vocabulary.lines().toList();
        IntStream.range(0, lines.size()).forEach(id -> ids.put(lines.get(id), id));
        first = mark("[CLS]");
        last = mark("[SEP]");
        unknown = mark("[UNK]");
    }

    /** The ids of the text's first tokens, between the marks of begin and end. */
    public long[] encode(String text) {
        var plain = CONTROL.matcher(text).replaceAll("");
        if (!ids.containsKey("A")) {
            var lower = ACCENT.matcher(Normalizer.normalize(plain, Normalizer.Form.NFD))
                    .replaceAll("")
                    .codePoints()
                    .map(Character::toLowerCase)
                    .toArray();
            plain = new String(lower, 0, lower.length);
        }
        var tokens = new ArrayList<>(List.of(first));
        WORD.matcher(plain)
                .results()
                .flatMap(word -> pieces(word.group()).stream())
                .limit(MOST_TOKENS - 2)
                .forEach(tokens::add);
        tokens.add(last);
        return tokens.stream().mapToLong(Integer::longValue).toArray();
    }

    private List<Integer> pieces(String word) {
        var pieces = new ArrayList<Integer>();
        int begin = 0;
        int end = word.codePointCount(0, word.length()) > LONGEST_WORD ? 0 : word.length();
        while (begin < end) {
            var id = ids.get((begin == 0 ? "" : "##") + word.substring(begin, end));
            if (id == null) {
                end--;
            } else {
                pieces.add(id);
                begin = end;
                end = word.length();
            }
        }
        return begin == word.length() ? pieces : List.of(unknown);
    }

    private int mark(String token) {
        var id = ids.get(token);
        if (id == null) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "the model's vocab.txt lacks " + token);
        }
        return id;
    }
}

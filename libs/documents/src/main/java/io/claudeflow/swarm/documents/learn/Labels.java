package io.claudeflow.swarm.documents.learn;

import io.claudeflow.swarm.documents.source.Readings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The spots of one kind of value by the keys of their labels. A key is the letter of a {@link Side} and a hash, so that it is short and does not show the
 * document's words. Stored places depend on how keys are made, so a change of that needs another version of {@link FieldPlace}.
 */
final class Labels {
    /** A label that occurs more often is that of a list, whose length varies. */
    private static final int MAX_NUMBERED = 4;

    private final Map<String, List<Labelled>> spots = new LinkedHashMap<>();

    /** Where a label is, beginning with the most telling side. */
    enum Side {
        BEFORE('b', "after"),
        ABOVE('a', "below"),
        AFTER('f', "before"),
        PREVIOUS_LINE('p', "in the line after"),
        /** There is no label, but the document has no other value of this kind. */
        NONE('n', "");

        final char letter;
        private final String preposition;

        Side(char letter, String preposition) {
            this.letter = letter;
            this.preposition = preposition;
        }
    }

    /** @param label as the document has it */
    record Labelled(Spot spot, Side side, String label) {
        /** Such as: after "Total". Empty: there is no label. */
        String where() {
            return label.isEmpty() ? "" : side.preposition + " \"" + label + "\"";
        }
    }

    /** @param unlabelled whether all spots share a key without a label */
    Labels(Layout layout, List<Spot> all, boolean unlabelled) {
        // The spots of one form that share the very same words of the text.
        var runs = new LinkedHashMap<Run, List<Spot>>();
        for (var spot : all) {
            var before = layout.wordsBefore(spot.first());
            add(runs, Side.BEFORE, before, spot, false);
            // A value that had only a label above it is not one that has a label of its own.
            add(runs, Side.ABOVE, layout.wordsAbove(spot.first()), spot, before.isEmpty());
            if (before.isEmpty()) {
                add(runs, Side.AFTER, layout.wordsAfter(spot.last()), spot, true);
                add(runs, Side.PREVIOUS_LINE, layout.wordsOfPreviousLine(spot.first()), spot, true);
            }
            if (unlabelled) {
                add(key(Side.NONE, ""), new Labelled(spot, Side.NONE, ""));
            }
        }
        runs.forEach((run, ofRun) -> {
            var label = layout.phrase(run.words());
            var name = Readings.fold(label) + " " + run.form() + " " + ofRun.size() + " ";
            for (int at = 0; at < ofRun.size(); at++) {
                add(key(run.side(), name + at), new Labelled(ofRun.get(at), run.side(), label));
            }
        });
    }

    private record Run(Side side, List<Integer> words, String form) {}

    /** @param first whether no word is before the spot in its line */
    private static void add(Map<Run, List<Spot>> runs, Side side, List<Integer> words, Spot spot, boolean first) {
        if (!words.isEmpty()) {
            runs.computeIfAbsent(new Run(side, words, spot.form() + (first ? "^" : "")), _ -> new ArrayList<>())
                    .add(spot);
        }
    }

    private void add(String key, Labelled spot) {
        spots.computeIfAbsent(key, _ -> new ArrayList<>()).add(spot);
    }

    static String key(Side side, String label) {
        return side.letter + Integer.toUnsignedString(label.hashCode(), Character.MAX_RADIX);
    }

    /** The keys under which only these spots are. If a label also has other spots, the key says which of how many it is, as in KEY:2:3. */
    List<String> keysOf(List<Spot> wanted) {
        var keys = new ArrayList<String>();
        spots.forEach((key, labelled) -> {
            if (labelled.stream().allMatch(one -> wanted.contains(one.spot()))) {
                keys.add(key);
            } else if (labelled.size() <= MAX_NUMBERED && key.charAt(0) != Side.NONE.letter) {
                for (int at = 0; at < labelled.size(); at++) {
                    if (wanted.contains(labelled.get(at).spot())) {
                        keys.add(numbered(key, at, labelled.size()));
                    }
                }
            }
        });
        return keys;
    }

    private static String numbered(String key, int index, int count) {
        return key + ":" + (index + 1) + ":" + count;
    }

    List<Labelled> at(String key) {
        int colon = key.indexOf(':');
        var plain = colon < 0 ? key : key.substring(0, colon);
        var labelled = spots.getOrDefault(plain, List.of());
        for (int at = 0; colon >= 0 && at < Math.min(labelled.size(), MAX_NUMBERED); at++) {
            if (key.equals(numbered(plain, at, labelled.size()))) {
                return List.of(labelled.get(at));
            }
        }
        return colon < 0 ? labelled : List.of();
    }

    /** Those of the keys that are of the most telling side on which this document has any of them. */
    List<String> ofFirstSide(List<String> keys) {
        for (var side : Side.values()) {
            var ofSide = keys.stream().filter(key -> key.charAt(0) == side.letter).toList();
            if (ofSide.stream().anyMatch(key -> !at(key).isEmpty())) {
                return ofSide;
            }
        }
        return List.of();
    }
}

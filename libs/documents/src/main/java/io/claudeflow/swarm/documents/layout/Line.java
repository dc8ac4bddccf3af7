package io.claudeflow.swarm.documents.layout;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What stands side by side on a page.
 *
 * @param cells from left to right. A cell consists of words that only a space separates
 */
record Line(List<Word> cells, double baseline, double size) {
    /** The baselines in one line differ by at most this share of the font's size. */
    static final double MAX_OFFSET = 0.5;
    /** The share of the font's size from which a gap is more than a space. A typewriter's space has 0.6. */
    private static final double CELL_GAP = 0.75;

    /** Groups words into lines, from top to bottom. */
    static List<Line> of(List<Word> words) {
        var lines = new ArrayList<Line>();
        var sorted = words.stream().sorted(Comparator.comparingDouble(Word::baseline)).toList();
        Word.runs(sorted, (word, next) -> !isBelow(next, word)).forEach(run -> split(run, lines));
        return lines;
    }

    private static boolean isBelow(Word word, Word other) {
        return word.baseline() - other.baseline() > MAX_OFFSET * Math.max(word.size(), other.size());
    }

    /** Splits at the widest step, so that a label stays with its value although text in the margin is between two lines. */
    private static void split(List<Word> words, List<Line> lines) {
        var pending = new ArrayDeque<>(List.of(words));
        while (!pending.isEmpty()) {
            var group = pending.pop();
            double size = Word.medianSize(group);
            if (group.getLast().baseline() - group.getFirst().baseline() <= MAX_OFFSET * size) {
                lines.add(new Line(cells(group), group.get(group.size() / 2).baseline(), size));
                continue;
            }
            int widest = 1;
            for (int at = 2; at < group.size(); at++) {
                widest = step(group, at) > step(group, widest) ? at : widest;
            }
            pending.push(group.subList(widest, group.size()));
            pending.push(group.subList(0, widest));
        }
    }

    private static double step(List<Word> sorted, int at) {
        return sorted.get(at).baseline() - sorted.get(at - 1).baseline();
    }

    private static List<Word> cells(List<Word> words) {
        var sorted = new ArrayList<>(words);
        sorted.sort(Comparator.comparingDouble(Word::left));
        // Some programs draw a text twice, to make it bold or to give it a shadow.
        var distinct = new ArrayList<Word>();
        for (var word : sorted) {
            if (distinct.isEmpty() || !word.repeats(distinct.getLast())) {
                distinct.add(word);
            }
        }
        var whole = Word.joinWhere(distinct, (word, next) -> !word.spaceAfter() && word.touches(next), "");
        return Word.joinWhere(whole,
                (word, next) -> !word.borderAfter()
                        && next.left() - word.right() < CELL_GAP * Math.min(word.size(), next.size()),
                " ");
    }

    String text() {
        return Word.join(cells, " ").text();
    }

    double width() {
        return cells.getLast().right() - cells.getFirst().left();
    }
}

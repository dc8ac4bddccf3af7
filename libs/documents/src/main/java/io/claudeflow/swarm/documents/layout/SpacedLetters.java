package io.claudeflow.swarm.documents.layout;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Closes the gaps in text with spaced letters. A browser places each such letter by itself, so only the positions show the spacing. */
final class SpacedLetters {
    /** These are shares of the font's size. */
    private static final double MIN_GAP = 0.05;
    private static final double MAX_GAP = 0.45;
    private static final int MIN_GLYPHS = 4;
    /** Digits alone may be the cells of a narrow table. */
    private static final Pattern WORD_OR_AMOUNT = Pattern.compile("\\p{L}{4}|\\d[.,/-]\\d\\d");
    /** A page with more glyphs for each space separates its words with gaps, as TeX does. */
    private static final int MAX_GLYPHS_PER_SPACE = 30;

    private SpacedLetters() {}

    /** @param glyphs in the order in which they are drawn */
    static void closeGaps(List<Word> glyphs) {
        if (glyphs.stream().filter(Word::spaceAfter).count() * MAX_GLYPHS_PER_SPACE < glyphs.size()) {
            return;
        }
        for (var run : Word.runs(glyphs, SpacedLetters::areSpaced)) {
            if (run.size() >= MIN_GLYPHS) {
                close(run);
            }
        }
    }

    private static boolean areSpaced(Word glyph, Word next) {
        double gap = glyph.gapTo(next);
        return gap > MIN_GAP && gap < (glyph.spaceAfter() ? 3 : 1) * MAX_GAP && !glyph.borderAfter()
                && glyph.sharesLine(next);
    }

    private static void close(List<Word> run) {
        if (Word.joinWhere(run, (glyph, _) -> !glyph.spaceAfter(), "")
                .stream()
                .noneMatch(word -> WORD_OR_AMOUNT.matcher(word.text()).find())) {
            return;
        }
        var gaps = IntStream.range(1, run.size())
                .filter(at -> !run.get(at - 1).spaceAfter())
                .mapToDouble(at -> run.get(at).left() - run.get(at - 1).right())
                .sorted()
                .toArray();
        for (int at = 0; gaps.length >= MIN_GLYPHS - 1 && at + 1 < run.size(); at++) {
            var glyph = run.get(at);
            double right = glyph.right() + gaps[gaps.length / 2];
            if (!glyph.spaceAfter() || right + MIN_GAP * glyph.size() < run.get(at + 1).left()) {
                run.set(at, new Word(glyph.text(), glyph.left(), right, glyph.baseline(), glyph.size(),
                        glyph.spaceAfter()));
            }
        }
    }
}

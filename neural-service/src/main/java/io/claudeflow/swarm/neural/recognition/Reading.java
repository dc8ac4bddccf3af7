package io.claudeflow.swarm.neural.recognition;

/**
 * What the model has read in a box.
 *
 * @param confidence the mean probability of the characters; 0 if there are none
 */
record Reading(Box box, String text, float confidence) {
    private static final double SURE = 0.88;
    /** A letter of a legible text takes up to this many heights of its box, with its share of the spaces. */
    private static final double WIDEST_LETTER = 0.8;
    /** The Chinese and Japanese characters begin here, which are twice as wide as letters. */
    private static final int FIRST_WIDE = 0x2e80;

    /** The length of the box in heights. */
    double length() {
        return box.width() / box.height();
    }

    /** The model skips the letters of a script that it does not know, and may be sure of the rest, so the text also has to fill its box. */
    boolean legible() {
        int letters = text.codePoints().map(letter -> letter == ' ' ? 0 : letter >= FIRST_WIDE ? 2 : 1).sum();
        return confidence >= SURE && letters * WIDEST_LETTER + 1 >= length();
    }
}

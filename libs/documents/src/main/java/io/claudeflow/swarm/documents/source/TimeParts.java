package io.claudeflow.swarm.documents.source;

import java.util.BitSet;
import java.util.regex.Pattern;

/** Finds the times, and the dates that lack their year or their day. The numbers in them are no amounts. */
final class TimeParts {
    /** In other languages, the short names of months are also units, such as "set". */
    private static final String MONTH = "(?:jan(?:uary?)?|feb(?:ruary?)?|mar(?:ch)?|märz|apr(?:il)?|ma[iy]|ju[nl][eiy]?|aug(?:ust)?"
            + "|(?:sept?|nov|de[cz])(?:ember)?|o[ck]t(?:ober)?|janvier|février|mars|avril|juin|juillet|août|octobre"
            + "|(?:sept|nov|déc)embre|enero|febrero|marzo|abril|mayo|ju[nl]io|agosto|octubre|(?:septi|novi|dici)embre)\\b";
    private static final String END = "(?!\\d|[.,]\\d)";
    private static final String HOUR = "(?:[01]?\\d|2[0-4])";
    private static final String DAY = "(?:[012]?\\d|3[01])";
    private static final Pattern FROM_NUMBER = Pattern.compile("(?iU)" + String.join("|",
            "\\d{1,3} ?: ?[0-5]\\d ?: ?[0-5]\\d(?![.,]?\\d)",
            "(?:0[1-9]|1[012])(?=/(?:19|20)\\d\\d(?![\\d/-]|[.,]\\d))",
            "(?<=\\b(?:19|20)\\d\\d-)(?:0[1-9]|1[012])(?![\\d-]|[.,]\\d)",
            HOUR + ":[0-5]\\d(?::[0-5]\\d(?:[.,]\\d{1,9})?)?" + END, HOUR + "h[0-5]\\d" + END,
            HOUR + "(?:\\.[0-5]\\d)? ?(?:[ap]\\.m\\.|[ap]m(?![\\p{L}\\d]| \\d)|uhr\\b)",
            DAY + "(?:st|nd|rd|th|er|\\.| de)?[ -]?" + MONTH, "(?:[012]\\d|3[01])\\.(?:0\\d|1[012])\\.(?=\\h+\\S)",
            "(?:[012]\\d|3[01])/(?:[012]\\d|3[01])(?![\\d/]|[.,]\\d)",
            // 4/5 and 9/10 are as often scores.
            "(?:(?:[012]\\d|3[01])/[1-9]|[1-9]/(?:0[1-9]|1[3-9]|2\\d|3[01]))(?![\\d/]|[.,]\\d)"));
    private static final Pattern AFTER_MONTH = Pattern.compile("(?iU)\\b" + MONTH + "\\.? \\z");
    private static final Pattern DAY_ALONE = Pattern.compile(DAY + END);
    private static final int MAX_MONTH_CHARS = 12;

    private TimeParts() {}

    /** Adds the characters of those in a range of whole lines to the characters of the complete dates. */
    static void addTo(BitSet taken, String text, int from, int to) {
        var fromNumber = FROM_NUMBER.matcher(text).useTransparentBounds(true);
        var day = DAY_ALONE.matcher(text);
        var month = AFTER_MONTH.matcher(text).useTransparentBounds(true);
        for (int at = from; at < to; at++) {
            if (!Characters.isDigit(text, at) || taken.get(at) || continuesNumber(text, at)) {
                continue;
            }
            if (fromNumber.region(at, text.length()).lookingAt()) {
                taken.set(at, fromNumber.end());
            } else if (Characters.at(text, at - 1) == ' ' && Characters.at(text, at - 2) != ' '
                    && day.region(at, text.length()).lookingAt()
                    && month.region(Math.max(0, at - MAX_MONTH_CHARS), at).find()) {
                taken.set(at, day.end());
            }
        }
    }

    private static boolean continuesNumber(String text, int at) {
        return Characters.isDigit(text, at - 1)
                || ".,/'".indexOf(Characters.at(text, at - 1)) >= 0 && Characters.isDigit(text, at - 2);
    }
}

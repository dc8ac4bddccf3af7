package io.claudeflow.swarm.documents.page;

import io.claudeflow.swarm.documents.page.TextLayer.Span;
import io.claudeflow.swarm.documents.source.TextSearch;
import java.util.List;

/** Follows a value such as an address through the lines below its place, because a place has only the part on the first line. */
final class WrappedValue {
    /** The lines of another column may lie between two lines of a value. */
    private static final int MAX_LINES_DOWN = 3;

    private WrappedValue() {}

    /** Returns the box around the first part, and around as much of the rest as follows it. */
    static Box box(Span first, String value) {
        var whole = letters(value);
        var box = first.box();
        if (!whole.startsWith(letters(first.text()))) {
            return box;
        }
        var rest = whole.substring(letters(first.text()).length());
        var last = first;
        List<Span> words = rest.isEmpty() ? List.of() : first.layer().words();
        while (!rest.isEmpty()) {
            var next = last;
            for (int at = 0; at < words.size() && words.get(at).line() <= last.line() + MAX_LINES_DOWN; at++) {
                if (words.get(at).line() > last.line()) {
                    var part = beginningOf(rest, words.subList(at, words.size()));
                    if (part.end() > part.start() && isBelow(part.box(), last.box())) {
                        next = part;
                        break;
                    }
                }
            }
            if (next.equals(last)) {
                break;
            }
            rest = rest.substring(letters(next.text()).length());
            box = box.union(next.box());
            last = next;
        }
        return box;
    }

    /** Returns as many of the first words of a line as the text begins with. The result is empty if those words have no letters or digits. */
    private static Span beginningOf(String text, List<Span> words) {
        var first = words.getFirst();
        int end = first.start();
        int length = 0;
        for (var word : words) {
            var letters = letters(word.text());
            if (word.line() != first.line() || !text.startsWith(letters, length)) {
                break;
            }
            length += letters.length();
            end = letters.isEmpty() ? end : word.end();
        }
        return new Span(first.layer(), first.start(), end);
    }

    /** The lines of a sideways picture follow each other to the left or to the right. */
    private static boolean isBelow(Box next, Box last) {
        return next.x() < last.right() && last.x() < next.right()
                || next.y() < last.bottom() && last.y() < next.bottom();
    }

    /** Whether a point is a decimal sign depends on the blanks around it, which a span lacks. */
    private static String letters(String text) {
        return TextSearch.fold(text).replace(".", "");
    }
}

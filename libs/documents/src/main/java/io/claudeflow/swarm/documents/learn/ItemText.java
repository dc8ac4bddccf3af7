package io.claudeflow.swarm.documents.learn;

import io.claudeflow.swarm.documents.InvoiceData;
import io.claudeflow.swarm.documents.Passage;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The text of an item, as the shared memory keeps it: its pages with a line between them that has only a form feed. */
public final class ItemText {
    static final char PAGE_BREAK = '\f';
    private static final String BETWEEN_PAGES = "\n" + PAGE_BREAK + "\n";

    private ItemText() {}

    /** Of a longer text, it keeps the first three quarters and the last quarter of so many bytes. Senders and totals stand there. */
    public static String of(List<Passage> all, int maxBytes) {
        var passages = all.stream().filter(passage -> !InvoiceData.isIn(passage)).toList();
        var head = new StringBuilder();
        var tail = new StringBuilder();
        for (int at = 0; at < passages.size() && head.length() <= maxBytes; at++) {
            var text = passages.get(at).text();
            head.append(at == 0 ? "" : BETWEEN_PAGES).append(text, 0, Math.min(text.length(), maxBytes + 1));
        }
        var first = head.toString().getBytes(StandardCharsets.UTF_8);
        if (first.length <= maxBytes) {
            return new String(first, StandardCharsets.UTF_8);
        }
        for (int at = passages.size() - 1; at >= 0 && tail.length() <= maxBytes; at--) {
            var text = passages.get(at).text();
            tail.insert(0, BETWEEN_PAGES + text.substring(Math.max(0, text.length() - maxBytes)));
        }
        var last = tail.toString().getBytes(StandardCharsets.UTF_8);
        int end = border(first, maxBytes / 4 * 3 - BETWEEN_PAGES.length(), -1);
        int start = Math.min(last.length, border(last, last.length - maxBytes / 4, 1) + 1);
        return new String(first, 0, end, StandardCharsets.UTF_8) + BETWEEN_PAGES
                + new String(last, start, last.length - start, StandardCharsets.UTF_8);
    }

    /** The nearest line break in that direction, or else the nearest space. Half a number would be another number. */
    private static int border(byte[] text, int from, int step) {
        for (char wanted : new char[]{'\n', ' '}) {
            for (int at = from; at >= 0 && at < text.length; at += step) {
                if (text[at] == wanted) {
                    return at;
                }
            }
        }
        return step < 0 ? 0 : text.length;
    }
}

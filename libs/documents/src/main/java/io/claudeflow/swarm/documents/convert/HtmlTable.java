package io.claudeflow.swarm.documents.convert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the cells of a table. A cell that spans several rows is repeated in each, so that every value stays in its column. */
final class HtmlTable {
    /** A merged cell may reach up to the last column or row of a sheet. */
    static final int MAX_SPAN = 1_000;

    private final List<List<String>> rows = new ArrayList<>();
    private final Map<Integer, Span> spans = new HashMap<>();
    private boolean nests;

    /** @param endRow the first row that it no longer covers */
    private record Span(String text, int endRow) {}

    void beginRow() {
        rows.add(new ArrayList<>());
    }

    void addCell(String text, int columnSpan, int rowSpan) {
        if (rows.isEmpty()) {
            beginRow();
        }
        fillSpans();
        var row = rows.getLast();
        for (int at = 0; at < Math.min(MAX_SPAN, columnSpan); at++) {
            if (rowSpan > 1) {
                spans.put(row.size(), new Span(at == 0 ? text : "", rows.size() - 1 + Math.min(MAX_SPAN, rowSpan)));
            }
            row.add(at == 0 ? text : "");
        }
    }

    void endRow() {
        if (!rows.isEmpty()) {
            fillSpans();
            var row = rows.getLast();
            while (!row.isEmpty() && row.getLast().isEmpty()) {
                row.removeLast();
            }
            rows.set(rows.size() - 1, new ArrayList<>(row));
        }
    }

    private void fillSpans() {
        var row = rows.getLast();
        for (var span = spans.get(row.size()); span != null
                && span.endRow() >= rows.size(); span = spans.get(row.size())) {
            row.add(span.text());
        }
    }

    /** One of its cells has a table of its own. */
    void markNesting() {
        nests = true;
    }

    /** A table that has only one column, or that holds other tables of a web page, only arranges a page, so its cells become paragraphs. */
    void writeTo(MarkdownText out) {
        if (nests || rows.stream().allMatch(row -> row.size() <= 1)) {
            for (var row : rows) {
                out.breakLine(2);
                row.stream().filter(cell -> !cell.isEmpty()).forEach(cell -> {
                    out.append(cell);
                    out.breakLine(cell.contains("\n") ? 2 : 1);
                });
            }
        } else {
            out.table(rows);
        }
    }
}

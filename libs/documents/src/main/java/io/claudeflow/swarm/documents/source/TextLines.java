package io.claudeflow.swarm.documents.source;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The lines of a document that are not blank, numbered from 0 across all sections. */
final class TextLines {
    /** A longer line is no row of a table. */
    private static final int MAX_CHARS = 2_000;
    private static final int MAX_KEPT_SHAPES = 20_000;

    private final List<Line> lines = new ArrayList<>();
    private final Map<Integer, LineShape> shapes = new HashMap<>();
    private final long[] positions;

    /** @param number counted from 1 in its section */
    record Line(Section section, int number, int start, int end) {
        /** As it is searched, with tabs between the cells of a CSV file. */
        String text() {
            return Characters.slice(section.text, start, Math.min(end, start + MAX_CHARS));
        }

        /** Such as "page 2, line 14". */
        String place() {
            return new MissingRows.Line(section.passage.file(), section.passage.page(), number, "", "", 0).place();
        }

        String original() {
            return Characters.slice(section.passage.text(), start, Math.min(end, start + MAX_CHARS)).stripTrailing();
        }
    }

    TextLines(List<Section> sections) {
        for (var section : sections) {
            int start = 0;
            for (int number = 1; start < section.text.length(); number++) {
                int end = section.text.indexOf('\n', start);
                var line = new Line(section, number, start, end < 0 ? section.text.length() : end);
                if (!line.text().isBlank()) {
                    lines.add(line);
                }
                start = line.end() + 1;
            }
        }
        positions = lines.stream().mapToLong(line -> Hits.position(line.section(), line.number())).toArray();
    }

    int size() {
        return lines.size();
    }

    Line get(int index) {
        return lines.get(index);
    }

    /** Returns the index of the line at a {@link Hits.Hit#position}. */
    int indexOf(long position) {
        int index = Arrays.binarySearch(positions, position);
        return index >= 0 ? index : Math.max(0, -index - 2);
    }

    /** It is kept, because each list asks for it. */
    LineShape shape(int index) {
        if (shapes.size() == MAX_KEPT_SHAPES) {
            shapes.clear();
        }
        return shapes.computeIfAbsent(index, _ -> LineShape.of(get(index).text()));
    }

    long position(int index) {
        return positions[index];
    }

    boolean onSamePage(int one, int other) {
        return get(one).section().index == get(other).section().index;
    }
}

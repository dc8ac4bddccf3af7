package io.claudeflow.swarm.tables.book;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the swarm has written into a workbook. It is a stored format, which {@link WrittenSheet} keeps in that workbook. It has no value of a cell, but
 * only digests, because people delete cells before they pass a workbook on.
 */
record Written(List<Sheet> sheets, TableRules rules) {
    /**
     * @param tab as in {@link Draft}
     * @param name the name that the sheet had at the last update
     * @param removed the IDs of the columns that a person has deleted
     * @param otherHeadings the headings of the columns that people have added
     * @param notes digests of the swarm's notes. LibreOffice does not keep the author of a note
     */
    record Sheet(String tab, String name, boolean takesEdits, List<Column> columns, Set<String> removed,
            List<String> otherHeadings, List<String> notes, List<Row> rows) {
        /** The path of the list whose elements are the rows; empty: each row is an item. */
        String list() {
            return listOf(columns);
        }

        /** The IDs of the deleted columns that had values. */
        Set<String> removedValues() {
            return columns.stream()
                    .filter(Column::hasValues)
                    .map(Column::id)
                    .filter(removed::contains)
                    .collect(Collectors.toSet());
        }
    }

    /**
     * @param owner identifies the item. It is the same in all rows of the item, on all sheets
     * @param values the digests of the swarm's last values, by column. Empty values at the end are left out
     * @param typed the values that a person has typed, by column
     * @param answered whether the row has the values of an answer
     * @param confirmed whether the swarm has stored a person's confirmation of the row
     * @param deleted whether a person has deleted the row
     */
    record Row(String key, int owner, Subject subject, List<Digest> values, Map<Integer, Typed> typed, boolean answered,
            boolean confirmed, boolean deleted) {
        Digest value(int column) {
            return column < values.size() ? values.get(column) : Digest.EMPTY;
        }

        /** The value that the cell had after the last update. */
        Digest shown(int column) {
            var own = typed.get(column);
            return own == null ? value(column) : own.value();
        }

        Row asDeleted() {
            return new Row(key, owner, subject, values, Map.of(), answered, false, true);
        }
    }

    record Typed(Digest value, State state) {}

    enum State {
        /** Only the workbook has the value. */
        UNSTORED,
        /** The value was stored as a correction, so later updates may write the cell again. */
        STORED,
        /** The item has changed since the person typed the value. */
        OUTDATED
    }

    static String listOf(List<Column> columns) {
        return columns.stream()
                .map(Column::list)
                .reduce("", (one, other) -> other.length() > one.length() ? other : one);
    }
}

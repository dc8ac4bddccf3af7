package io.claudeflow.swarm.tables.book;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A column that the swarm writes. This is a part of the stored format {@link Written}.
 *
 * @param field identifies the column, and is the same in each run
 * @param path the JSON pointer of an answer's values, with a star for each index
 * @param nested whether the cells contain JSON. The confirmation of a row does not apply to such cells
 * @param hidden whether other columns or sheets show the values of this column of the answers. A sheet has such a column only if a person types its
 * heading
 */
public record Column(Role role, String field, String heading, String path, boolean nested, boolean hidden) {
    public enum Role {
        /** The name of the item, or a cell of the input row. These identify an item in later runs. */
        ITEM,
        /** The number of an input row, which links the sheets. The same input row may have another number in the next run. */
        ROW_NUMBER,
        ANSWER,
        /** The position of an element in its list. */
        POSITION,
        PHASE,
        ERROR,
        WARNING,
        /** A person types x here to confirm a row. */
        CONFIRMATION,
        /** Identifies a row after it has been moved. */
        KEY
    }

    public static Column of(Role role, String heading) {
        return new Column(role, heading, heading, "", false, role == Role.KEY);
    }

    /** Identifies the column within its sheet. A role of which a sheet has only one column is enough for that. */
    String id() {
        return role + switch (role) {
            case ITEM, ANSWER, POSITION -> " " + field;
            default -> "";
        };
    }

    /** Returns the index of each column by its {@link #id}. */
    static Map<String, Integer> indexes(List<Column> columns) {
        var indexes = new HashMap<String, Integer>();
        for (int at = 0; at < columns.size(); at++) {
            indexes.putIfAbsent(columns.get(at).id(), at);
        }
        return indexes;
    }

    /** Whether the column's cells have the values of an item or of an answer. */
    boolean hasValues() {
        return role == Role.ANSWER || role == Role.ITEM;
    }

    Column asHidden() {
        return new Column(role, field, heading, path, nested, true);
    }

    Column headed(String other) {
        return new Column(role, field, other, path, nested, hidden);
    }

    boolean isData() {
        return role != Role.CONFIRMATION && role != Role.KEY;
    }

    boolean isConfirmable() {
        return role == Role.ANSWER && !nested && !hidden;
    }

    /** The path of the innermost list that contains the column's values; empty if they are in no list. */
    String list() {
        return path.substring(0, (path + "/").lastIndexOf("/*/") < 0 ? 0 : (path + "/").lastIndexOf("/*/") + 2);
    }
}

package io.claudeflow.swarm.tables.book;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A column that the swarm writes. This is a part of the stored format {@link Written}.
 *
 * @param field is the same in each run
 * @param path the JSON pointer of an answer's values, with a star for each index
 * @param nested whether its cells are JSON, which confirming a row does not confirm
 * @param hidden of a column of the answers: other columns or sheets show its values, so a sheet has it only if a person types its heading
 */
public record Column(Role role, String field, String heading, String path, boolean nested, boolean hidden) {
    public enum Role {
        /** The name of the item, or a cell of the input row. These identify an item in later runs. */
        ITEM,
        /** The number of an input row, which links the sheets, and may be another in the next run. */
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

    /** A sheet has at most one column of the other roles. */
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

    /** Whether its cells have the values of an item or of an answer. */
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

    /** The path of the innermost list around its values; empty: there is none. */
    String list() {
        return path.substring(0, (path + "/").lastIndexOf("/*/") < 0 ? 0 : (path + "/").lastIndexOf("/*/") + 2);
    }
}

package io.claudeflow.swarm.documents.table;

import java.util.List;
import java.util.stream.Stream;

/**
 * A table that is to be written.
 *
 * @param fields the column names, like {@code headings}, except that none of them is empty or repeated
 * @param inputColumns how many of the first columns come from a table of the user
 * @param semicolons whether that table was a CSV file with this separator
 * @param origins one for each row
 */
public record OutputTable(List<String> headings, List<String> fields, List<List<JsonCells.Cell>> rows, int inputColumns,
        boolean semicolons, List<Origin> origins) {
    /**
     * The item from which a row comes. One item can have several rows.
     *
     * @param run the item's position among the runs of its task, from 0
     */
    public record Origin(int run, String item, Lookup lookup) {}

    /** The outcome of looking up the values of a row. */
    public enum Lookup {
        NONE(""),
        FOUND("found"),
        TO_CHECK("toCheck"),
        NOT_CHECKED("notChecked");

        private final String status;

        Lookup(String status) {
            this.status = status;
        }

        /** Reads {@code sources.status} of a run. */
        public static Lookup of(String status) {
            return Stream.of(values()).filter(lookup -> lookup.status.equals(status)).findFirst().orElse(NOT_CHECKED);
        }

        public String status() {
            return status;
        }
    }

    public Origin origin(int row) {
        return origins.get(row);
    }

    /** Counts the rows with that outcome. */
    public long count(Lookup lookup) {
        return origins.stream().filter(origin -> origin.lookup() == lookup).count();
    }
}

package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.tables.book.TableRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table that is to be written.
 *
 * @param fields the column names, like {@code headings}, except that none of them is empty or repeated
 * @param inputColumns how many of the first columns come from a table of the user
 * @param semicolons whether that table was a CSV file with this separator
 * @param origins one for each row
 * @param paths for each of the {@code fields} that comes from the answers, the JSON pointer of its values, with a star in place of each index of an array
 * @param tabs the sheets that a workbook gets; empty: it gets this table as it is
 * @param rules the rules with which the sums were checked, which a workbook keeps
 */
public record OutputTable(List<String> headings, List<String> fields, List<List<JsonCells.Cell>> rows, int inputColumns,
        boolean semicolons, List<Origin> origins, Map<String, String> paths, List<Tab> tabs, TableRules rules) {
    /** The name of a workbook's first sheet. */
    public static final String FIRST_TAB = "Answers";

    /** For a table without rules. */
    public OutputTable(List<String> headings, List<String> fields, List<List<JsonCells.Cell>> rows, int inputColumns,
            boolean semicolons, List<Origin> origins, Map<String, String> paths, List<Tab> tabs) {
        this(headings, fields, rows, inputColumns, semicolons, origins, paths, tabs, TableRules.NONE);
    }

    /** For a table without answers. */
    public OutputTable(List<String> headings, List<String> fields, List<List<JsonCells.Cell>> rows, int inputColumns,
            boolean semicolons, List<Origin> origins) {
        this(headings, fields, rows, inputColumns, semicolons, origins, Map.of(), List.of());
    }

    /**
     * A sheet of a workbook.
     *
     * @param name is the same in each run, and one that Excel accepts
     * @param hidden the fields whose columns are hidden, because other columns or sheets show their values better
     */
    public record Tab(String name, OutputTable table, Set<String> hidden) {}

    public List<Tab> sheets() {
        return tabs.isEmpty() ? List.of(new Tab(FIRST_TAB, this, Set.of())) : tabs;
    }

    /**
     * The item from which a row comes. One item can have several rows.
     *
     * @param run the item's position among the runs of its task, from 0
     * @param content the SHA-256 of the item's file, row or text; empty: it is not known
     * @param pointer the JSON pointer of the row's element in the answer; empty: the row is no element of a list
     * @param element that element as JSON, as the model gave it and without the lists in it. The elements around it come first, each on a line of its own;
     *        empty: the row is no element of a list
     * @param failed whether the item has no answer
     */
    public record Origin(int run, String item, Lookup lookup, String content, String pointer, String element,
            boolean failed) {
        /** Returns the JSON pointer of this row's value in the column with that path. Empty: the row lacks the element, because its list is empty. */
        public Optional<String> pointerOf(String path) {
            var steps = path.split("/", -1);
            var own = pointer.split("/", -1);
            for (int at = 0; at < steps.length; at++) {
                if (steps[at].equals("*")) {
                    if (at >= own.length) {
                        return Optional.empty();
                    }
                    steps[at] = own[at];
                }
            }
            return Optional.of(String.join("/", steps));
        }

        /** Returns the lines of {@code element} to which this row's value in the column with that path belongs. */
        public String elementOf(String path) {
            long lists = Stream.of(path.split("/", -1)).filter("*"::equals).count();
            return element.lines().limit(lists).collect(Collectors.joining("\n"));
        }
    }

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

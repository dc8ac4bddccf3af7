package io.claudeflow.swarm.jobs.table.results;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.CheckCount;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.documents.source.CheckWarning;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The last lines of a command whose table has sources. */
public final class RowsToCheck {
    private static final int NAMED_ITEMS = 5;

    private RowsToCheck() {}

    /** Notes for the lists of jobs how many rows of this whole table are to check. Blocks. */
    public static void note(KubeApi api, NamedTask task, OutputTable table) {
        new CheckCount(table.count(Lookup.TO_CHECK), items(table, Lookup.TO_CHECK).size()).note(api, task);
    }

    /**
     * Says how many rows are to check, and how to redo one. It says nothing about a table without sources.
     *
     * @param file the file that has the table, if any
     */
    public static List<String> summary(OutputTable table, String task, @Nullable TableFile file) {
        return summary(table, task, file, false);
    }

    /** @param moreInTheFile as {@link TableFile#write} returns it */
    public static List<String> summary(OutputTable table, String task, @Nullable TableFile file,
            boolean moreInTheFile) {
        var lines = new ArrayList<String>();
        if (table.count(Lookup.NOT_CHECKED) > 0) {
            lines.add(counted(table, Lookup.NOT_CHECKED, "not checked"));
        }
        if (table.count(Lookup.TO_CHECK) > 0) {
            lines.add(counted(table, Lookup.TO_CHECK, "to check"));
            itemToRedo(table).ifPresent(item -> lines.add("To redo one: swarm task retry " + task + " --item "
                    + Phrases.quoted(item)
                    + (file == null ? "" : " --output " + Phrases.quoted(file.path().toString()))));
        } else if (table.count(Lookup.FOUND) > 0 && !moreInTheFile) {
            lines.add((lines.isEmpty() ? "No row" : "No other row")
                    + " is to check. A value that was found can still be the wrong one.");
        }
        return lines.stream().map(line -> line.replaceAll("[\\p{Cc}\\p{Cf}]", "?")).toList();
    }

    /**
     * Returns the task's warnings whose counts of the items to check, or of the unchecked items, differ from the table's counts. The hive-mind knows
     * neither corrections nor derived columns.
     */
    public static List<String> outdated(List<String> warnings, List<JsonNode> runs) {
        return warnings.stream()
                .filter(warning -> isOutdated(warning, CheckWarning.HEADING, runs)
                        || isOutdated(warning, "not checked: ", runs))
                .toList();
    }

    /** The task's warning has the number of items, and ends with the reason of one of them. */
    private static boolean isOutdated(String warning, String heading, List<JsonNode> runs) {
        // The step that combines the answers may have a doubt of its own, which is no count.
        if (!warning.matches("(?s)" + heading + "\\d+ of .*")) {
            return false;
        }
        var reasons = runs.stream()
                .flatMap(run -> run.path("warnings")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(own -> own.startsWith(heading))
                        .limit(1))
                .map(own -> own.substring(heading.length()))
                .toList();
        return !(warning.startsWith(heading + reasons.size() + " of ")
                && reasons.stream().anyMatch(reason -> warning.endsWith(": " + reason)));
    }

    /** Returns the task that has the first row to check, which in a table of several tasks need not be the given one. */
    public static String taskToRetry(OutputTable table, List<JsonNode> runs, String task) {
        return table.origins()
                .stream()
                .filter(origin -> origin.lookup() == Lookup.TO_CHECK)
                .findFirst()
                .map(origin -> runs.get(origin.run()).path(TableParts.TASK).asText(task))
                .orElse(task);
    }

    /** Returns the first item to check, but skips the duplicate of a document without marks, because a new answer would not help that duplicate. */
    private static Optional<String> itemToRedo(OutputTable table) {
        var toCheck = new HashSet<>(items(table, Lookup.TO_CHECK));
        var clean = table.origins()
                .stream()
                .filter(origin -> !origin.content().isEmpty() && !toCheck.contains(origin.item()))
                .map(OutputTable.Origin::content)
                .collect(Collectors.toSet());
        return table.origins()
                .stream()
                .filter(origin -> origin.lookup() == Lookup.TO_CHECK && !clean.contains(origin.content()))
                .map(OutputTable.Origin::item)
                .findFirst();
    }

    private static String counted(OutputTable table, Lookup lookup, String state) {
        long rows = table.count(lookup);
        var items = items(table, lookup);
        return rows + " of " + Phrases.counted(table.rows().size(), "row") + (rows == 1 ? " is " : " are ") + state
                + ": "
                + items.stream()
                        .limit(NAMED_ITEMS)
                        .map(item -> item.matches("[0-9]+") ? "item " + item : item)
                        .collect(Collectors.joining(", "))
                + (items.size() > NAMED_ITEMS ? " and " + (items.size() - NAMED_ITEMS) + " more" : "");
    }

    private static List<String> items(OutputTable table, Lookup lookup) {
        return table.origins()
                .stream()
                .filter(origin -> origin.lookup() == lookup)
                .map(OutputTable.Origin::item)
                .distinct()
                .toList();
    }
}

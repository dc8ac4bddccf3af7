package io.claudeflow.swarm.jobs.table.layout;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import java.util.ArrayList;
import java.util.List;

/**
 * A value or a whole item that a person has to check.
 *
 * @param position the item's position among the runs
 * @param pointer the JSON pointer of the value; empty: the mark is about the whole item
 */
public record ReviewMark(int position, String item, String pointer) {
    /** Returns the marks in the order of the table. That of a whole item comes after those of its values, because its confirmation covers them. */
    public static List<ReviewMark> all(ItemResults results, OutputTable table) {
        return table.origins()
                .stream()
                .filter(origin -> origin.lookup() == Lookup.TO_CHECK && !origin.failed())
                .map(OutputTable.Origin::run)
                .distinct()
                .flatMap(position -> of(position, results.runs().get(position)).stream())
                .toList();
    }

    private static List<ReviewMark> of(int position, JsonNode run) {
        var item = run.path("item").asText();
        var marks = new ArrayList<ReviewMark>();
        run.at("/sources/values").forEachEntry((pointer, facts) -> {
            if (!facts.path("found").asBoolean() && !pointer.isEmpty()) {
                marks.add(new ReviewMark(position, item, pointer));
            }
        });
        if (marks.isEmpty() || !run.at("/sources/doubts").isEmpty()) {
            marks.add(new ReviewMark(position, item, ""));
        }
        return marks;
    }
}

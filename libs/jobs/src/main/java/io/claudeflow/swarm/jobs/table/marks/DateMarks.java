package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.source.DateOrder;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Removes the mark of a date such as 06/10/2026 if the model has read it in the order of the table's other dates, or of the document's country. */
public final class DateMarks {
    /** An order is clear if it is more than this many times as frequent as the other one, so that one foreign receipt does not unsettle a large table. */
    private static final int CLEAR_RATIO = 20;

    private DateMarks() {}

    /** Call it after the corrections, because a date that a person has confirmed or corrected shows the order too. */
    public static void settle(List<JsonNode> runs) {
        var open = IntStream.range(0, runs.size())
                .filter(at -> runs.get(at).at("/sources/values").valueStream().anyMatch(DateMarks::isOpen))
                .toArray();
        if (open.length == 0) {
            return;
        }
        var shown = new HashMap<DateOrder, Integer>();
        runs.forEach(run -> forEachDate(run, (facts, order) -> {
            if (facts.path("found").asBoolean()) {
                shown.merge(order, 1, Integer::sum);
            }
        }));
        for (int at : open) {
            var run = runs.get(at);
            RunMarks.change(run, _ -> forEachDate(run, (facts, order) -> settle(facts, order, shown)));
            StoredRuns.changed(runs, at, run);
        }
    }

    static boolean isOpen(JsonNode facts) {
        return DateOrder.isOpen(facts.path("doubt").asText());
    }

    private static void settle(ObjectNode facts, DateOrder order, Map<DateOrder, Integer> shown) {
        int same = shown.getOrDefault(order, 0);
        int opposite = shown.getOrDefault(order.opposite(), 0);
        if (!isOpen(facts)) {
            return;
        }
        var doubt = facts.path("doubt").asText();
        // The country counts like one date, so that a few invoices from the United States do not confirm a misread British date.
        int against = opposite + (doubt.equals(DateOrder.UNUSUAL) ? 1 : 0);
        // A sender may not follow its country, so a clear order of the table prevails.
        if (opposite > CLEAR_RATIO * same) {
            facts.put("doubt",
                    "the other dates of the table have the " + (order.dayFirst() ? "month" : "day") + " first");
        } else if (same > CLEAR_RATIO * against || doubt.equals(DateOrder.USUAL)) {
            facts.put("found", true).remove("doubt");
        }
    }

    private static void forEachDate(JsonNode run, BiConsumer<ObjectNode, DateOrder> action) {
        var answer = Answers.read(run.path("result").asText());
        run.at("/sources/values")
                .forEachEntry((pointer, facts) -> DateOrder.of(facts.path("match").asText(), answer.at(pointer))
                        .ifPresent(order -> action.accept((ObjectNode) facts, order)));
    }
}

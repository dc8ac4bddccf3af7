package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.source.DateOrder;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Removes the mark of a date such as 06/10/2026 if the table's other dates all have the order in which the model has read it. */
public final class DateMarks {
    private DateMarks() {}

    /** Call it after the corrections, because a date that a person has confirmed or corrected shows the order too. */
    public static void settle(List<JsonNode> runs) {
        var open = IntStream.range(0, runs.size())
                .filter(at -> runs.get(at).at("/sources/values").valueStream().anyMatch(DateMarks::isOpen))
                .toArray();
        if (open.length == 0) {
            return;
        }
        var shown = new HashSet<DateOrder>();
        runs.forEach(run -> forEachDate(run, (facts, order) -> {
            if (facts.path("found").asBoolean()) {
                shown.add(order);
            }
        }));
        for (int at : open) {
            var run = runs.get(at);
            RunMarks.change(run, _ -> forEachDate(run, (facts, order) -> settle(facts, order, shown)));
            StoredRuns.changed(runs, at, run);
        }
    }

    static boolean isOpen(JsonNode facts) {
        return facts.path("doubt").asText().equals(DateOrder.OPEN);
    }

    private static void settle(ObjectNode facts, DateOrder order, Set<DateOrder> shown) {
        if (!isOpen(facts) || shown.contains(order) == shown.contains(order.opposite())) {
            return;
        }
        if (shown.contains(order)) {
            facts.put("found", true).remove("doubt");
        } else {
            facts.put("doubt",
                    "the other dates of the table have the " + (order.dayFirst() ? "month" : "day") + " first");
        }
    }

    private static void forEachDate(JsonNode run, BiConsumer<ObjectNode, DateOrder> action) {
        var answer = Answers.read(run.path("result").asText());
        run.at("/sources/values")
                .forEachEntry((pointer, facts) -> DateOrder.of(facts.path("match").asText(), answer.at(pointer))
                        .ifPresent(order -> action.accept((ObjectNode) facts, order)));
    }
}

package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import io.claudeflow.swarm.documents.page.Box;
import io.claudeflow.swarm.documents.page.Page;
import io.claudeflow.swarm.documents.source.Place;
import io.claudeflow.swarm.jobs.corrections.Answers;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the values of a run on the pages of one file, by the places that the run has stored. Pure.
 *
 * @param attachment the name of that file; empty: the item's own file
 */
record ValueBoxes(JsonNode run, String attachment) {
    /** By the JSON pointers of the values. A value that was not found gets the box of what its doubt quotes, of its proposal, or of what a rule gives. */
    Map<String, Box> on(Page page) {
        var answer = Answers.read(run.path("result").asText());
        var boxes = new LinkedHashMap<String, Box>();
        run.at("/sources/values").forEachEntry((pointer, facts) -> {
            var box = facts.hasNonNull("match")
                    ? place(facts, page).flatMap(place -> page.boxOf(place, answer.at(pointer).asText()))
                    : page.boxOfDoubt(facts.path("doubt").asText())
                            .or(() -> Optional.ofNullable(facts.get("proposal")).flatMap(page::boxOfValue))
                            .or(() -> Optional.ofNullable(facts.path("computed").textValue())
                                    .flatMap(amount -> page.boxOfValue(DecimalNode.valueOf(new BigDecimal(amount)))));
            box.ifPresent(found -> boxes.put(pointer, found));
        });
        return boxes;
    }

    /** Whether a value was found on this page, but not among the words that the page has so far. */
    boolean lacksBoxOn(Page page) {
        return run.at("/sources/values")
                .valueStream()
                .flatMap(facts -> place(facts, page).stream())
                .anyMatch(place -> page.boxOf(place, place.match()).isEmpty());
    }

    /** Empty: the value was not found on this page. */
    private Optional<Place> place(JsonNode facts, Page page) {
        var place = new Place(facts.path("file").asText(""), facts.path("page").asInt(), facts.path("line").asInt(), "",
                facts.path("before").asText(""), facts.path("match").asText(""), facts.path("after").asText(""));
        return Optional.of(place)
                .filter(_ -> !place.match().isEmpty() && place.file().equals(attachment)
                        && Math.max(1, place.page()) == page.number());
    }
}

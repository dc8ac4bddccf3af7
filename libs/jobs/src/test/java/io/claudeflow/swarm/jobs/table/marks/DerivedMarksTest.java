package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.documents.source.Lookup;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.kit.bus.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DerivedMarksTest {
    private static final String TEXT = "Acme  17  2030-01-31  Bolt  Q1 2030\n"
            + IntStream.range(0, 50).boxed().toList();

    private final List<String> warnings = new ArrayList<>();

    private static JsonNode run(int item, String answer) {
        var result = answer.replace('\'', '"');
        var run = JsonNodeFactory.instance.objectNode().put("item", item + ".pdf").put("result", result);
        run.putObject("sources").put("status", "found");
        var lookup = Lookup.inDocument(Json.read(result, JsonNode.class), run.path("none"),
                List.of(new Passage("", 0, TEXT, false)));
        RunMarks.change(run, sources -> {
            var values = sources.withObjectProperty("values");
            lookup.found().keySet().forEach(pointer -> values.putObject(pointer).put("found", true).put("line", 1));
            lookup.missing().forEach(pointer -> values.putObject(pointer).put("found", false));
        });
        return run;
    }

    private static List<JsonNode> runs(int count, IntFunction<String> answer) {
        return IntStream.range(0, count).mapToObj(at -> run(at, answer.apply(at))).toList();
    }

    private List<String> toCheck(List<JsonNode> runs) {
        DerivedMarks.remove(runs, warnings::add);
        return runs.stream()
                .filter(run -> run.at("/sources/status").asText().equals("toCheck"))
                .map(run -> run.path("item").asText() + " " + run.at("/warnings/0").asText())
                .toList();
    }

    @Test
    void aDerivedColumnGetsOneWarningButADoubtAndAWrongItemKeepTheirMarks() {
        var runs = runs(20, at -> "{'payer': '%s', 'mood': '%s'}".formatted(at == 3 ? "Nobody" : "Acme",
                at < 9 ? "glad" : "angry"));
        RunMarks.change(runs.get(5),
                sources -> ((ObjectNode) sources.at("/values/~1mood")).put("doubt", "it is too long"));

        assertEquals(
                List.of("3.pdf to check: payer, mood were not found in the document",
                        "5.pdf to check: mood: it is too long"),
                toCheck(runs));
        assertLinesMatch(List.of("19 of the 20 values of mood were not found, .*"), warnings);
        var count = "to check: 20 of 20 files, such as file 0.pdf: mood was not found in the document";
        assertEquals(List.of(count), RowsToCheck.outdated(
                List.of(count, "to check: 2 of 20 files, such as file 5.pdf: mood: it is too long",
                        "to check: the model got 40 % of its prompt"),
                runs));
    }

    @Test
    void aLabelInEveryElementOfOneItemIsDerivedButItsWrongAmountsAreNot() {
        IntFunction<String> list = item -> IntStream.range(0, item == 0 ? 50 : 1)
                .mapToObj(at -> "{'part': 'Bolt', 'period': '%s', 'no': %d}".formatted(item == 0 ? "FY30" : "Q1 2030",
                        at))
                .toList()
                .toString();

        assertEquals(List.of(), toCheck(runs(12, list)));
        assertLinesMatch(List.of("50 of the 50 values of period in 0.pdf were not found, .*"), warnings);
        assertEquals(1, toCheck(runs(12, item -> "{'payer': 'Acme', 'sums': %s}"
                .formatted(item == 0 ? IntStream.range(100, 400).boxed().toList() : "[17]"))).size());
    }

    @Test
    void numbersDatesTextsThatDifferAndMostlyWrongAnswersKeepTheirMarks() {
        assertEquals(12, toCheck(runs(12, at -> "{'payer': 'Acme', 'cents': " + (1000 + at) + "}")).size());
        assertEquals(12, toCheck(runs(12, _ -> "{'payer': 'Acme', 'cents': '1700'}")).size());
        assertEquals(12, toCheck(runs(12, at -> "{'payer': 'Acme', 'number': 'INV-" + at + "'}")).size());
        assertEquals(20, toCheck(runs(20, at -> "{'payer': 'Acme', 'due': '2512-12-" + (10 + at) + "'}")).size());
        assertEquals(20,
                toCheck(runs(20, _ -> "{'payer': 'Acme', 'mood': 'glad', 'kind': 'offer'}")).size());
        assertEquals(List.of(), warnings);
    }
}

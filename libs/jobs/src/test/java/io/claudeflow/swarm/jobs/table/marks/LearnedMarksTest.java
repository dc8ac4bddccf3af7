package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.learn.Lesson;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Teacher;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LearnedMarksTest {
    private static final String FORM = "Acme Tools, Harbour Street, Port Town\nNet %s\nTotal %s\nThank you for your order";
    private static final Map<String, String> TEXTS = Map.of("a", FORM.formatted("10.00", "11.90"), "b",
            FORM.formatted("20.00", "23.80"));

    private final List<String> warnings = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private final StoredTexts texts = new StoredTexts(contents -> {
        asked.addAll(contents);
        return contents.stream().filter(TEXTS::containsKey).collect(Collectors.toMap(one -> one, TEXTS::get));
    });

    private record StoredLesson(String fingerprint, String item, Map<String, String> places,
            Map<String, JsonNode> values)
            implements
                Lesson {}

    private static JsonNode json(String text) {
        return Answers.read(text.replace('\'', '"'));
    }

    private static JsonNode run(String content, String result, String marks) {
        return ((ObjectNode) json(
                "{'item':'x.pdf','sources':{'status':'found','content':'%s','values':%s}}".formatted(content, marks)))
                .put("result", result.replace('\'', '"'));
    }

    private Map<String, Teacher.Lesson> teach(String content, JsonNode run) throws InterruptedException {
        return new PlaceTeacher(texts, warnings::add)
                .teach(List.of(new Teacher.Document(run, content, Map.of("/total", json("11.9")))));
    }

    private void mark(JsonNode... runs) throws InterruptedException {
        var lesson = Objects.requireNonNull(teach("a", MissingNode.getInstance()).get("a"));
        asked.clear();
        LearnedMarks.add(List.of(runs),
                List.of(new StoredLesson(lesson.fingerprint(), "march.pdf", lesson.places(),
                        Map.of("/total", json("11.9")))),
                texts,
                warnings::add);
    }

    @Test
    void anotherValueIsProposedAndTheCellStays() throws InterruptedException {
        var wrong = run("b", "{'total':20}", "{'/total':{'found':true}}");
        var omitted = run("b", "{}", "{}");
        var confirmed = run("b", "{'total':20}", "{'/total':{'found':true,'confirmed':true}}");

        mark(wrong, omitted, confirmed);

        assertEquals("{\"total\":20}", wrong.path("result").asText());
        assertEquals(
                "to check: total: it may be 23.8, which stands after \"Total\" like the value that you have confirmed in march.pdf",
                wrong.at("/warnings/0").asText());
        assertEquals(List.of("23.8", "23.8", ""),
                List.of(wrong, omitted, confirmed)
                        .stream()
                        .map(run -> run.at("/sources/values/~1total/proposal").asText())
                        .toList());
        assertEquals(List.of("b"), asked);
        assertEquals(List.of(), warnings);
    }

    @Test
    void noTextIsReadForOtherFieldsForDerivedFieldsOrForRows() throws InterruptedException {
        mark(run("b", "{'net':20}", "{'/net':{'found':true}}"));
        assertEquals(List.of(), asked);
        mark(run("b", "{'total':20,'net':20}", "{'/net':{'found':true}}"));
        assertEquals(List.of(), asked);
        var row = ((ObjectNode) run("b", "{'total':20}", "{'/total':{'found':true}}")).put("data", "{}");
        mark(row);
        assertEquals(Map.of(), teach("row", row));
        assertEquals(List.of(), asked);
    }

    @Test
    void runsOfAnEarlierReleaseAreCheckedOrReported() throws InterruptedException {
        var runs = new ArrayList<JsonNode>();
        for (var content : List.of("b", "gone")) {
            var run = (ObjectNode) run(content, "{'total':20}", "{'/total':{'found':true}}");
            runs.add(run.set("content", run.withObjectProperty("sources").remove("content")));
        }

        mark(runs.toArray(JsonNode[]::new));

        assertEquals("23.8", runs.getFirst().at("/sources/values/~1total/proposal").asText());
        assertTrue(warnings.getFirst().startsWith("your corrections have not checked 1 document,"), warnings::toString);
    }

    @Test
    void missingTextsAreReportedOnce() throws InterruptedException {
        mark(run("gone", "{'total':null}", "{}"), run("lost", "{'total':null}", "{}"));
        assertEquals(Map.of(), teach("gone", MissingNode.getInstance()));

        assertEquals(2, warnings.size());
        assertTrue(warnings.getFirst().startsWith("your corrections have not checked 2 documents"), warnings::toString);
        assertTrue(warnings.getLast().startsWith("the corrections of 1 document apply, but teach nothing"),
                warnings::toString);
    }
}

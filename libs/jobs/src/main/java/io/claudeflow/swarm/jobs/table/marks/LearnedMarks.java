package io.claudeflow.swarm.jobs.table.marks;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.documents.learn.Lesson;
import io.claudeflow.swarm.documents.learn.Lessons;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import io.claudeflow.swarm.mesh.hivemind.ItemSources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Marks a value if it differs from the text at the place where similar documents have their confirmed value. It changes no value. */
public final class LearnedMarks {
    private LearnedMarks() {}

    /** The fields outside lists that the answers of one subtask have. An answer may omit one of them. */
    private static final class Columns {
        private final Set<String> all = new LinkedHashSet<>();
        private final Set<String> filled = new HashSet<>();
        private final Set<String> lookedUp = new HashSet<>();

        public void add(JsonNode value, String pointer, JsonNode marks) {
            if (value.isObject()) {
                value.forEachEntry((field, inner) -> add(inner, pointer + AnswerPart.step(field), marks));
            } else if (value.isValueNode()) {
                all.add(pointer);
                if (marks.has(pointer)) {
                    lookedUp.add(pointer);
                } else if (!value.asText("").isBlank()) {
                    filled.add(pointer);
                }
            }
        }

        /** The values that nobody has confirmed. A field that the lookup leaves out, such as an enum, is left out here too. */
        Map<String, JsonNode> open(JsonNode answer, JsonNode marks) {
            var open = new LinkedHashMap<String, JsonNode>();
            for (var pointer : all) {
                var value = answer.at(pointer);
                if ((lookedUp.contains(pointer) || !filled.contains(pointer)) && !value.isContainerNode()
                        && !marks.path(pointer).path("confirmed").asBoolean()) {
                    open.put(pointer, value.asText("").isBlank() ? NullNode.getInstance() : value);
                }
            }
            return open;
        }
    }

    private record Row(JsonNode run, JsonNode answer, Columns columns) {
        Map<String, JsonNode> open() {
            return columns.open(answer, run.path("sources").path("values"));
        }
    }

    /** Call it after the corrections have been applied. It reads texts only if a lesson is about a field of these runs. */
    public static void add(List<JsonNode> runs, List<? extends Lesson> taught, StoredTexts texts,
            Consumer<String> warnings)
            throws InterruptedException {
        if (taught.isEmpty()) {
            return;
        }
        var byContent = new LinkedHashMap<String, List<Row>>();
        var fields = new HashSet<String>();
        for (var row : rows(runs)) {
            var open = row.open().keySet();
            if (!open.isEmpty()) {
                fields.addAll(open);
                byContent.computeIfAbsent(RunContents.of(row.run()), _ -> new ArrayList<>()).add(row);
            }
        }
        if (fields.isEmpty() || taught.stream().noneMatch(lesson -> fields.stream().anyMatch(lesson::teaches))) {
            return;
        }
        var lessons = new Lessons(taught);
        texts.read(byContent.keySet(), (content, text) -> byContent.getOrDefault(content, List.of())
                .forEach(row -> mark(row.run(), lessons.check(text, row.open()))))
                .ifPresent(loss -> warnings.accept("your corrections have not checked "
                        + Phrases.counted(loss.count(), "document") + ", because " + loss.reason()
                        + ". Run the job again to have them checked; kept answers cost nothing"));
    }

    /** Returns the runs whose values were looked up in a text. Stored runs of release 0.5.0 count too, so that the lack of their texts is reported. */
    private static List<Row> rows(List<JsonNode> runs) {
        var rows = new ArrayList<Row>();
        var bySubtask = new HashMap<String, Columns>();
        for (var run : runs) {
            var sources = run.path("sources");
            boolean lookedUp = !sources.path("status").asText(ItemSources.NOT_CHECKED).equals(ItemSources.NOT_CHECKED)
                    || sources.has("content") && !sources.path("values").isEmpty();
            if (lookedUp && !RunContents.of(run).isEmpty() && !PlaceTeacher.isRow(run)) {
                var answer = Answers.read(run.path("result").asText());
                if (answer.isObject()) {
                    var columns = bySubtask.computeIfAbsent(run.path("subtask").asText(), _ -> new Columns());
                    columns.add(answer, "", sources.path("values"));
                    rows.add(new Row(run, answer, columns));
                }
            }
        }
        return rows;
    }

    private static void mark(JsonNode run, Map<String, Lessons.Proposal> proposals) {
        if (!proposals.isEmpty()) {
            RunMarks.change(run, sources -> proposals
                    .forEach((pointer, one) -> mark(sources.withObjectProperty("values").withObjectProperty(pointer),
                            one)));
        }
    }

    private static void mark(ObjectNode facts, Lessons.Proposal proposal) {
        var value = proposal.value();
        RunMarks.addDoubt(facts, "it may be " + written(value)
                + (proposal.where().isEmpty()
                        ? ", which corresponds to what you have confirmed in "
                        : ", which stands " + proposal.where() + " like the value that you have confirmed in ")
                + proposal.item());
        facts.set("proposal", value);
    }

    /** The node's own toString would start a JSON mapper, which is slow. */
    private static String written(JsonNode value) {
        return value.isNumber()
                ? value.decimalValue().toPlainString()
                : '"' + new String(JsonStringEncoder.getInstance().quoteAsString(value.asText())) + '"';
    }
}

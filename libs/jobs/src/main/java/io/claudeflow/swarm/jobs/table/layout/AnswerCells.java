package io.claudeflow.swarm.jobs.table.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart;
import io.claudeflow.swarm.jobs.table.answers.AnswerPart.Key;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.answers.ModelElements;
import io.claudeflow.swarm.jobs.table.marks.DuplicateMarks;
import io.claudeflow.swarm.tables.table.JsonCells;
import io.claudeflow.swarm.tables.table.JsonCells.Cell;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import io.claudeflow.swarm.tables.table.OutputTable.Origin;
import io.claudeflow.swarm.tables.table.ValueSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Splits the answer of one run into the cells of its rows, each with its type and its sources. */
final class AnswerCells {
    private final int position;
    private final JsonNode run;
    private final NavigableMap<String, ValueSource> sources = new TreeMap<>();
    private final ModelElements elements;
    private final Lookup lookup;
    private final boolean checkedByRow;
    private final boolean hasAllMarks;
    private final Explode explode;
    private final AnswerPart answer;

    /**
     * @param parts one part for each cell. The rows of an item share the parts that they repeat
     * @param pointer the JSON pointer of the row's element; empty if the row is no element of a list
     */
    record Row(List<AnswerPart> parts, String pointer) {}

    /** @param position the index of the run among the results */
    AnswerCells(ItemResults results, int position) {
        this.position = position;
        run = results.runs().get(position);
        run.at("/sources/values")
                .forEachEntry((pointer, facts) -> sources.put(pointer, new ValueSource(pointer, facts)));
        elements = new ModelElements(run);
        lookup = Lookup.of(run.at("/sources/status").asText());
        // If only some line items of a document were not found, its other rows are not to check.
        // A shortened list of sources begins with the values that were not found. If it also has a value that was found, it therefore lacks no mark.
        hasAllMarks = lookup == Lookup.TO_CHECK && sources.values().stream().anyMatch(ValueSource::found);
        checkedByRow = hasAllMarks && run.at("/sources/doubts").isEmpty()
                && !sources.values().stream().allMatch(ValueSource::found);
        explode = results.explode();
        var text = run.path("result").asText("").stripTrailing();
        var cell = JsonCells.value(text)
                .filter(value -> results.jsonAnswers()
                        || explode.isWholeAnswer() && text.stripLeading().startsWith("["))
                .orElseGet(() -> Cell.of(text));
        var schema = results.schemas().getOrDefault(run.path("subtask").asText(), MissingNode.getInstance());
        answer = new AnswerPart(Key.PLAIN, "", AnswerSchema.of(schema), cell);
    }

    /** Returns at least one row. */
    List<Row> rows() {
        var text = run.path("result").asText("").strip();
        var fields = text.startsWith("{") ? answer.fields() : List.<AnswerPart>of();
        boolean deep = explode.isPathIn(answer);
        if (answer.schema().hasRecords() && fields.size() == 1
                && fields.getFirst().key().path().equals(Key.RECORDS.path())) {
            var records = fields.getFirst();
            return expanded(new AnswerPart(Key.RECORDS, records.pointer(), records.schema(), records.cell()), "", deep);
        } else if (explode.isWholeAnswer() && answer.isNull()
                || answer.isArray() && (deep || explode.isWholeAnswer())) {
            return expanded(answer, "", deep);
        }
        return rows(fields.isEmpty() && !text.isEmpty() ? List.of(answer) : fields, "", deep);
    }

    /** @param deep whether the exploded list may be inside one of the parts */
    private List<Row> rows(List<AnswerPart> parts, String pointer, boolean deep) {
        var next = explode.next(parts, AnswerPart::key)
                .filter(part -> explode.names(part.key())
                        ? part.isArray() || part.isNull()
                        : deep && (part.isArray() || part.isObject() || part.isNull()));
        if (next.isEmpty()) {
            return List.of(new Row(marked(parts), pointer));
        }
        int at = parts.indexOf(next.get());
        var before = marked(parts.subList(0, at));
        var after = marked(parts.subList(at + 1, parts.size()));
        return expanded(next.get(), pointer, deep).stream()
                .map(row -> new Row(Stream.of(before, row.parts(), after).flatMap(List::stream).toList(),
                        row.pointer()))
                .toList();
    }

    private List<Row> expanded(AnswerPart part, String pointer, boolean deep) {
        if (part.isObject()) {
            return rows(part.fields(), pointer, deep);
        }
        var rows = new ArrayList<Row>();
        for (var element : part.elements()) {
            rows.addAll(element.isObject()
                    ? rows(element.fields(), element.pointer(), deep)
                    : List.of(new Row(element.isNull() ? List.of() : List.of(marked(element)), element.pointer())));
        }
        return rows.isEmpty() ? List.of(new Row(List.of(), pointer)) : rows;
    }

    private List<AnswerPart> marked(List<AnswerPart> parts) {
        return parts.stream().map(this::marked).toList();
    }

    /** Gives the cell of a part its type and its sources. */
    AnswerPart marked(AnswerPart part) {
        var cell = part.schema().isDate() ? part.cell().asDate() : part.cell();
        return new AnswerPart(part.key(), part.pointer(), part.schema(),
                cell.withSources(sources.isEmpty() ? List.of() : sourcesAt(part.pointer())));
    }

    /** Returns the sources of a value and of all values inside it. Those that were not found come first. */
    private List<ValueSource> sourcesAt(String pointer) {
        // The digit 0 follows the slash in Unicode, so this range has all pointers that begin with the pointer and a slash.
        return Stream
                .concat(Stream.ofNullable(sources.get(pointer)),
                        sources.subMap(pointer + "/", pointer + "0").values().stream())
                .sorted(Comparator.comparing(ValueSource::found)
                        .thenComparingInt(source -> source.facts().path("page").asInt())
                        .thenComparingInt(source -> source.facts().path("line").asInt()))
                .toList();
    }

    static boolean hasMark(Collection<AnswerPart> parts) {
        return parts.stream().anyMatch(part -> part.cell().isToCheck());
    }

    /** @param clean whether the row has no mark, and the item's marks are shown in other rows */
    Origin origin(String pointer, boolean clean) {
        return origin(pointer, checkedByRow && clean ? withoutMarks() : lookup);
    }

    /**
     * The sheet of a list has no column for warnings, so only the first sheet shows a doubt about the whole item. A duplicate is marked on every sheet,
     * because it makes the sums of every sheet wrong.
     */
    Origin originInList(String pointer, boolean clean) {
        return origin(pointer, hasAllMarks && clean && !DuplicateMarks.isMarked(run) ? withoutMarks() : lookup);
    }

    /** A broken rule can mark one row of an item whose values could not all be looked up. Its other rows then stay not checked. */
    private Lookup withoutMarks() {
        return run.path("warnings").valueStream().anyMatch(warning -> warning.asText().startsWith("not checked: "))
                ? Lookup.NOT_CHECKED
                : Lookup.FOUND;
    }

    private Origin origin(String pointer, Lookup outcome) {
        return new Origin(position, run.path("item").asText(), outcome,
                run.at("/sources/content").asText(run.path("content").asText("")), pointer, elements.at(pointer),
                !run.path("phase").asText().equals("Completed") || run.path("resultTruncated").asBoolean());
    }
}

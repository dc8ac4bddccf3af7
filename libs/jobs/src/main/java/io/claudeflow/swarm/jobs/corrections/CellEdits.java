package io.claudeflow.swarm.jobs.corrections;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.tables.table.CellEdit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The edits that a workbook has for one content. The workbook may be older than the answer, and may have rows of items that the task lacks. Therefore
 * the elements of the edits are searched in the same way as the elements of stored corrections, and an edit whose element is not found is stored
 * unchanged.
 */
public final class CellEdits {
    private final Instant now;
    private final Tally tally;
    private List<Correction> open;
    private List<Correction> withdrawn;

    /** @param edits the edits, which all have the same content */
    public CellEdits(List<CellEdit> edits, Instant now, Tally tally) {
        this.now = now;
        this.tally = tally;
        open = rows(edits.stream().filter(edit -> !edit.withdrawn()));
        withdrawn = rows(edits.stream().filter(CellEdit::withdrawn));
    }

    private List<Correction> rows(Stream<CellEdit> edits) {
        var rows = new LinkedHashMap<String, Correction>();
        edits.map(this::of).forEachOrdered(row -> rows.merge(row.element().key(), row, Correction::merge));
        return List.copyOf(rows.values());
    }

    private Correction of(CellEdit edit) {
        int end = (edit.path() + "/").lastIndexOf("/*/");
        var list = end < 0 ? "" : edit.path().substring(0, end + 2);
        var relative = edit.path().substring(list.length());
        var lines = edit.element()
                .lines()
                .limit(Stream.of(list.split("/", -1)).filter("*"::equals).count())
                .map(line -> Answers.withoutLists(Answers.read(line)))
                .toList();
        var values = new TreeMap<String, Correction.Value>();
        var element = lines.isEmpty()
                ? Correction.Element.NONE
                : new Correction.Element(list, lines.subList(0, lines.size() - 1), lines.getLast(), edit.occurrence(),
                        0, List.of(), false);
        // The row of an empty list has no element.
        if (list.isEmpty() == lines.isEmpty()) {
            values.put(relative, new Correction.Value(Answers.of(edit.value()),
                    list.isEmpty() ? MissingNode.getInstance() : element.json().at(relative), edit.changed(), now, ""));
        }
        return new Correction(edit.content(), edit.item(), element, values, !edit.changed(), Set.of(edit.item()), "");
    }

    /** Applies the edits whose values this answer has. */
    public void addTo(Revision revision) {
        withdrawn = place(withdrawn, revision, (element, row) -> {
            row.values().keySet().forEach(relative -> revision.withdraw(element + relative));
            return row.with(new TreeMap<>(), false);
        });
        open = place(open, revision, (element, row) -> addTo(revision, element, row));
    }

    /**
     * Calls the action for each row whose element is found, with the pointer of that element. Returns the rows whose elements are not found, and the
     * values that the action could not apply.
     */
    private static List<Correction> place(List<Correction> edits, Revision revision,
            BiFunction<String, Correction, Correction> action) {
        var byList = new TreeMap<String, List<Correction>>();
        edits.forEach(row -> byList.computeIfAbsent(row.element().list(), _ -> new ArrayList<>()).add(row));
        var left = new ArrayList<Correction>();
        byList.forEach((list, rows) -> {
            var matched = list.isEmpty() ? Map.of("", rows.getFirst()) : revision.answer().elements(list).match(rows);
            var found = Collections.newSetFromMap(new IdentityHashMap<Correction, Boolean>());
            found.addAll(matched.values());
            rows.stream().filter(row -> !found.contains(row)).forEach(left::add);
            matched.forEach((pointer, row) -> left.add(action.apply(pointer, row)));
        });
        left.removeIf(row -> row.values().isEmpty());
        return left;
    }

    /** Returns the row with the values that the answer has no field for. */
    private static Correction addTo(Revision revision, String element, Correction row) {
        var left = new TreeMap<>(row.values());
        left.keySet().removeIf(relative -> revision.has(element + relative));
        row.values().forEach((relative, value) -> {
            var pointer = element + relative;
            if (!left.containsKey(relative) && value.changed()) {
                revision.retype(pointer, value.value());
            } else if (!left.containsKey(relative) && isOutdated(revision, pointer, value.value())) {
                revision.add(new Edit.Correct(0, pointer, value.value()));
            }
        });
        row.values()
                .keySet()
                .stream()
                .filter(relative -> row.confirmed() && !left.containsKey(relative))
                .forEach(relative -> revision.confirm(element + relative, row.copies()));
        return row.with(left, row.confirmed());
    }

    /**
     * Whether the person has confirmed a value that the model no longer gives. The confirmed value then overrides the model's value, unless a correction
     * covers it already.
     */
    private static boolean isOutdated(Revision revision, String pointer, JsonNode confirmed) {
        return !confirmed.isContainerNode() && !revision.answer().covers(pointer)
                && !Answers.same(confirmed, revision.answer().json().at(pointer));
    }

    /** Returns the corrections of the content, together with the edits that could not be applied to any answer. */
    public List<Correction> addRestTo(List<Correction> present, Fields fields) {
        var all = new LinkedHashMap<String, Correction>();
        present.forEach(correction -> all.merge(correction.element().key(), correction, Correction::merge));
        for (var row : withdrawn) {
            all.computeIfPresent(row.element().key(), (key, old) -> {
                var values = new TreeMap<>(old.values());
                for (var relative : row.values().keySet()) {
                    var known = values.get(relative);
                    if (known != null && !known.changed()) {
                        values.remove(relative);
                        tally.undone(row.content() + key + relative);
                    }
                }
                return old.with(values, false);
            });
        }
        for (var row : open) {
            var key = row.element().key();
            var old = all.getOrDefault(key, row.with(new TreeMap<>(), false));
            var values = new TreeMap<>(old.values());
            row.values().forEach((relative, typed) -> {
                var value = fields.convert(row.element().list() + relative, typed.value(), typed.was())
                        .orElse(typed.value());
                var known = values.get(relative);
                if (typed.changed() && (known == null || !Answers.same(known.value(), value))) {
                    values.put(relative, new Correction.Value(value, typed.was(), true, now, ""));
                    tally.corrected(row.content() + key + relative);
                } else if (known == null && !value.isArray()) {
                    values.put(relative, new Correction.Value(value, value, false, now, ""));
                }
            });
            if (row.confirmed() && !old.confirmed()) {
                tally.confirmed(row.content(), key);
            }
            all.put(key, old.with(values, old.confirmed() || row.confirmed()));
        }
        return List.copyOf(all.values());
    }
}

package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.tables.book.Book;
import io.claudeflow.swarm.tables.book.Subject;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what people have corrected or confirmed in a workbook of the swarm. */
final class WorkbookEdits {
    private static final int NAMED = 5;

    private WorkbookEdits() {}

    /** The edits have the digests of their elements in place of their JSON. */
    static List<CellEdit> of(Book book, Consumer<String> warnings) {
        return distinct(withoutOmissions(book, book.edits(warnings), warnings), warnings);
    }

    /** Replaces the digests of elements with their JSON, and leaves out the edits of elements that no answer has. */
    static List<CellEdit> withElements(List<CellEdit> edits, Function<Set<String>, Set<String>> elements) {
        var contents = edits.stream()
                .filter(edit -> !edit.element().isEmpty())
                .map(CellEdit::content)
                .collect(Collectors.toSet());
        var byDigest = new HashMap<String, String>();
        if (!contents.isEmpty()) {
            elements.apply(contents).forEach(element -> byDigest.put(Subject.digests(element), element));
        }
        return edits.stream()
                .filter(edit -> edit.element().lines().allMatch(byDigest::containsKey))
                .map(edit -> new CellEdit(edit.item(), edit.content(), edit.path(),
                        edit.element().lines().map(byDigest::get).collect(Collectors.joining("\n")), edit.value(),
                        edit.changed(), edit.occurrence(), edit.withdrawn()))
                .toList();
    }

    /** A person empties the repetitions of a value so that a sum has it once. As a correction, that would empty the last cell too. */
    private static List<Book.Edit> withoutOmissions(Book book, List<Book.Edit> edits, Consumer<String> warnings) {
        var contents = edits.stream()
                .filter(edit -> edit.changed() && isNothing(edit))
                .map(edit -> edit.subject().content())
                .collect(Collectors.toSet());
        var shown = book.shown(contents)
                .stream()
                .filter(cell -> !isNothing(cell))
                .map(WorkbookEdits::key)
                .collect(Collectors.toSet());
        var parts = edits.stream()
                .collect(Collectors
                        .partitioningBy(edit -> edit.changed() && isNothing(edit) && shown.contains(key(edit))));
        var omitted = parts.getOrDefault(true, List.of());
        if (!omitted.isEmpty()) {
            warnings.accept(
                    "cells that were emptied or set to 0 stay so, but are not stored as corrections, because other"
                            + " rows still show the same value of the answer: " + places(omitted));
        }
        return parts.getOrDefault(false, List.of());
    }

    private static boolean isNothing(Book.Edit edit) {
        return edit.value().text().isBlank() || edit.value().equals(Value.of(0));
    }

    /** It is equal for the cells that show the same value of an answer. */
    private static List<Object> key(Book.Edit edit) {
        var one = convert(edit);
        return List.of(one.content().isEmpty() ? one.item() : one.content(), one.path(), one.element(),
                one.occurrence());
    }

    private static String places(List<Book.Edit> edits) {
        return edits.stream().limit(NAMED).map(Book.Edit::place).collect(Collectors.joining(", "))
                + (edits.size() > NAMED ? " and " + (edits.size() - NAMED) + " more" : "");
    }

    /** The rows of an item repeat its values, and so do the rows of equal files. */
    private static List<CellEdit> distinct(List<Book.Edit> edits, Consumer<String> warnings) {
        var byValue = new LinkedHashMap<List<Object>, List<Book.Edit>>();
        edits.forEach(edit -> byValue.computeIfAbsent(key(edit), _ -> new ArrayList<>()).add(edit));
        var distinct = new ArrayList<CellEdit>();
        for (var same : byValue.values()) {
            var changed = same.stream().filter(Book.Edit::changed).toList();
            if (changed.stream().map(Book.Edit::value).distinct().count() > 1) {
                warnings.accept("the cells " + places(changed)
                        + " show the same value of an answer, but were changed in different ways; they stay, and none is stored as a correction");
            } else if (!changed.isEmpty() || same.stream().allMatch(Book.Edit::withdrawn)) {
                distinct.add(convert((changed.isEmpty() ? same : changed).getFirst()));
            } else {
                // Each of several equal files is confirmed in its own row.
                var items = new HashSet<String>();
                same.stream()
                        .filter(edit -> !edit.withdrawn() && items.add(edit.item()))
                        .forEach(edit -> distinct.add(convert(edit)));
            }
        }
        return distinct;
    }

    /** The result has the digests of its elements in place of their JSON. */
    private static CellEdit convert(Book.Edit edit) {
        var subject = edit.subject();
        int lists = (int) Stream.of(edit.path().split("/", -1)).filter("*"::equals).count();
        var text = edit.value().text();
        var value = switch (edit.value().kind()) {
            case EMPTY, ERROR -> JsonCells.Cell.EMPTY;
            case TEXT -> text.isBlank() ? JsonCells.Cell.EMPTY : JsonCells.Cell.of(text);
            case NUMBER -> new JsonCells.Cell(text, JsonCells.Type.NUMBER);
            case TRUTH -> new JsonCells.Cell(text, JsonCells.Type.BOOLEAN);
        };
        return new CellEdit(edit.item(), subject.content(), edit.path(),
                subject.element().lines().limit(lists).collect(Collectors.joining("\n")),
                value, edit.changed(),
                lists == 0 || lists > subject.occurrences().size() ? 0 : subject.occurrences().get(lists - 1),
                edit.withdrawn());
    }
}

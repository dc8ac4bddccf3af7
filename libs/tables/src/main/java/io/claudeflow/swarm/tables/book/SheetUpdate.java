package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.OwnParts;
import io.claudeflow.swarm.tables.book.Column.Role;
import io.claudeflow.swarm.tables.xlsx.Value;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Merges one sheet. It finds the row for each line of the draft, appends the lines without a row, and marks the rows without a line. */
final class SheetUpdate {
    private final XlsxFile file;
    private final FoundSheet found;
    private final Draft draft;
    private final ItemNumbers owners;
    private final UpdateEvents events;
    private final Layout layout;
    private final RowUpdate.Sheet sheet;
    private final List<Written.Row> rows;
    private final Set<String> keys = new HashSet<>();
    /** The subject of one row of each item that has earlier values on this sheet, by the item's owner number. */
    private final Map<Integer, Subject> answered = new HashMap<>();

    SheetUpdate(XlsxFile file, FoundSheet found, Draft draft, ItemNumbers owners, UpdateEvents events,
            StoreState store) {
        this.file = file;
        this.found = found;
        this.draft = draft;
        this.owners = owners;
        this.events = events;
        layout = new Layout(found, draft, file.styles());
        sheet = new RowUpdate.Sheet(found, layout, new CellWriter(found, file.styles()),
                events, store, !found.written().list().isEmpty() && Written.listOf(draft.columns()).isEmpty());
        rows = found.isEmptied() ? List.of() : found.written().rows();
        rows.forEach(row -> keys.add(row.key()));
        rows.stream().filter(Written.Row::answered).forEach(row -> answered.put(row.owner(), row.subject()));
    }

    /** @param headerNote the note for the first heading, which may be empty */
    Written.Sheet apply(String headerNote) {
        var rowOfLine = pair();
        var lineOfRow = new HashMap<Integer, Integer>();
        var lineOfOwner = new HashMap<Integer, Integer>();
        var added = new ArrayList<Integer>();
        for (int line = 0; line < draft.lines().size(); line++) {
            lineOfOwner.putIfAbsent(owner(line), line);
            var at = rowOfLine.get(line);
            if (at != null) {
                lineOfRow.put(at, line);
            }
            if (at == null ? !keepsEarlierValues(owner(line)) : isWrittenAgain(at, line)) {
                added.add(line);
            }
        }
        var places = IntStream.range(0, rows.size()).map(found::rowPlace).filter(row -> row >= 0).toArray();
        int first = IntStream.of(places).min().orElse(found.header() + 1);
        int last = IntStream.of(places).reduce(found.header(), Math::max);
        clearCopiedKeys(IntStream.of(places).boxed().collect(Collectors.toSet()));
        new NewRows(file, found.grid(), layout, first - 1, last).add(added.size());
        var written = new ArrayList<Written.Row>();
        for (int at = 0; at < rows.size(); at++) {
            int line = lineOfRow.getOrDefault(at, -1);
            if (found.rowPlace(at) >= 0) {
                written.add(update(at, line, lineOfOwner.getOrDefault(rows.get(at).owner(), -1)));
            } else if (line < 0 || !isWrittenAgain(at, line)) {
                written.add(rows.get(at).asDeleted());
                if (line >= 0) {
                    events.add(UpdateEvents.Event.DELETED_ROW, draft.lines().get(line).item());
                }
            }
        }
        for (int line : added) {
            last++;
            written.add(new RowUpdate(sheet, -1, blank(line), last).apply(RowState.CURRENT, draft.lines().get(line),
                    draft.cells().apply(line)));
        }
        file.extendFilter(found.grid(), found.header(), last, layout.tablePlaces().getLast());
        return finish(written, headerNote);
    }

    private int owner(int line) {
        return owners.of(draft.lines().get(line).run());
    }

    private boolean keepsEarlierValues(int owner) {
        return owners.hasFailed(owner) && answered.containsKey(owner);
    }

    /** Whether a row that a person has deleted is written again. That happens only if its item has a new content or its first answer. */
    private boolean isWrittenAgain(int at, int line) {
        var fresh = draft.lines().get(line);
        return found.rowPlace(at) < 0 && !fresh.failed()
                && (fresh.subject().hasOtherContentThan(rows.get(at).subject()) || !rows.get(at).answered());
    }

    /** Returns the recorded row of each line that has one. */
    private Map<Integer, Integer> pair() {
        var pairs = new Pairs(IntStream.range(0, draft.lines().size()).filter(line -> !keepsEarlierValues(owner(line))),
                IntStream.range(0, rows.size()));
        if (sheet.keepsElements()) {
            pairs.byKey(line -> List.of(owner(line)),
                    at -> found.rowPlace(at) >= 0 && rows.get(at).answered()
                            ? List.of(rows.get(at).owner())
                            : List.of());
        }
        pairs.byKey(line -> element(owner(line), draft.lines().get(line).subject()),
                at -> element(rows.get(at).owner(), rows.get(at).subject()));
        var list = Written.listOf(draft.columns());
        var own = IntStream.range(0, layout.columns().size())
                .filter(column -> layout.source(column) >= 0 && layout.columns().get(column).role() == Role.ANSWER
                        && layout.place(column) >= 0 && layout.columns().get(column).list().equals(list))
                .toArray();
        IntFunction<List<?>> ofLine = line -> List.of(owner(line));
        IntFunction<List<?>> ofRow = at -> List.of(rows.get(at).owner());
        pairs.byLikeness(ofLine, line -> {
            var cells = draft.cells().apply(line);
            return IntStream.of(own).mapToObj(column -> Digest.of(cells.get(layout.source(column)).value())).toList();
        }, ofRow, at -> IntStream.of(own).mapToObj(rows.get(at)::value).toList());
        // What a person has added to the row of an element must not end up beside another element.
        pairs.byKey(ofLine,
                at -> found.rowPlace(at) >= 0 && (rows.get(at).subject().element().isEmpty() || found.isUntouched(at))
                        ? ofRow.apply(at)
                        : List.of());
        return pairs.rightOfLeft();
    }

    private static List<?> element(int owner, Subject subject) {
        return List.of(owner, subject.element(), subject.occurrences());
    }

    /** @param ownersLine the first line of the row's item, or -1 */
    private Written.Row update(int at, int line, int ownersLine) {
        var before = rows.get(at);
        int source = line >= 0 ? line : ownersLine;
        var state = line >= 0 ? RowState.CURRENT : stateWithoutLine(before, source >= 0);
        var number = "row " + (found.rowPlace(at) + 1);
        switch (state) {
            case GONE, SUPERSEDED -> events.add(
                    owners.isNewlySuperseded(before.owner()) ? UpdateEvents.Event.SUPERSEDED : UpdateEvents.Event.GONE,
                    number);
            case REPEATED -> events.add(UpdateEvents.Event.REPEATED, number);
            case FAILED -> events.add(UpdateEvents.Event.FAILED, number);
            case OMITTED -> {
                if (!found.isConfirmed(at)) {
                    events.add(UpdateEvents.Event.OMITTED, number);
                }
            }
            case DROPPED -> {
                if (before.answered()) {
                    events.add(UpdateEvents.Event.DROPPED, number);
                }
            }
            case CURRENT -> {
                if (before.answered() && draft.lines().get(source).subject().hasOtherContentThan(before.subject())
                        && found.hasAddedValues(at)) {
                    events.add(UpdateEvents.Event.OTHER_CONTENT, number);
                }
            }
        }
        return new RowUpdate(sheet, at, before, found.rowPlace(at)).apply(state,
                source < 0 ? null : draft.lines().get(source), source < 0 ? List.of() : draft.cells().apply(source));
    }

    private RowState stateWithoutLine(Written.Row before, boolean ownerHasLine) {
        if (!owners.isPresent(before.owner())) {
            return owners.stateOfAbsent(before.owner());
        } else if (owners.hasFailed(before.owner())) {
            return RowState.FAILED;
        } else if (!before.answered()) {
            return RowState.DROPPED;
        } else if (sheet.keepsElements() && ownerHasLine) {
            return RowState.CURRENT;
        }
        return sheet.store().keepsValues(before.subject(), owners.content(before.owner()))
                ? RowState.OMITTED
                : RowState.DROPPED;
    }

    boolean hasLostTraces() {
        return sheet.writer().hasLostTraces();
    }

    /**
     * Returns the record of a new row. The row of a further element of an answered item counts as answered, so that its cells get notes which say that
     * their values are new.
     */
    private Written.Row blank(int line) {
        var fresh = draft.lines().get(line);
        var subject = fresh.subject();
        // The key differs from the keys of other workbooks, from which rows may be pasted. The letter keeps the key from looking like a number.
        var key = "k" + CellWriter.digest(line + fresh.item() + subject.content() + subject.element());
        while (!keys.add(key)) {
            key = "k" + CellWriter.digest(key);
        }
        var earlier = answered.get(owner(line));
        return new Written.Row(key, owner(line), subject, List.of(), Map.of(),
                earlier != null && sheet.store().keepsValues(earlier, subject.content()), false, false);
    }

    /** Removes the keys from copies of the swarm's rows, so that later updates treat these copies as rows that a person has added. */
    private void clearCopiedKeys(Set<Integer> own) {
        int place = layout.place(layout.indexOf(Role.KEY));
        var recorded = found.written().rows().stream().map(Written.Row::key).collect(Collectors.toSet());
        found.grid().rows().forEach((index, row) -> {
            if (!own.contains(index) && recorded.contains(row.value(place).text())) {
                found.grid().set(row, place, Value.EMPTY);
            }
        });
    }

    private Written.Sheet finish(List<Written.Row> written, String headerNote) {
        var writer = sheet.writer();
        var removed = new LinkedHashSet<String>();
        writer.noteHeading(found.header(), layout.place(layout.first()), headerNote);
        for (int at = 0; at < layout.columns().size(); at++) {
            var column = layout.columns().get(at);
            if (layout.place(at) < 0) {
                removed.add(column.id());
                if (column.role() == Role.ANSWER && layout.source(at) >= 0 && !column.hidden() && draft.takesEdits()) {
                    events.add(UpdateEvents.Event.DELETED_COLUMN, column.heading());
                }
            } else if (column.role() == Role.CONFIRMATION) {
                writer.noteHeading(found.header(), layout.place(at), OwnParts.CONFIRMATION_NOTE);
            } else if (column.role() == Role.ANSWER && layout.source(at) < 0) {
                events.add(UpdateEvents.Event.OLD_COLUMN, column.heading());
                writer.noteHeading(found.header(), layout.place(at),
                        "The last run did not have this field, so these are earlier values.");
            }
        }
        var notes = writer.finish(layout::isOwn);
        if (writer.lostNotes() > 0) {
            events.add(UpdateEvents.Event.LOST_NOTES, Integer.toString(writer.lostNotes()));
        }
        return new Written.Sheet(draft.tab(), found.grid().name(), draft.takesEdits(), layout.columns(), removed,
                layout.otherHeadings(), notes, written);
    }
}

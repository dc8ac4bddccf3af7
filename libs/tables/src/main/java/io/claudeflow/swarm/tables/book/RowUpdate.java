package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.tables.book.Column.Role;
import io.claudeflow.swarm.tables.book.Draft.Content;
import io.claudeflow.swarm.tables.book.Written.State;
import io.claudeflow.swarm.tables.book.Written.Typed;
import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges one row. For each cell, it chooses between the value of this run, the value of an earlier run, and the value that a person has typed. */
final class RowUpdate {
    private static final String DIFFERS = "a new answer differs from the marked cells, which keep their earlier values";

    private final Sheet sheet;
    private final Layout layout;
    private final CellWriter writer;
    /** The index of the recorded row, or -1 for a new row. */
    private final int recorded;
    private final Written.Row before;
    private final int row;
    private final List<Digest> values = new ArrayList<>();
    private final Map<Integer, Typed> typed = new HashMap<>();
    /** The columns whose values stay, although a new answer for the same content has other values. */
    private final BitSet differing = new BitSet();
    private boolean answersChanged;

    /**
     * What all rows of a sheet share.
     *
     * @param keepsElements whether the rows are the elements of a list that this run does not have
     */
    record Sheet(FoundSheet found, Layout layout, CellWriter writer, UpdateEvents events, StoreState store,
            boolean keepsElements) {}

    RowUpdate(Sheet sheet, int recorded, Written.Row before, int row) {
        this.sheet = sheet;
        this.recorded = recorded;
        this.before = before;
        this.row = row;
        layout = sheet.layout();
        writer = sheet.writer();
    }

    /**
     * @param line the line of the draft for this row; null if this run has none
     * @param cells the cells of that line
     */
    Written.Row apply(RowState state, Draft.@Nullable Line line, List<Content> cells) {
        var subject = state == RowState.CURRENT && line != null ? line.subject() : before.subject();
        if (sheet.keepsElements()) {
            subject = new Subject(subject.content(), before.subject().element(),
                    before.subject().occurrences());
        }
        boolean current = state == RowState.CURRENT && line != null && !line.failed();
        if (current && recorded >= 0 && takesEdits()
                && sheet.store().keepsValues(before.subject(), subject.content())) {
            IntStream.range(0, layout.columns().size())
                    .filter(column -> differs(column, cells))
                    .forEach(differing::set);
        }
        boolean wasToCheck = writer.has(row, layout.place(layout.first()), Mark.TO_CHECK);
        boolean allConfirmed = true;
        boolean anyConfirmed = false;
        for (int column = 0; column < layout.columns().size(); column++) {
            var fresh = fresh(state, column, cells);
            merge(column, fresh, subject, state);
            allConfirmed &= fresh == null || fresh.value().isEmpty() || fresh.mark().isOfAPerson()
                    || layout.place(column) < 0 || !layout.columns().get(column).isConfirmable();
            anyConfirmed |= fresh != null && fresh.mark() == Mark.CONFIRMED;
        }
        boolean outdated = typed.values().stream().anyMatch(value -> value.state() == State.OUTDATED);
        boolean toCheck = outdated || !differing.isEmpty() || switch (state) {
            case CURRENT, DROPPED -> false;
            case GONE, SUPERSEDED -> wasToCheck;
            case OMITTED -> !sheet.found().isConfirmed(recorded);
            case FAILED, REPEATED -> true;
        };
        if (toCheck || state != RowState.CURRENT) {
            writer.colour(row, layout.place(layout.first()), toCheck ? Mark.TO_CHECK : Mark.EARLIER);
        }
        boolean confirmed = recorded >= 0 && sheet.found().isConfirmed(recorded)
                && (current ? settleConfirmation(subject, allConfirmed) : before.confirmed());
        // If a person has removed the x, the row stays recorded as confirmed while the swarm may still store the confirmation. The next update then
        // reports the removal again.
        confirmed |= recorded >= 0 && sheet.found().isWithdrawn(recorded)
                && (!sheet.store().hasEdits() || allConfirmed && anyConfirmed
                        || !current && !subject.element().isEmpty());
        return new Written.Row(before.key(), before.owner(), subject, List.copyOf(values), Map.copyOf(typed),
                current || before.answered() && state != RowState.DROPPED, confirmed, false);
    }

    private boolean takesEdits() {
        return sheet.found().written().takesEdits();
    }

    /** Whether the model has a new value for a cell that still has its earlier value. A text that has only become a number is no new value. */
    private boolean differs(int column, List<Content> cells) {
        var own = layout.columns().get(column);
        if (own.role() != Role.ANSWER || own.hidden() || layout.source(column) < 0 || shown(column).isEmpty()) {
            return false;
        }
        var fresh = cells.get(layout.source(column));
        return !fresh.mark().isOfAPerson()
                && !CellWriter.fitted(fresh.value()).normal().text().equals(shown(column).normal().text())
                && sheet.found().typed(recorded, column) == null;
    }

    /** Returns the value that a cell has now. The value is empty if the sheet lacks the column. */
    private Value shown(int column) {
        return sheet.found().grid().row(row).value(layout.place(column));
    }

    /** Returns the content that this run has for a cell, or null if the cell keeps its content. */
    private @Nullable Content fresh(RowState state, int column, List<Content> cells) {
        var role = layout.columns().get(column).role();
        int source = layout.source(column);
        var given = source < 0 || cells.isEmpty() ? null : cells.get(source);
        return switch (role) {
            case KEY -> Content.of(before.key());
            case CONFIRMATION -> null;
            case WARNING -> Content
                    .of(warning(state, before.value(column).matches(shown(column)) ? shown(column).text() : "", given));
            case ANSWER, POSITION -> state == RowState.DROPPED
                    ? Content.EMPTY
                    : state == RowState.CURRENT && given != null ? given : shortenedSource(column);
            // The row's old number now belongs to another row of the input.
            case ROW_NUMBER -> state.isAbsent() ? Content.of("earlier " + before.owner()) : given;
            case ITEM, PHASE, ERROR -> given;
        };
    }

    /** Shortens a cell of a sheet of sources in the same way as a note. Returns null if the cell keeps its content. */
    private @Nullable Content shortenedSource(int column) {
        if (takesEdits() || !before.value(column).matches(shown(column))) {
            return null;
        }
        var kept = writer.kept(shown(column).text());
        return kept.equals(shown(column).text()) ? null : Content.of(kept);
    }

    private String warning(RowState state, String earlier, @Nullable Content given) {
        var rest = switch (state) {
            case CURRENT -> given == null ? "" : given.value().text();
            case DROPPED -> "";
            case GONE, SUPERSEDED, REPEATED, FAILED, OMITTED -> RowState.withoutRemark(earlier);
        };
        return Stream.of(differing.isEmpty() ? state.remark : DIFFERS, rest)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private void merge(int column, @Nullable Content fresh, Subject subject, RowState state) {
        var role = layout.columns().get(column).role();
        var digest = fresh == null || differing.get(column)
                ? before.value(column)
                : Digest.of(CellWriter.fitted(fresh.value()));
        if ((role == Role.WARNING || role == Role.ERROR) && fresh != null && !digest.isEmpty()) {
            layout.addToSheet(column);
        }
        int place = layout.place(column);
        // A digest would let a reader test a guess at a deleted value.
        values.add(place < 0 && role == Role.ANSWER ? Digest.EMPTY : digest);
        if (place < 0) {
            return;
        }
        var own = recorded < 0 ? null : sheet.found().typed(recorded, column);
        if (fresh == null) {
            keep(column, own);
        } else if (differing.get(column)) {
            sheet.events().add(UpdateEvents.Event.DIFFERS, address(place));
            writer.mark(row, place, Mark.TO_CHECK, "To check: a new answer for the same item has "
                    + CellWriter.quoted(fresh.value(), fresh.format())
                    + ". Type that value, or confirm the row to keep this one.");
        } else if (own == null) {
            replace(column, fresh, !digest.equals(before.value(column)));
        } else {
            mergeTyped(column, own, fresh, subject, state);
        }
    }

    /** Writes a cell that no person has changed. */
    private void replace(int column, Content fresh, boolean changes) {
        var own = layout.columns().get(column);
        int place = layout.place(column);
        answersChanged |= own.role() == Role.ANSWER && !fresh.mark().isOfAPerson() && changes;
        if (changes && takesEdits() && !own.hidden()) {
            if (recorded >= 0 && fresh.mark() == Mark.CHANGED) {
                sheet.events().add(UpdateEvents.Event.CORRECTED, address(place));
            } else if (hasHadValue(column)) {
                sheet.events().add(UpdateEvents.Event.REPLACED, address(place));
            }
            if (hasHadValue(column)) {
                writer.trace(row, place);
            }
        }
        write(column, fresh);
    }

    /** Whether an earlier run has given the cell a value. An empty cell counts if the earlier answer had no value for its field. */
    private boolean hasHadValue(int column) {
        var own = layout.columns().get(column);
        if (!shown(column).isEmpty()) {
            return own.role() == Role.ANSWER || own.role() == Role.ITEM;
        }
        return own.role() == Role.ANSWER && before.answered() && sheet.found().columnPlace(column) >= 0
                && !sheet.found().written().removed().contains(own.id());
    }

    /** Decides between the value of this run and the value that a person has typed. */
    private void mergeTyped(int column, Typed own, Content fresh, Subject subject, RowState state) {
        int place = layout.place(column);
        var value = CellWriter.fitted(fresh.value());
        boolean agree = own.value().matches(value);
        if (fresh.mark().isOfAPerson() && (agree || isStoredForm(shown(column), value, before.value(column)))) {
            if (!isFormula(place)) {
                write(column, fresh);
            }
            writer.mark(row, place, fresh.mark(), fresh.note());
            typed.put(column, new Typed(isFormula(place) ? own.value() : Digest.of(value), State.STORED));
        } else if (own.state() == State.STORED && state == RowState.CURRENT && !fresh.mark().isOfAPerson()
                && isSameSubject(column, subject) && !sheet.store().retracted().test(subject.content())) {
            keepTypedValue(column, own, fresh);
        } else if (own.state() == State.UNSTORED && agree && !isFormula(place)
                && sheet.store().retracted().test(subject.content())) {
            // The person has typed the model's value again, which has retracted the correction.
            write(column, fresh);
        } else if (own.state() == State.STORED && !isFormula(place) && state == RowState.CURRENT
                && (fresh.mark().isOfAPerson() || isSameSubject(column, subject))) {
            if (!agree) {
                sheet.events()
                        .add(fresh.mark().isOfAPerson() ? UpdateEvents.Event.CORRECTED : UpdateEvents.Event.REVERTED,
                                address(place));
                writer.trace(row, place);
            }
            write(column, fresh);
        } else {
            boolean changed = subject.hasOtherContentThan(before.subject()) || state == RowState.DROPPED
                    || subject.content().isEmpty() && !before.value(column).matches(value);
            boolean outdated = layout.columns().get(column).role() == Role.ANSWER
                    && (changed || own.state() == State.OUTDATED) && !agree;
            keepTypedValue(column, new Typed(own.value(), outdated ? State.OUTDATED : State.UNSTORED), fresh);
        }
    }

    /** The swarm converts what a person has typed to the type of its field, such as the text 12,50 to a number. */
    private static boolean isStoredForm(Value person, Value stored, Digest earlier) {
        return person.normal().text().replace(" ", "").equalsIgnoreCase(stored.normal().text().replace(" ", ""))
                || person.kind() != stored.kind() && !person.isEmpty() && !earlier.matches(stored);
    }

    /** Whether the row still shows the same content and element. Only then does the absence of a correction mean that it was retracted. */
    private boolean isSameSubject(int column, Subject subject) {
        return subject.content().equals(before.subject().content())
                && (layout.columns().get(column).list().isEmpty()
                        || subject.element().equals(before.subject().element()));
    }

    private boolean isFormula(int place) {
        return sheet.found().grid().row(row).hasFormula(place);
    }

    private void write(int column, Content fresh) {
        int place = layout.place(column);
        var own = layout.columns().get(column);
        if (fresh.value().text().length() > CellWriter.MAX_CELL_CHARS && !own.hidden()) {
            sheet.events().add(UpdateEvents.Event.CUT, address(place));
        }
        writer.write(row, place, fresh, own.role() == Role.ITEM);
        writer.mark(row, place, fresh.mark(), fresh.note());
        if (fresh.mark() == Mark.CHANGED && !own.hidden() && takesEdits()) {
            typed.put(column, new Typed(Digest.of(CellWriter.fitted(fresh.value())), State.STORED));
        }
    }

    private void keep(int column, @Nullable Typed own) {
        if (own != null && own.state() != State.STORED) {
            keepTypedValue(column, own, null);
            return;
        } else if (own != null) {
            typed.put(column, own);
        }
        if (layout.columns().get(column).isData()) {
            writer.keepNote(row, layout.place(column));
        }
    }

    /**
     * Keeps the value that a person has typed, and notes the value that it hides.
     *
     * @param fresh null if this run has no value for the cell, so that only the cell's earlier note can say what the model gave
     */
    private void keepTypedValue(int column, Typed own, @Nullable Content fresh) {
        typed.put(column, own);
        int place = layout.place(column);
        boolean outdated = own.state() == State.OUTDATED;
        var heading = outdated
                ? "To check: a person has changed this cell, and the item or its answer has changed since"
                : "Changed by a person";
        String note;
        if (fresh == null) {
            var earlier = writer.earlierNote(row, place);
            note = earlier.startsWith(heading) ? earlier : (heading + "\n" + earlier).strip();
        } else {
            note = heading
                    + (layout.columns().get(column).role() == Role.ANSWER ? "; the model gave " : "; the swarm has ")
                    + CellWriter.quoted(fresh.value(), fresh.format());
        }
        sheet.events()
                .add(outdated
                        ? UpdateEvents.Event.OUTDATED
                        : own.state() == State.STORED ? UpdateEvents.Event.UNKNOWN : UpdateEvents.Event.KEPT,
                        address(place));
        writer.mark(row, place, outdated ? Mark.TO_CHECK : Mark.CHANGED, note);
    }

    /** Returns whether the swarm has stored the row's confirmation. Removes the x if the row's values have changed, or if the confirmation was retracted. */
    private boolean settleConfirmation(Subject subject, boolean allConfirmed) {
        boolean stored = allConfirmed || before.confirmed() && !sheet.store().retracted().test(subject.content());
        if (!answersChanged && !subject.hasOtherContentThan(before.subject()) && (stored || !before.confirmed())) {
            return stored;
        }
        int place = layout.place(layout.indexOf(Role.CONFIRMATION));
        writer.write(row, place, Content.EMPTY, false);
        sheet.events().add(UpdateEvents.Event.UNCONFIRMED, address(place));
        return false;
    }

    private String address(int place) {
        return Grid.address(row, place);
    }
}

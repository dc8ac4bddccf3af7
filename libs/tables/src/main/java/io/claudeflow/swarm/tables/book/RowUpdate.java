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

/** Merges one row: decides for each cell between the value of this run, that of an earlier run, and that of a person. */
final class RowUpdate {
    private static final String DIFFERS = "a new answer differs from the marked cells, which keep their earlier values";

    private final Sheet sheet;
    private final Layout layout;
    private final Canvas canvas;
    /** The index of the recorded row, or -1 for a new one. */
    private final int recorded;
    private final Written.Row before;
    private final int row;
    private final List<Digest> values = new ArrayList<>();
    private final Map<Integer, Typed> typed = new HashMap<>();
    /** The columns whose values stay, although a new answer for the same content has others. */
    private final BitSet differing = new BitSet();
    private boolean answersChanged;

    /**
     * What all rows of a sheet share.
     *
     * @param keepsElements the rows are the elements of a list that this run does not have
     */
    record Sheet(FoundSheet found, Layout layout, Canvas canvas, Tally tally, StoreState store,
            boolean keepsElements) {}

    RowUpdate(Sheet sheet, int recorded, Written.Row before, int row) {
        this.sheet = sheet;
        this.recorded = recorded;
        this.before = before;
        this.row = row;
        layout = sheet.layout();
        canvas = sheet.canvas();
    }

    /**
     * @param line null: this run has none for the row
     * @param cells those of that line
     */
    Written.Row apply(Fate fate, Draft.@Nullable Line line, List<Content> cells) {
        var subject = fate == Fate.CURRENT && line != null ? line.subject() : before.subject();
        if (sheet.keepsElements()) {
            subject = new Subject(subject.content(), before.subject().element(),
                    before.subject().occurrences());
        }
        boolean current = fate == Fate.CURRENT && line != null && !line.failed();
        if (current && recorded >= 0 && takesEdits()
                && sheet.store().keepsValues(before.subject(), subject.content())) {
            IntStream.range(0, layout.columns().size())
                    .filter(column -> differs(column, cells))
                    .forEach(differing::set);
        }
        boolean wasToCheck = canvas.has(row, layout.place(layout.first()), Mark.TO_CHECK);
        boolean allConfirmed = true;
        boolean anyConfirmed = false;
        for (int column = 0; column < layout.columns().size(); column++) {
            var fresh = fresh(fate, column, cells);
            merge(column, fresh, subject, fate);
            allConfirmed &= fresh == null || fresh.value().isEmpty() || fresh.mark().isOfAPerson()
                    || layout.place(column) < 0 || !layout.columns().get(column).isConfirmable();
            anyConfirmed |= fresh != null && fresh.mark() == Mark.CONFIRMED;
        }
        boolean outdated = typed.values().stream().anyMatch(value -> value.state() == State.OUTDATED);
        boolean toCheck = outdated || !differing.isEmpty() || switch (fate) {
            case CURRENT, DROPPED -> false;
            case GONE, SUPERSEDED -> wasToCheck;
            case OMITTED -> !sheet.found().isConfirmed(recorded);
            case FAILED, REPEATED -> true;
        };
        if (toCheck || fate != Fate.CURRENT) {
            canvas.colour(row, layout.place(layout.first()), toCheck ? Mark.TO_CHECK : Mark.EARLIER);
        }
        boolean confirmed = recorded >= 0 && sheet.found().isConfirmed(recorded)
                && (current ? settleConfirmation(subject, allConfirmed) : before.confirmed());
        // The next update offers a removed x again as long as the swarm may still have its confirmation.
        confirmed |= recorded >= 0 && sheet.found().isWithdrawn(recorded)
                && (!sheet.store().hasEdits() || allConfirmed && anyConfirmed
                        || !current && !subject.element().isEmpty());
        return new Written.Row(before.key(), before.owner(), subject, List.copyOf(values), Map.copyOf(typed),
                current || before.answered() && fate != Fate.DROPPED, confirmed, false);
    }

    private boolean takesEdits() {
        return sheet.found().written().takesEdits();
    }

    /** Whether the model has another value for a cell that still has its earlier one. A text that has become a number is no other value. */
    private boolean differs(int column, List<Content> cells) {
        var own = layout.columns().get(column);
        if (own.role() != Role.ANSWER || own.hidden() || layout.source(column) < 0 || shown(column).isEmpty()) {
            return false;
        }
        var fresh = cells.get(layout.source(column));
        return !fresh.mark().isOfAPerson()
                && !Canvas.fitted(fresh.value()).normal().text().equals(shown(column).normal().text())
                && sheet.found().typed(recorded, column) == null;
    }

    /** Returns the value that a cell has now. It is empty if the column has no place. */
    private Value shown(int column) {
        return sheet.found().grid().row(row).value(layout.place(column));
    }

    /** Returns what this run has for a cell, or null if the cell is to stay. */
    private @Nullable Content fresh(Fate fate, int column, List<Content> cells) {
        var role = layout.columns().get(column).role();
        int source = layout.source(column);
        var given = source < 0 || cells.isEmpty() ? null : cells.get(source);
        return switch (role) {
            case KEY -> Content.of(before.key());
            case CONFIRMATION -> null;
            case WARNING -> Content
                    .of(warning(fate, before.value(column).matches(shown(column)) ? shown(column).text() : "", given));
            case ANSWER, POSITION -> fate == Fate.DROPPED
                    ? Content.EMPTY
                    : fate == Fate.CURRENT && given != null ? given : shortenedSource(column);
            // Another row of the input has that number now.
            case ROW_NUMBER -> fate.isAbsent() ? Content.of("earlier " + before.owner()) : given;
            case ITEM, PHASE, ERROR -> given;
        };
    }

    /** The cells of a sheet of sources are notes. Returns null if the cell is to stay as it is. */
    private @Nullable Content shortenedSource(int column) {
        if (takesEdits() || !before.value(column).matches(shown(column))) {
            return null;
        }
        var kept = canvas.kept(shown(column).text());
        return kept.equals(shown(column).text()) ? null : Content.of(kept);
    }

    private String warning(Fate fate, String earlier, @Nullable Content given) {
        var rest = switch (fate) {
            case CURRENT -> given == null ? "" : given.value().text();
            case DROPPED -> "";
            case GONE, SUPERSEDED, REPEATED, FAILED, OMITTED -> Fate.withoutRemark(earlier);
        };
        return Stream.of(differing.isEmpty() ? fate.remark : DIFFERS, rest)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private void merge(int column, @Nullable Content fresh, Subject subject, Fate fate) {
        var role = layout.columns().get(column).role();
        var digest = fresh == null || differing.get(column)
                ? before.value(column)
                : Digest.of(Canvas.fitted(fresh.value()));
        if ((role == Role.WARNING || role == Role.ERROR) && fresh != null && !digest.isEmpty()) {
            layout.restore(column);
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
            sheet.tally().add(Tally.Event.DIFFERS, address(place));
            canvas.mark(row, place, Mark.TO_CHECK, "To check: a new answer for the same item has "
                    + Canvas.quoted(fresh.value(), fresh.format())
                    + ". Type that value, or confirm the row to keep this one.");
        } else if (own == null) {
            replace(column, fresh, !digest.equals(before.value(column)));
        } else {
            mergeTyped(column, own, fresh, subject, fate);
        }
    }

    /** Writes a cell that no person has changed. */
    private void replace(int column, Content fresh, boolean changes) {
        var own = layout.columns().get(column);
        int place = layout.place(column);
        answersChanged |= own.role() == Role.ANSWER && !fresh.mark().isOfAPerson() && changes;
        if (changes && takesEdits() && !own.hidden()) {
            if (recorded >= 0 && fresh.mark() == Mark.CHANGED) {
                sheet.tally().add(Tally.Event.CORRECTED, address(place));
            } else if (hasHadValue(column)) {
                sheet.tally().add(Tally.Event.REPLACED, address(place));
            }
            if (hasHadValue(column)) {
                canvas.trace(row, place);
            }
        }
        write(column, fresh);
    }

    /** An empty cell counts if an earlier answer has had nothing for it. */
    private boolean hasHadValue(int column) {
        var own = layout.columns().get(column);
        if (!shown(column).isEmpty()) {
            return own.role() == Role.ANSWER || own.role() == Role.ITEM;
        }
        return own.role() == Role.ANSWER && before.answered() && sheet.found().columnPlace(column) >= 0
                && !sheet.found().written().removed().contains(own.id());
    }

    /** Decides between the value of this run and the value that a person has typed. */
    private void mergeTyped(int column, Typed own, Content fresh, Subject subject, Fate fate) {
        int place = layout.place(column);
        var value = Canvas.fitted(fresh.value());
        boolean agree = own.value().matches(value);
        if (fresh.mark().isOfAPerson() && (agree || isStoredForm(shown(column), value, before.value(column)))) {
            if (!isFormula(place)) {
                write(column, fresh);
            }
            canvas.mark(row, place, fresh.mark(), fresh.note());
            typed.put(column, new Typed(isFormula(place) ? own.value() : Digest.of(value), State.STORED));
        } else if (own.state() == State.STORED && fate == Fate.CURRENT && !fresh.mark().isOfAPerson()
                && isSameSubject(column, subject) && !sheet.store().retracted().test(subject.content())) {
            stay(column, own, fresh);
        } else if (own.state() == State.UNSTORED && agree && !isFormula(place)
                && sheet.store().retracted().test(subject.content())) {
            // The model's value has taken a correction back.
            write(column, fresh);
        } else if (own.state() == State.STORED && !isFormula(place) && fate == Fate.CURRENT
                && (fresh.mark().isOfAPerson() || isSameSubject(column, subject))) {
            if (!agree) {
                sheet.tally()
                        .add(fresh.mark().isOfAPerson() ? Tally.Event.CORRECTED : Tally.Event.REVERTED, address(place));
                canvas.trace(row, place);
            }
            write(column, fresh);
        } else {
            boolean changed = subject.hasOtherContentThan(before.subject()) || fate == Fate.DROPPED
                    || subject.content().isEmpty() && !before.value(column).matches(value);
            boolean outdated = layout.columns().get(column).role() == Role.ANSWER
                    && (changed || own.state() == State.OUTDATED) && !agree;
            stay(column, new Typed(own.value(), outdated ? State.OUTDATED : State.UNSTORED), fresh);
        }
    }

    /** The swarm converts what a person has typed to the type of its field, such as the text 12,50 to a number. */
    private static boolean isStoredForm(Value person, Value stored, Digest earlier) {
        return person.normal().text().replace(" ", "").equalsIgnoreCase(stored.normal().text().replace(" ", ""))
                || person.kind() != stored.kind() && !person.isEmpty() && !earlier.matches(stored);
    }

    /** Whether a correction of the cell would still apply, so that its absence means that it was retracted. */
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
        if (fresh.value().text().length() > Canvas.MAX_CELL_CHARS && !own.hidden()) {
            sheet.tally().add(Tally.Event.CUT, address(place));
        }
        canvas.write(row, place, fresh, own.role() == Role.ITEM);
        canvas.mark(row, place, fresh.mark(), fresh.note());
        if (fresh.mark() == Mark.CHANGED && !own.hidden() && takesEdits()) {
            typed.put(column, new Typed(Digest.of(Canvas.fitted(fresh.value())), State.STORED));
        }
    }

    private void keep(int column, @Nullable Typed own) {
        if (own != null && own.state() != State.STORED) {
            stay(column, own, null);
            return;
        } else if (own != null) {
            typed.put(column, own);
        }
        if (layout.columns().get(column).isData()) {
            canvas.keepNote(row, layout.place(column));
        }
    }

    /** @param fresh null: this run has no value for the cell, so only the cell's earlier note can say what the model gave */
    private void stay(int column, Typed own, @Nullable Content fresh) {
        typed.put(column, own);
        int place = layout.place(column);
        boolean outdated = own.state() == State.OUTDATED;
        var heading = outdated
                ? "To check: a person has changed this cell, and the item or its answer has changed since"
                : "Changed by a person";
        String note;
        if (fresh == null) {
            var earlier = canvas.earlierNote(row, place);
            note = earlier.startsWith(heading) ? earlier : (heading + "\n" + earlier).strip();
        } else {
            note = heading
                    + (layout.columns().get(column).role() == Role.ANSWER ? "; the model gave " : "; the swarm has ")
                    + Canvas.quoted(fresh.value(), fresh.format());
        }
        sheet.tally()
                .add(outdated
                        ? Tally.Event.OUTDATED
                        : own.state() == State.STORED ? Tally.Event.UNKNOWN : Tally.Event.KEPT, address(place));
        canvas.mark(row, place, outdated ? Mark.TO_CHECK : Mark.CHANGED, note);
    }

    /** Returns whether the swarm has stored the row's confirmation. Removes one that is about other values, or that was retracted. */
    private boolean settleConfirmation(Subject subject, boolean allConfirmed) {
        boolean stored = allConfirmed || before.confirmed() && !sheet.store().retracted().test(subject.content());
        if (!answersChanged && !subject.hasOtherContentThan(before.subject()) && (stored || !before.confirmed())) {
            return stored;
        }
        int place = layout.place(layout.indexOf(Role.CONFIRMATION));
        canvas.write(row, place, Content.EMPTY, false);
        sheet.tally().add(Tally.Event.UNCONFIRMED, address(place));
        return false;
    }

    private String address(int place) {
        return Grid.address(row, place);
    }
}

package io.claudeflow.swarm.tables.book;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Collects the events of the update of one sheet, and turns them into messages. */
final class UpdateEvents {
    private static final int NAMED = 5;

    private final Map<Event, List<String>> first = new EnumMap<>(Event.class);
    private final Map<Event, Integer> counts = new EnumMap<>(Event.class);

    /** The message of each event has a placeholder for the cells, rows or columns that it concerns. */
    enum Event {
        KEPT(false, "cells that a person has changed stay: %s"),
        CORRECTED(false, "cells have got corrections that were made elsewhere, or in a row with the same content: %s"),
        GONE(false, "rows whose items were not in this run stay: %s"),
        REPLACED(false, "cells have new values, and their notes have the earlier ones: %s"),
        NEW_SHEET(false, "it was not in the workbook, and is added"),
        OTHER_CONTENT(true, "the items of these rows have changed, so check whether your own columns still fit: %s"),
        SUPERSEDED(true,
                "rows stay beside those of other files with the same names; if such a file is only a new version, delete its earlier row: %s"),
        REPEATED(true, "rows are to check, because other rows are for files with the same content: %s"),
        DIFFERS(true,
                "cells keep their values and are to check, because a new answer for the same item differs; their notes have the new values, so type those or confirm the rows: %s"),
        OMITTED(true, "rows stay and are to check, because a new answer for the same item lacks their elements: %s"),
        OUTDATED(true,
                "changed cells stay, but are to check, because their items or answers have changed since; correct them, or confirm their rows: %s"),
        FAILED(true, "the rows of failed items keep their earlier values: %s"),
        DROPPED(true,
                "rows are emptied, because the answers no longer have their elements; their notes have the earlier values: %s"),
        REVERTED(true, "cells have the model's values again, because the swarm no longer has their corrections: %s"),
        UNKNOWN(true,
                "corrected cells stay, but the swarm has given no correction of yours for them; an x confirms their rows for your other tables: %s"),
        UNCONFIRMED(true,
                "confirmations are removed, because the rows have changed or the swarm no longer has them: %s"),
        UNCLEAR(true, "only an x confirms a row, so these are not confirmed: %s"),
        DELETED_ROW(true, "rows that a person has deleted stay out, and a new file would have them: %s"),
        DELETED_COLUMN(true, "columns that a person has deleted stay out, unless you type their headings again: %s"),
        OLD_COLUMN(true, "columns that this run does not have keep their earlier values: %s"),
        OLD_SHEET(true, "this run has nothing for it, so it keeps its earlier values"),
        LOST_NOTES(true, "%s notes are left out, because more would make the workbook slow"),
        CUT(true, "");

        private final boolean warns;
        private final String sentence;

        Event(boolean warns, String sentence) {
            this.warns = warns;
            this.sentence = sentence;
        }
    }

    void add(Event event, String where) {
        if (counts.merge(event, 1, Integer::sum) <= NAMED) {
            first.computeIfAbsent(event, _ -> new ArrayList<>()).add(where);
        }
    }

    boolean has(Event event) {
        return counts.containsKey(event);
    }

    List<String> sentences(String sheet, boolean warnings) {
        return first.entrySet().stream().filter(event -> event.getKey().warns == warnings).map(event -> {
            int count = counts.getOrDefault(event.getKey(), 0);
            var places = String.join(", ", event.getValue())
                    + (count > NAMED ? " and " + (count - NAMED) + " more" : "");
            if (event.getKey() == Event.CUT) {
                return (count == 1 ? "the cell " + places + " is" : "the cells " + places + " are")
                        + " cut to Excel's limit of 32,767 characters on the sheet " + sheet
                        + "; a .csv or .jsonl file has all of it";
            }
            return (warnings ? "sheet " : "Sheet ") + sheet + ": " + event.getKey().sentence.replace("%s", places);
        }).toList();
    }
}

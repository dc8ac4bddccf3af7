package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.Notes;
import io.claudeflow.swarm.tables.xlsx.Styles;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes values, colours and notes into the cells of one sheet. It keeps the formats, colours and notes that people have added. */
final class CellWriter {
    /** Excel refuses a workbook with a longer cell. */
    static final int MAX_CELL_CHARS = 32_767;
    /** Leaves room for the notes of headings, and of cells that people have changed. */
    private static final int MAX_NOTES = SourcesSheet.MAX_NOTES + 500;
    private static final int DIGEST_CHARS = 12;
    /** The beginning of each line of a note that names an earlier value of the cell. Later updates keep these lines. */
    private static final String TRACE = "Earlier value: ";
    private static final int MAX_TRACES = 10;
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern QUOTATION = Pattern.compile("(?ms)^(Found[^\\n]*?):\\s.*");

    private final Grid grid;
    private final Styles styles;
    private final Set<String> earlierNotes;
    private final boolean dropsQuotations;
    private final Map<Notes.At, Note> notes = new HashMap<>();
    private final Map<String, Boolean> dateFormats = new HashMap<>();
    private final Map<Notes.At, String> newTraces = new HashMap<>();
    private int lostNotes;
    private boolean lostTraces;

    /** If a sheet has too many notes, those with the highest rank are dropped. */
    private record Note(String text, int rank) {}

    CellWriter(FoundSheet found, Styles styles) {
        grid = found.grid();
        this.styles = styles;
        earlierNotes = Set.copyOf(found.written().notes());
        dropsQuotations = found.hasLostColumn();
    }

    static Value fitted(Value value) {
        var text = value.text();
        return text.length() <= MAX_CELL_CHARS
                ? value
                : Value.of(text.substring(0, text.offsetByCodePoints(MAX_CELL_CHARS, -1)) + "…");
    }

    static String digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, DIGEST_CHARS);
    }

    private static String digestOfNote(String text) {
        return digest(BLANKS.matcher(Value.of(text).normal().text()).replaceAll(""));
    }

    /** @param ownFormat whether the format belongs to the value, and therefore replaces the cell's format */
    void write(int row, int place, Draft.Content content, boolean ownFormat) {
        var cells = grid.row(row);
        var value = fitted(content.value());
        if (cells.value(place).sameAs(value) && !cells.hasFormula(place)) {
            return;
        }
        grid.set(cells, place, value);
        var format = styles.format(cells.style(place));
        if (value.kind() == Value.Kind.NUMBER && !format.equals(content.format())
                && (ownFormat || format.equals(CellValue.GENERAL) || isDate(format) != isDate(content.format()))) {
            cells.setStyle(place, styles.withFormat(cells.style(place), content.format()));
        }
    }

    private boolean isDate(String format) {
        return dateFormats.computeIfAbsent(format, _ -> new CellValue.Numeric(1, format).date().isPresent());
    }

    /** Returns the text of a value for a note. The format says whether a number is a date. */
    static String quoted(Value value, String format) {
        var text = value.kind() == Value.Kind.NUMBER
                ? new CellValue.Numeric(Double.parseDouble(value.text()), format).date().orElse(value.text())
                : value.text();
        return value.isEmpty() ? "nothing" : text;
    }

    /** Adds the cell's present value to its note. Call this before the cell gets a new value. */
    void trace(int row, int place) {
        var cells = grid.row(row);
        newTraces.put(new Notes.At(row, place), TRACE
                + BLANKS.matcher(quoted(cells.value(place), styles.format(cells.style(place)))).replaceAll(" "));
    }

    boolean has(int row, int place, Mark mark) {
        return styles.fill(grid.row(row).style(place)).equals(mark.colour());
    }

    void colour(int row, int place, Mark mark) {
        var cells = grid.row(row);
        var fill = styles.fill(cells.style(place));
        if (!fill.equals(mark.colour()) && Mark.isMark(fill)) {
            cells.setStyle(place, styles.withFill(cells.style(place), mark.colour()));
        }
    }

    void mark(int row, int place, Mark mark, String note) {
        colour(row, place, mark);
        if (!note.isEmpty()) {
            notes.put(new Notes.At(row, place), new Note(note, mark == Mark.NONE ? 1 : 0));
        }
    }

    void noteHeading(int row, int place, String note) {
        if (!note.isEmpty()) {
            notes.put(new Notes.At(row, place), new Note(note, 0));
        }
    }

    /** Returns the note that an earlier run has given a cell, without its earlier values. Empty: the cell has no such note. */
    String earlierNote(int row, int place) {
        var text = grid.notes().get(new Notes.At(row, place));
        return isOwn(text)
                ? kept(text.lines().filter(line -> !line.startsWith(TRACE)).collect(Collectors.joining("\n")))
                : "";
    }

    /** Returns the part of an earlier note that may stay. A note that quotes a whole line of a document may contain the value of a deleted column. */
    String kept(String note) {
        return dropsQuotations ? QUOTATION.matcher(note).replaceFirst("$1") : note;
    }

    private boolean isOwn(String note) {
        return !note.isEmpty() && earlierNotes.contains(digestOfNote(note));
    }

    /** Keeps the note that an earlier run has given a cell. */
    void keepNote(int row, int place) {
        var text = earlierNote(row, place);
        if (!text.isEmpty()) {
            notes.put(new Notes.At(row, place), new Note(text, has(row, place, Mark.NONE) ? 2 : 0));
        }
    }

    /**
     * Replaces the swarm's earlier notes, and returns the digests of the new notes.
     *
     * @param ownPlaces accepts the positions of the swarm's columns. The notes of a column that a person has emptied lose their earlier values
     */
    List<String> finish(IntPredicate ownPlaces) {
        var present = grid.notes();
        var traces = new HashMap<Notes.At, List<String>>();
        newTraces.forEach((cell, line) -> traces.put(cell, new ArrayList<>(List.of(line))));
        for (var cell : present.cells()) {
            var text = present.get(cell);
            if (isOwn(text)) {
                text.lines()
                        .filter(line -> line.startsWith(TRACE) && ownPlaces.test(cell.column()))
                        .forEach(line -> traces.computeIfAbsent(cell, _ -> new ArrayList<>()).add(line));
                present.set(cell, "");
            } else {
                notes.remove(cell);
                lostTraces |= traces.remove(cell) != null;
            }
        }
        traces.forEach((cell, lines) -> notes.merge(cell,
                new Note(lines.stream().limit(MAX_TRACES).collect(Collectors.joining("\n")), -1),
                (note, trace) -> new Note(note.text() + "\n" + trace.text(), trace.rank())));
        lostTraces |= traces.size() > MAX_NOTES;
        lostNotes = Math.max(0, notes.size() - MAX_NOTES);
        return notes.entrySet()
                .stream()
                .sorted(Comparator.<Map.Entry<Notes.At, Note>>comparingInt(note -> note.getValue().rank())
                        .thenComparingInt(note -> note.getKey().row()))
                .limit(MAX_NOTES)
                .map(note -> {
                    var text = fitted(Value.of(note.getValue().text())).text();
                    present.set(note.getKey(), text);
                    return digestOfNote(text);
                })
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether a replaced value could not be kept in a note, because its cell has a person's note, or the sheet has too many notes. */
    boolean hasLostTraces() {
        return lostTraces;
    }

    int lostNotes() {
        return lostNotes;
    }
}

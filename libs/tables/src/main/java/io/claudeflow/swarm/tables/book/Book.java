package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import io.claudeflow.swarm.tables.xlsx.Value;
import io.claudeflow.swarm.tables.xlsx.XlsxFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A workbook of the swarm, which is read once and written once. Its methods throw {@link NotUpdatableException}. */
public final class Book implements Closeable {
    /** The number of columns that the swarm adds to a sheet: for warnings, for confirmations and for row keys. */
    private static final int OWN_COLUMNS = 3;
    private static final Set<UpdateEvents.Event> TO_CHECK = Set.of(UpdateEvents.Event.OUTDATED,
            UpdateEvents.Event.FAILED,
            UpdateEvents.Event.DIFFERS, UpdateEvents.Event.OMITTED, UpdateEvents.Event.REPEATED);

    private final XlsxFile file;
    private final Written written;
    /** The sheets by their {@linkplain Draft#tab tabs}. A sheet that a person has deleted is absent. */
    private final Map<String, FoundSheet> found = new LinkedHashMap<>();
    private final Map<String, Written.Sheet> updated = new LinkedHashMap<>();
    private final List<String> notices = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private @Nullable String loss;
    private boolean toCheck;
    private TableRules rules;

    /**
     * The messages of an update.
     *
     * @param loss what the earlier file has and the new file lacks, which is a reason to keep a copy; null if nothing is lost
     * @param toCheck whether the update has marked rows to check, in addition to the rows that the drafts mark
     */
    public record Report(List<String> notices, List<String> warnings, @Nullable String loss, boolean toCheck) {}

    /**
     * A cell of an answer that a person has changed or confirmed, and that is not stored as a correction yet.
     *
     * @param value the cell's value; a date is a text in ISO 8601
     * @param withdrawn whether the person has removed the x that confirmed the cell's row
     * @param place the cell's sheet and address, for messages
     */
    public record Edit(String item, Subject subject, String path, Value value, boolean changed, boolean withdrawn,
            String place) {}

    private Book(XlsxFile file, Written written) {
        this.file = file;
        this.written = written;
        rules = written.rules();
        written.sheets().forEach(sheet -> FoundSheet.in(file, sheet).ifPresent(one -> found.put(sheet.tab(), one)));
    }

    public static Book blank() {
        return new Book(XlsxFile.blank(), new Written(List.of(), TableRules.NONE));
    }

    /** @param heap how many bytes of the heap the workbook may take */
    public static Book open(Path path, long heap) throws IOException {
        var file = XlsxFile.open(path, heap);
        try {
            var written = WrittenSheet.read(file);
            if (file.countsDatesFrom1904()) {
                throw new NotUpdatableException("it counts its dates from 1904");
            }
            return new Book(file, written);
        } catch (RuntimeException e) {
            file.close();
            throw e;
        }
    }

    public List<Edit> edits(Consumer<String> doubts) {
        var edits = new ArrayList<Edit>();
        // Several rows can show the same value. The value stays confirmed as long as one of these rows is confirmed.
        var inQuestion = found.values()
                .stream()
                .flatMap(sheet -> IntStream.range(0, sheet.written().rows().size())
                        .filter(sheet::isWithdrawn)
                        .mapToObj(at -> sheet.written().rows().get(at).subject().content()))
                .collect(Collectors.toSet());
        for (var sheet : found.values()) {
            var unclear = new UpdateEvents();
            for (int at = 0; sheet.written().takesEdits() && at < sheet.written().rows().size(); at++) {
                if (sheet.rowPlace(at) >= 0 && sheet.written().rows().get(at).answered()) {
                    addEdits(sheet, at, inQuestion.contains(sheet.written().rows().get(at).subject().content()), edits);
                    if (!sheet.confirmation(at).isEmpty() && !sheet.isConfirmed(at)) {
                        unclear.add(UpdateEvents.Event.UNCLEAR, "row " + (sheet.rowPlace(at) + 1));
                    }
                }
            }
            unclear.sentences(sheet.grid().name(), true).forEach(doubts);
        }
        return edits;
    }

    private void addEdits(FoundSheet sheet, int at, boolean confirmsAgain, List<Edit> edits) {
        var row = sheet.written().rows().get(at);
        int index = sheet.rowPlace(at);
        var cells = sheet.grid().row(index);
        boolean confirms = sheet.isConfirmed(at) && (confirmsAgain || !row.confirmed());
        boolean withdraws = sheet.isWithdrawn(at);
        var item = sheet.item(at);
        for (int column = 0; column < sheet.written().columns().size(); column++) {
            var own = sheet.written().columns().get(column);
            int place = sheet.columnPlace(column);
            var typed = own.role() == Column.Role.ANSWER ? sheet.typed(at, column) : null;
            var value = cells.value(place);
            boolean changed = typed != null && typed.state() == Written.State.UNSTORED;
            boolean offered = changed
                    || (confirms || withdraws) && (typed == null || typed.state() == Written.State.STORED)
                            && place >= 0 && own.isConfirmable() && !sheet.written().removed().contains(own.id());
            // An error, a formula without a result, a shortened text and the covered part of merged cells do not count as values.
            if (offered && value.kind() != Value.Kind.ERROR && value.text().length() < CellWriter.MAX_CELL_CHARS - 1
                    && !(value.isEmpty() && (cells.hasFormula(place) || sheet.grid().isMerged(index, place)))) {
                edits.add(new Edit(item, row.subject(), own.path(), dated(value, cells.style(place)),
                        changed, withdraws && !changed, sheet.grid().name() + "!" + Grid.address(index, place)));
            }
        }
    }

    /** Returns the values of the answers in the rows with these contents, as edits that change nothing. */
    public List<Edit> shown(Set<String> contents) {
        var cells = new ArrayList<Edit>();
        for (var sheet : found.values()) {
            for (int at = 0; sheet.written().takesEdits() && at < sheet.written().rows().size(); at++) {
                var subject = sheet.written().rows().get(at).subject();
                int index = sheet.rowPlace(at);
                if (index < 0 || !contents.contains(subject.content())) {
                    continue;
                }
                var item = sheet.item(at);
                for (int column = 0; column < sheet.written().columns().size(); column++) {
                    var own = sheet.written().columns().get(column);
                    int place = sheet.columnPlace(column);
                    if (place >= 0 && own.isConfirmable()) {
                        cells.add(
                                new Edit(item, subject, own.path(), sheet.grid().row(index).value(place), false, false,
                                        sheet.grid().name() + "!" + Grid.address(index, place)));
                    }
                }
            }
        }
        return cells;
    }

    /** Returns the answers that the sheets show for the items with other contents than these. */
    public List<EarlierAnswer> answersExcept(Set<String> contents) {
        var answers = new LinkedHashMap<Integer, EarlierAnswer.Builder>();
        for (var sheet : found.values()) {
            for (int at = 0; sheet.written().takesEdits() && at < sheet.written().rows().size(); at++) {
                var row = sheet.written().rows().get(at);
                var content = row.subject().content();
                if (sheet.rowPlace(at) < 0 || !row.answered() || content.isEmpty() || contents.contains(content)) {
                    continue;
                }
                int recorded = at;
                var answer = answers.computeIfAbsent(row.owner(),
                        _ -> new EarlierAnswer.Builder(sheet.item(recorded), content));
                var cells = sheet.grid().row(sheet.rowPlace(at));
                for (int column = 0; column < sheet.written().columns().size(); column++) {
                    var own = sheet.written().columns().get(column);
                    int place = sheet.columnPlace(column);
                    if (place >= 0 && own.isConfirmable()) {
                        answer.add(row.subject(), own.path(), dated(cells.value(place), cells.style(place)));
                    }
                }
            }
        }
        return answers.values().stream().map(EarlierAnswer.Builder::build).toList();
    }

    /** Returns the digests of the items, in the order in which they were written. */
    public List<String> contents() {
        return found.values()
                .stream()
                .filter(sheet -> sheet.written().takesEdits())
                .flatMap(sheet -> sheet.written().rows().stream())
                .map(row -> row.subject().content())
                .filter(content -> !content.isEmpty())
                .distinct()
                .toList();
    }

    public TableRules rules() {
        return rules;
    }

    /** Replaces the rules that the workbook keeps. */
    public void keep(TableRules others) {
        rules = others;
    }

    private Value dated(Value value, int style) {
        return value.kind() != Value.Kind.NUMBER
                ? value
                : new CellValue.Numeric(Double.parseDouble(value.text()), file.styles().format(style)).date()
                        .map(day -> Value.of(day.replace(' ', 'T')))
                        .orElseGet(value::normal);
    }

    /** Writes the workbook with the sheets of this run, and leaves the stream open. */
    public Report write(List<Draft> drafts, StoreState store, OutputStream out) throws IOException {
        if (drafts.stream()
                .anyMatch(draft -> draft.lines().size() >= Grid.MAX_ROWS
                        || draft.columns().size() > Grid.MAX_COLUMNS - OWN_COLUMNS)) {
            throw new IOException(
                    "Excel takes at most 1,048,575 rows and 16,384 columns, so this table needs a .csv or .jsonl file");
        }
        requireSameRows(drafts.getFirst());
        var owners = new ItemNumbers(written, drafts.getFirst(), store);
        var sources = new ArrayList<Draft>();
        for (var draft : drafts) {
            var tab = SourcesSheet.tab(draft, updated.isEmpty());
            if (drafts.stream().noneMatch(other -> other.tab().equals(tab))
                    && (found.containsKey(tab) || SourcesSheet.isNeeded(draft))) {
                update(SourcesSheet.withFewerNotes(draft), owners, store,
                        "The sheet " + tab
                                + " says where each value was found, because so many notes would make this workbook slow.");
                var deleted = Objects.requireNonNull(updated.get(draft.tab())).removedValues();
                Optional.ofNullable(found.get(tab)).ifPresent(sheet -> sheet.erase(deleted));
                sources.add(SourcesSheet.of(draft, tab, deleted));
            } else {
                update(draft, owners, store, "");
            }
        }
        sources.forEach(draft -> update(draft, owners, store, ""));
        found.forEach((tab, sheet) -> {
            if (updated.putIfAbsent(tab, sheet.written()) == null) {
                var events = new UpdateEvents();
                events.add(UpdateEvents.Event.OLD_SHEET, "");
                warnings.addAll(events.sentences(sheet.grid().name(), true));
            }
        });
        WrittenSheet.write(new Written(List.copyOf(updated.values()), rules), file);
        file.write(out);
        return new Report(notices, warnings,
                file.isSignedOrTracked() ? "its signature or its tracked changes no longer fit" : loss, toCheck);
    }

    /** Refuses to merge a sheet that has a row for each item with a draft that has a row for each element of a list, and the reverse. */
    private void requireSameRows(Draft draft) {
        for (var first : written.sheets().stream().limit(1).toList()) {
            var before = first.list();
            var now = Written.listOf(draft.columns());
            boolean differ = before.isEmpty() || now.isEmpty()
                    ? hasWhole(first.columns(), now) || hasWhole(draft.columns(), before)
                            || hasMovedColumn(first.columns(), draft.columns())
                    : !before.equals(now);
            if (differ) {
                throw new NotUpdatableException("its rows come from another choice of --explode or --split");
            }
        }
    }

    private static boolean hasMovedColumn(List<Column> before, List<Column> now) {
        var indexes = Column.indexes(now);
        return before.stream().anyMatch(column -> {
            var at = indexes.get(column.id());
            return at != null && !now.get(at).list().equals(column.list());
        });
    }

    /** Whether one of the columns shows the whole list as JSON. That is not the case if the list is only empty or absent. */
    private static boolean hasWhole(List<Column> columns, String list) {
        return !list.isEmpty()
                && columns.stream().anyMatch(column -> column.nested() && list.startsWith(column.path() + "/"));
    }

    private void update(Draft draft, ItemNumbers owners, StoreState store, String headerNote) {
        var events = new UpdateEvents();
        var sheet = found.get(draft.tab());
        if (sheet == null) {
            sheet = FoundSheet.added(file, draft);
            if (!written.sheets().isEmpty()) {
                events.add(UpdateEvents.Event.NEW_SHEET, "");
            }
        }
        var update = new SheetUpdate(file, sheet, draft, owners, events, store);
        updated.put(draft.tab(), update.apply(headerNote));
        if (draft.takesEdits()) {
            notices.addAll(events.sentences(sheet.grid().name(), false));
            warnings.addAll(events.sentences(sheet.grid().name(), true));
        }
        toCheck |= draft.takesEdits() && TO_CHECK.stream().anyMatch(events::has);
        if (events.has(UpdateEvents.Event.REVERTED)) {
            loss = "it has corrections that the swarm no longer has";
        } else if (update.hasLostTraces()) {
            loss = "it has replaced values for which their cells have no room in a note";
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.tables.xlsx.NotUpdatableException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives each item of a run the number that identifies it in the workbook, which is called its owner number. A document is recognized by its content, and
 * an input row by its cells. A document with a known name and another content is a new item, because next month's invoice cannot be told from a new
 * version of this month's invoice. Pure.
 */
final class ItemNumbers {
    private final Map<Integer, Integer> ofRun = new HashMap<>();
    /** The first line of each item of the run. */
    private final Map<Integer, Draft.Line> present = new HashMap<>();
    /** The recorded documents that the run lacks, although it has their names or their contents. */
    private final Map<Integer, RowState> absent = new HashMap<>();
    private final Set<Integer> newlySuperseded = new HashSet<>();

    /** Throws NotUpdatableException if the workbook has another kind of items. */
    ItemNumbers(Written written, Draft first, StoreState store) {
        var lines = new LinkedHashMap<Integer, Integer>();
        for (int at = 0; at < first.lines().size(); at++) {
            lines.putIfAbsent(first.lines().get(at).run(), at);
        }
        if (!written.sheets().isEmpty()) {
            recognize(written.sheets().getFirst(), first, lines, store.ofModel() && !first.itemsAreRows());
        }
        int next = written.sheets()
                .stream()
                .flatMap(sheet -> sheet.rows().stream())
                .mapToInt(Written.Row::owner)
                .max()
                .orElse(0);
        for (var line : lines.entrySet()) {
            if (!ofRun.containsKey(line.getKey())) {
                next++;
                ofRun.put(line.getKey(), next);
            }
            present.put(of(line.getKey()), first.lines().get(line.getValue()));
        }
    }

    private void recognize(Written.Sheet sheet, Draft draft, Map<Integer, Integer> lines, boolean areDocuments) {
        var oldIndexes = Column.indexes(sheet.columns());
        var common = IntStream.range(0, draft.columns().size())
                .filter(at -> draft.columns().get(at).role() == Column.Role.ITEM
                        && oldIndexes.containsKey(draft.columns().get(at).id()))
                .toArray();
        if (common.length == 0) {
            throw new NotUpdatableException("it has a table of other items, with none of the columns that name these");
        }
        var old = IntStream.of(common).map(at -> oldIndexes.getOrDefault(draft.columns().get(at).id(), -1)).toArray();
        var rows = new LinkedHashMap<Integer, Integer>();
        for (int at = 0; at < sheet.rows().size(); at++) {
            rows.putIfAbsent(sheet.rows().get(at).owner(), at);
        }
        IntFunction<List<?>> newName = at -> {
            var cells = draft.cells().apply(at);
            return IntStream.of(common)
                    .mapToObj(column -> Digest.of(CellWriter.fitted(cells.get(column).value())))
                    .toList();
        };
        IntFunction<List<?>> oldName = at -> IntStream.of(old).mapToObj(sheet.rows().get(at)::value).toList();
        IntFunction<String> newContent = at -> draft.lines().get(at).subject().content();
        IntFunction<String> oldContent = at -> sheet.rows().get(at).subject().content();
        var answered = sheet.rows()
                .stream()
                .filter(Written.Row::answered)
                .map(Written.Row::owner)
                .collect(Collectors.toSet());
        var pairs = new Pairs(lines.values().stream().mapToInt(at -> at), rows.values().stream().mapToInt(at -> at));
        pairs.byKey(at -> List.of(newName.apply(at), newContent.apply(at)),
                at -> List.of(oldName.apply(at), oldContent.apply(at)));
        // If numbered files get new numbers, what a person has added to a row has to follow its document.
        pairs.byKey(at -> known(newContent.apply(at)), at -> known(oldContent.apply(at)));
        pairs.byKey(newName,
                at -> areDocuments && !oldContent.apply(at).isEmpty() && answered.contains(sheet.rows().get(at).owner())
                        ? List.of()
                        : oldName.apply(at));
        pairs.byKey(at -> newContent.apply(at).isEmpty() ? newName.apply(at) : List.of(), oldName);
        pairs.rightOfLeft().forEach((line, row) -> {
            ofRun.put(draft.lines().get(line).run(), sheet.rows().get(row).owner());
            rows.remove(sheet.rows().get(row).owner());
        });
        if (!areDocuments || rows.isEmpty()) {
            return;
        }
        var contents = new HashSet<String>();
        var isNewByName = new HashMap<List<?>, Boolean>();
        lines.forEach((run, at) -> {
            contents.add(newContent.apply(at));
            isNewByName.put(newName.apply(at), !ofRun.containsKey(run));
        });
        rows.forEach((owner, at) -> {
            var isNew = isNewByName.get(oldName.apply(at));
            if (!oldContent.apply(at).isEmpty() && contents.contains(oldContent.apply(at))) {
                absent.put(owner, RowState.REPEATED);
            } else if (isNew != null) {
                absent.put(owner, RowState.SUPERSEDED);
                if (isNew) {
                    newlySuperseded.add(owner);
                }
            }
        });
    }

    private static List<String> known(String content) {
        return content.isEmpty() ? List.of() : List.of(content);
    }

    int of(int run) {
        return Objects.requireNonNull(ofRun.get(run));
    }

    boolean isPresent(int owner) {
        return present.containsKey(owner);
    }

    boolean hasFailed(int owner) {
        var line = present.get(owner);
        return line != null && line.failed();
    }

    /** Returns the digest of an item's content; empty if the run does not have the item, or does not know its content. */
    String content(int owner) {
        var line = present.get(owner);
        return line == null ? "" : line.subject().content();
    }

    /** Returns why the run lacks an item that is not {@link #isPresent present}. */
    RowState stateOfAbsent(int owner) {
        return absent.getOrDefault(owner, RowState.GONE);
    }

    /** Whether this run adds a document with the name of that item. */
    boolean isNewlySuperseded(int owner) {
        return newlySuperseded.contains(owner);
    }
}

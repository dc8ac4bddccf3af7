package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.tables.xlsx.Grid;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the swarm's rows in a sheet that a person may have sorted, and in which rows may have been copied, inserted or deleted. The hidden row keys are
 * trusted only if all unchanged rows still have their own keys, because a sort may have left the key column out.
 */
final class RowPlaces {
    private final Written.Sheet written;
    private final Grid grid;
    private final int header;
    private final int[] places;
    private final int[] data;
    private final int[] items;
    private final int[] keys;

    /** @param places the positions of the recorded columns in the sheet */
    RowPlaces(Written.Sheet written, Grid grid, int header, int[] places) {
        this.written = written;
        this.grid = grid;
        this.header = header;
        this.places = places;
        data = columns(Column::isData);
        items = columns(column -> column.role() == Column.Role.ITEM);
        keys = columns(column -> column.role() == Column.Role.KEY);
    }

    private int[] columns(Predicate<Column> wanted) {
        return IntStream.range(0, places.length)
                .filter(at -> places[at] >= 0 && wanted.test(written.columns().get(at))
                        && !written.removed().contains(written.columns().get(at).id()))
                .toArray();
    }

    private IntFunction<List<Digest>> present(int[] columns) {
        return at -> {
            var row = grid.row(at);
            return IntStream.of(columns).mapToObj(column -> Digest.of(row.value(places[column]))).toList();
        };
    }

    private IntFunction<List<Digest>> recorded(int[] columns) {
        return at -> IntStream.of(columns).mapToObj(written.rows().get(at)::shown).toList();
    }

    private boolean hasKey(int row) {
        return present(keys).apply(row).stream().anyMatch(key -> !key.isEmpty());
    }

    /** Returns the index of the recorded row for each row of the sheet that has one. */
    Map<Integer, Integer> find() {
        var pairs = new Pairs(
                grid.rows()
                        .tailMap(header, false)
                        .entrySet()
                        .stream()
                        .filter(row -> IntStream.of(data).anyMatch(column -> !row.getValue().isBlank(places[column])))
                        .mapToInt(Map.Entry::getKey),
                IntStream.range(0, written.rows().size()));
        pairs.byKey(present(keys)::apply, recorded(keys)::apply, (row, at) -> same(data, row, at));
        int inPlace = pairs.rightOfLeft().size();
        pairs.byKey(row -> hasKey(row) ? present(data).apply(row) : List.of(), at -> kept(at, recorded(data)));
        boolean keysHold = keys.length > 0 && pairs.rightOfLeft().size() == inPlace;
        if (keysHold) {
            pairs.byKey(present(keys)::apply, recorded(keys)::apply, (row, at) -> same(items, row, at));
        }
        pairs.byKey(present(data)::apply, at -> kept(at, recorded(data)));
        pairByItem(pairs, keysHold);
        if (keysHold) {
            pairs.byKey(present(keys)::apply, recorded(keys)::apply,
                    (row, at) -> Pairs.likeness(present(data).apply(row), recorded(data).apply(at)) >= 0.5);
        }
        return pairs.rightOfLeft();
    }

    private void pairByItem(Pairs pairs, boolean keysHold) {
        var list = written.list();
        var own = columns(column -> column.role() == Column.Role.ROW_NUMBER || column.role() == Column.Role.POSITION
                || column.role() == Column.Role.ANSWER && column.list().equals(list));
        // If the keys are trusted, a person has added each row without a key, for example for a line that the model has missed.
        pairs.byLikeness(row -> keysHold && !hasKey(row) ? List.of() : List.of(present(items).apply(row)), present(own),
                at -> kept(at, one -> List.of(recorded(items).apply(one))), recorded(own));
        pairs.byKey(present(items)::apply,
                at -> written.rows().get(at).subject().element().isEmpty() ? kept(at, recorded(items)) : List.of());
    }

    /** Returns no key for a row that a person had deleted, so that only its hidden row key can identify it again. */
    private List<?> kept(int at, IntFunction<? extends List<?>> key) {
        return written.rows().get(at).deleted() ? List.of() : key.apply(at);
    }

    private boolean same(int[] columns, int row, int at) {
        return present(columns).apply(row).equals(recorded(columns).apply(at));
    }
}

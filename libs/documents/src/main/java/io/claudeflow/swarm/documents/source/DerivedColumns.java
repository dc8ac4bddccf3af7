package io.claudeflow.swarm.documents.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the columns of a table that have labels which the model has derived and not copied, such as a period or a mood. A mark on each of their cells
 * would hide the few marks that matter. Only texts that repeat count as labels. Numbers, dates and texts that differ keep their marks, because nothing
 * tells them from those of a model that is always wrong. So do all values of an item whose other values are mostly not found either.
 */
public final class DerivedColumns {
    private static final int MIN_VALUES = 10;
    /** "Nearly none" is at most one of this many. */
    private static final int NEARLY_NONE = 10;
    /** Texts are labels if each occurs this often on average. */
    private static final int LABEL_REPEATS = 5;

    private final List<Item> items;
    private final Set<Cell> derived = Collections.newSetFromMap(new IdentityHashMap<>());

    /**
     * An answer that was looked up, with its values by their JSON pointers.
     *
     * @param found a value that is in neither set, as one with a doubt is, counts against a derived column
     */
    public record Item(String name, JsonNode answer, Set<String> found, Set<String> missing) {}

    /** @param unmarked the pointers of the values that were not found, by the index of their item */
    public record Column(String warning, Map<Integer, List<String>> unmarked) {}

    /** @param path the pointer with a star in place of each index */
    private record Cell(int item, String pointer, String path, List<Term> terms, boolean missing) {
        /** A label has the same name in the elements of all lists. */
        String name() {
            return path.contains("/*/") && !path.endsWith("/*") ? path.substring(path.lastIndexOf("/*/")) : path;
        }
    }

    private DerivedColumns(List<Item> items) {
        this.items = items;
    }

    public static List<Column> of(List<Item> items) {
        return items.stream().mapToInt(item -> item.missing().size()).sum() < LABEL_REPEATS
                ? List.of()
                : new DerivedColumns(items).columns();
    }

    private List<Column> columns() {
        var cells = new ArrayList<Cell>();
        for (int at = 0; at < items.size(); at++) {
            for (var value : AnswerValues.of(items.get(at).answer(), MissingNode.getInstance())) {
                cells.add(new Cell(at, value.pointer(), AnswerValues.starred(value.pointer()), value.terms(),
                        items.get(at).missing().contains(value.pointer())));
            }
        }
        var groups = new ArrayList<>(take(cells, Cell::name, DerivedColumns::isDerived));
        groups.addAll(take(cells, Cell::path, column -> isDerived(column) || isConstant(column)));
        var labels = take(cells, cell -> cell.item() + cell.name(), DerivedColumns::isDerived);
        var foundElsewhere = cells.stream()
                .filter(cell -> !derived.contains(cell))
                .collect(Collectors.groupingBy(Cell::item, Collectors.summingInt(
                        cell -> cell.missing()
                                ? -1
                                : items.get(cell.item()).found().contains(cell.pointer()) ? 1 : 0)));
        Predicate<Cell> unmarked = cell -> cell.missing() && foundElsewhere.getOrDefault(cell.item(), 0) > 0;
        // If most columns seem derived, the model or the text is at fault.
        long others = cells.stream().filter(cell -> !derived.contains(cell)).map(Cell::name).distinct().count();
        if (derived.stream().map(Cell::name).distinct().count() > others) {
            return List.of();
        }
        return Stream
                .concat(groups.stream().map(column -> column(column, "", unmarked)),
                        grouped(labels.stream().flatMap(List::stream), Cell::name)
                                .map(column -> column(column, where(column), unmarked)))
                .filter(column -> !column.unmarked().isEmpty())
                .toList();
    }

    private static Stream<List<Cell>> grouped(Stream<Cell> cells, Function<Cell, String> key) {
        return cells.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values().stream();
    }

    /** Returns the groups of the remaining cells that pass the test, and notes their cells as derived. */
    private List<List<Cell>> take(List<Cell> cells, Function<Cell, String> key, Predicate<List<Cell>> test) {
        var columns = grouped(cells.stream().filter(cell -> !derived.contains(cell)), key).filter(test).toList();
        columns.forEach(derived::addAll);
        return columns;
    }

    /** The items count too, because one long and wrong list must not outvote many short and right ones. */
    private static boolean isDerived(List<Cell> column) {
        var byItem = column.stream().collect(Collectors.groupingBy(Cell::item)).values();
        return column.size() >= MIN_VALUES && isNearlyAll(column, Cell::missing)
                && isNearlyAll(byItem, cells -> 2 * cells.stream().filter(Cell::missing).count() >= cells.size())
                && isLabel(column);
    }

    private static <T> boolean isNearlyAll(Collection<T> all, Predicate<T> test) {
        return NEARLY_NONE * all.stream().filter(test.negate()).count() <= all.size();
    }

    /** A text that all documents share, such as the name in their logo, is one thing to check and not one for each row. */
    private static boolean isConstant(List<Cell> column) {
        return column.stream().allMatch(Cell::missing) && isLabel(column)
                && column.stream().map(Cell::item).distinct().count() >= LABEL_REPEATS;
    }

    private static boolean isLabel(List<Cell> column) {
        return column.stream().allMatch(cell -> cell.terms().getFirst() instanceof Term.Words)
                && LABEL_REPEATS * column.stream().map(Cell::terms).distinct().count() <= column.size();
    }

    private String where(List<Cell> cells) {
        long further = cells.stream().map(Cell::item).distinct().count() - 1;
        return " in " + items.get(cells.getFirst().item()).name() + (further == 0 ? "" : " and " + further + " more");
    }

    private static Column column(List<Cell> cells, String where, Predicate<Cell> unmarked) {
        var first = cells.getFirst();
        var path = cells.stream().allMatch(cell -> cell.path().equals(first.path())) ? first.path() : first.name();
        return new Column(cells.stream().filter(Cell::missing).count() + " of the " + cells.size() + " values of "
                + CheckWarning.name(path.replace("/*", "")) + where
                + " were not found, so the model has derived them or gets them all wrong; their cells are not marked, so check a few",
                cells.stream()
                        .filter(unmarked)
                        .collect(Collectors.groupingBy(Cell::item,
                                Collectors.mapping(Cell::pointer, Collectors.toList()))));
    }
}

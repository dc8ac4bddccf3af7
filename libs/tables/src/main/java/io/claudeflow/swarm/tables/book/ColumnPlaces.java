package io.claudeflow.swarm.tables.book;

import io.claudeflow.swarm.tables.xlsx.Grid;
import io.claudeflow.swarm.tables.xlsx.Row;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the swarm's columns in a sheet whose columns a person may have moved, renamed or deleted: by their headings, or else by their values. */
final class ColumnPlaces {
    /** The headings are searched in this many rows, because a person may have put a title above the table. */
    static final int MAX_TITLE_ROWS = 100;
    private static final int SAMPLE_ROWS = 200;
    /** If a column has fewer values than this, and all of them differ from the record, a person may simply have corrected them all. */
    private static final int MANY_VALUES = 3;
    private static final double RENAMED = 0.5;

    private final Written.Sheet written;
    private final Row headings;
    private final List<Row> sample;
    private final List<Written.Row> rows;
    private final int width;
    private final Map<String, List<Integer>> placesOfHeadings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    /** The sampled cells that are not blank, by the position of their column. A formula counts as an empty value. */
    private final List<List<Digest>> sampled;

    private record Candidate(int column, int place, double score) {}

    ColumnPlaces(Written.Sheet written, Grid grid, int header) {
        this.written = written;
        headings = grid.row(header);
        sample = grid.rows().tailMap(header, false).values().stream().limit(SAMPLE_ROWS).toList();
        rows = written.rows().stream().filter(row -> !row.deleted()).toList();
        width = sample.stream().mapToInt(Row::width).reduce(headings.width(), Math::max);
        for (int place = 0; place < width; place++) {
            placesOfHeadings.computeIfAbsent(heading(headings, place), _ -> new ArrayList<>(1)).add(place);
        }
        sampled = IntStream.range(0, width)
                .mapToObj(place -> sample.stream()
                        .filter(row -> !row.isBlank(place))
                        .map(row -> row.hasFormula(place) ? Digest.EMPTY : Digest.of(row.value(place)))
                        .toList())
                .toList();
    }

    /** Returns the row that has the most of the recorded headings, if it has at least one. */
    static Optional<Integer> header(Written.Sheet written, Grid grid) {
        return grid.rows()
                .entrySet()
                .stream()
                .limit(MAX_TITLE_ROWS)
                .filter(row -> known(written, row.getValue()) > 0)
                .min(Comparator.comparingLong(row -> -known(written, row.getValue())))
                .map(Map.Entry::getKey);
    }

    private static long known(Written.Sheet written, Row row) {
        var texts = IntStream.range(0, row.width()).mapToObj(place -> heading(row, place)).collect(Collectors.toSet());
        return written.columns()
                .stream()
                .map(column -> normal(column.heading()))
                .filter(text -> !text.isEmpty() && texts.contains(text))
                .count();
    }

    static String heading(Row row, int place) {
        return row.value(place).normal().text();
    }

    private static String normal(String heading) {
        return Value.of(heading).normal().text();
    }

    /** Returns the position of each recorded column in the sheet, or -1 if the sheet lacks the column. */
    int[] find() {
        var candidates = new ArrayList<Candidate>();
        for (int column = 0; column < written.columns().size(); column++) {
            addCandidates(column, candidates);
        }
        candidates.sort(Comparator.comparingDouble(candidate -> -candidate.score()));
        var places = new int[written.columns().size()];
        Arrays.fill(places, -1);
        var taken = new HashSet<Integer>();
        for (var candidate : candidates) {
            if (places[candidate.column()] < 0 && taken.add(candidate.place())) {
                places[candidate.column()] = candidate.place();
            }
        }
        return places;
    }

    private void addCandidates(int column, List<Candidate> candidates) {
        var own = written.columns().get(column);
        var name = normal(own.heading());
        boolean removed = written.removed().contains(own.id());
        var values = rows.stream()
                .map(row -> row.shown(column))
                .filter(value -> !removed && !value.isEmpty())
                .toList();
        var distinct = Set.copyOf(values);
        double expected = values.size() * Math.min(1, (double) sample.size() / Math.max(1, rows.size()));
        boolean sure = false;
        for (int place : placesOfHeadings.getOrDefault(name, List.of())) {
            double overlap = overlap(place, distinct, expected);
            // A person may have renamed the column, and given its name to a new one.
            boolean doubtful = overlap == 0 && (values.size() >= MANY_VALUES || name.isEmpty());
            if (!doubtful || !name.isEmpty() || values.isEmpty() && place == column) {
                candidates.add(new Candidate(column, place, doubtful ? RENAMED : 2 + overlap));
            }
            sure |= !doubtful;
        }
        for (int place = 0; place < width && !sure && !values.isEmpty(); place++) {
            double overlap = overlap(place, distinct, expected);
            if (overlap >= RENAMED && !written.otherHeadings().contains(heading(headings, place))) {
                candidates.add(new Candidate(column, place, 1 + overlap));
            }
        }
    }

    /** Returns the fraction of the values in the column at this position that the recorded column has too. */
    private double overlap(int place, Set<Digest> values, double expected) {
        var present = sampled.get(place);
        return present.stream().filter(values::contains).count()
                / Math.max(1, Math.max(expected, present.size()));
    }
}

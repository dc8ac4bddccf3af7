package io.claudeflow.swarm.tables.series;

import io.claudeflow.swarm.tables.table.CsvTable;
import io.claudeflow.swarm.tables.table.Dates;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The columns of a table as series: in the order of time, at equal steps, and with the gaps filled. */
public final class SeriesFile {
    private static final Pattern TIME_NAME = Pattern
            .compile("(?i)date|datum|day|ds|t|ts|time|date_?time|timestamp|year|month|week|hour|step|index");
    /** A column with such a name may hold a spreadsheet's numbers of days. */
    private static final Pattern DATE_NAME = Pattern.compile("(?i)date|datum|day|ds|month|date_?time|timestamp");

    private final CsvTable table;
    /** The column with the times, or -1. */
    private final int timeColumn;
    private final TimeAxis axis;
    /** The step of each row. */
    private final int[] steps;

    /**
    * @param values one for each step of the axis
    * @param filledIn whether the file has no value for that step
    */
    public record Series(String name, TimeAxis axis, double[] values, IntPredicate filledIn) {}

    /** Throws Invalid. */
    public SeriesFile(CsvTable table) {
        this.table = table;
        timeColumn = timeColumn(table);
        if (timeColumn < 0 || table.size() < 2) {
            axis = TimeAxis.COUNTED;
            steps = IntStream.range(0, table.size()).toArray();
            return;
        }
        var seconds = seconds();
        var unit = seconds.map(TimeAxis.Unit::of).orElse(TimeAxis.Unit.NUMBER);
        var positions = seconds.map(times -> Arrays.stream(times).map(unit::position).toArray())
                .orElseGet(() -> table.numbers(timeColumn));
        requireOnePeriod(positions);
        var grid = TimeGrid.of(positions);
        axis = new TimeAxis(unit, grid.first(), grid.stride());
        steps = grid.steps();
        if (grid.moved() > 0) {
            table.notice("rows with uneven times that are moved to the nearest of the steps " + axis.label(0) + ", "
                    + axis.label(1) + " and so on: " + grid.moved());
        }
        long merged = steps.length - Arrays.stream(steps).distinct().count();
        if (merged > 0) {
            requireOneSeries(merged);
            table.notice("rows that share a step with another one, which gets their mean: " + merged);
        }
    }

    /** The mean of several hosts would hide what happens to each. */
    private void requireOneSeries(long merged) {
        for (int column : table.columns().filter(one -> one != timeColumn && !table.hasNumbers(one)).toArray()) {
            long names = IntStream.range(0, steps.length).mapToObj(row -> table.cell(row, column)).distinct().count();
            long apart = IntStream.range(0, steps.length)
                    .mapToObj(row -> steps[row] + " " + table.cell(row, column))
                    .distinct()
                    .count();
            if (2 * names <= steps.length && apart > 1.5 * (steps.length - merged)) {
                throw table.invalid("it has a series for each value of column " + table.name(column) + ", such as "
                        + table.examples(column) + "; choose one with --where " + table.name(column) + "=VALUE");
            }
        }
    }

    /** A wrong date far from the others would squeeze them into a few steps. */
    private void requireOnePeriod(double[] positions) {
        var order = IntStream.range(0, positions.length)
                .boxed()
                .sorted(Comparator.comparingDouble(row -> positions[row]))
                .toList();
        double span = positions[order.getLast()] - positions[order.getFirst()];
        if (Double.isNaN(span)) {
            throw table.invalid(order.getLast(), timeColumn, "is not a time");
        }
        for (int at = 1; at < order.size(); at++) {
            double gap = positions[order.get(at)] - positions[order.get(at - 1)];
            if (gap > 0.8 * span && gap < span) {
                throw table.invalid(order.get(at), timeColumn, "is so long after line " + table.line(order.get(at - 1))
                        + " that more than half of the series would be missing; correct it, or split the file there");
            }
        }
    }

    /** The first column of dates, or else a column of numbers that is named like a time, or counts the rows. */
    private static int timeColumn(CsvTable table) {
        var numbers = table.columns().filter(table::hasNumbers).toArray();
        return IntStream.concat(table.columns().filter(table::hasDates), numbers.length < 2
                ? IntStream.empty()
                : IntStream.concat(
                        IntStream.of(numbers).filter(column -> TIME_NAME.matcher(table.name(column)).matches()),
                        IntStream.of(numbers[0]).filter(column -> counts(table, column))))
                .findFirst()
                .orElse(-1);
    }

    private static boolean counts(CsvTable table, int column) {
        var values = table.numbers(column);
        return (values[0] == 0 || values[0] == 1) && values.length > 2
                && IntStream.range(1, values.length).allMatch(at -> values[at] == values[0] + at)
                || Dates.fromUnix(values).isPresent() && table.name(column).equals("1");
    }

    /** Empty if the times are plain numbers. */
    private Optional<double[]> seconds() {
        if (table.hasDates(timeColumn)) {
            return Optional.of(table.dates(timeColumn));
        }
        var numbers = table.numbers(timeColumn);
        return Dates.fromUnix(numbers)
                .or(() -> Dates.fromSpreadsheet(numbers)
                        .filter(_ -> DATE_NAME.matcher(table.name(timeColumn)).matches())
                        .map(times -> Arrays.stream(times).map(Math::rint).toArray()));
    }

    /** The series in that column, or in the only column of numbers. Throws Invalid. */
    public Series one(@Nullable String column) {
        if (column == null && valueColumns().count() > 1) {
            throw table.invalid("it has several columns of numbers: " + table.names(valueColumns())
                    + "; choose one with --column, or give --decimal comma if they are the parts of one number");
        }
        return all(column).getFirst();
    }

    /** The series in that column, or in all columns of numbers. Throws Invalid. */
    public List<Series> all(@Nullable String column) {
        var all = (column == null ? valueColumns() : IntStream.of(table.column("--column", column)))
                .mapToObj(this::series)
                .toList();
        if (all.isEmpty()) {
            throw table.invalid("it has no column of numbers");
        }
        return all;
    }

    private IntStream valueColumns() {
        return table.columns()
                .filter(column -> column != timeColumn && !table.unnamed(column) && table.hasNumbers(column));
    }

    private Series series(int column) {
        var given = table.numbers(column);
        var values = new double[Arrays.stream(steps).max().orElseThrow() + 1];
        var counts = new int[values.length];
        IntStream.range(0, given.length)
                .filter(row -> !Double.isNaN(given[row]))
                .forEach(row -> values[steps[row]] += (given[row] - values[steps[row]]) / ++counts[steps[row]]);
        table.unit(column)
                .ifPresent(unit -> table
                        .notice("the values of column " + table.name(column) + " are converted to " + unit));
        var known = IntStream.range(0, values.length).filter(step -> counts[step] > 0).toArray();
        for (int at = 1; at < known.length; at++) {
            int from = known[at - 1];
            int to = known[at];
            for (int step = from + 1; step < to; step++) {
                values[step] = values[from] + (values[to] - values[from]) * (step - from) / (to - from);
            }
        }
        var filled = Arrays.copyOfRange(values, known[0], known[known.length - 1] + 1);
        if (filled.length > known.length) {
            table.notice("missing values of column " + table.name(column) + " that are filled in by straight lines: "
                    + (filled.length - known.length));
        }
        return new Series(table.name(column),
                new TimeAxis(axis.unit(), axis.first() + known[0] * axis.stride(), axis.stride()), filled,
                step -> counts[known[0] + step] == 0);
    }
}

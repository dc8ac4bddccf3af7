package io.claudeflow.swarm.cli.csv;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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

    /** @param values one for each step of the axis */
    public record Series(String name, TimeAxis axis, double[] values) {}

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
        var order = IntStream.range(0, positions.length)
                .boxed()
                .sorted(Comparator.comparingDouble(row -> positions[row]))
                .toList();
        var distances = IntStream.range(1, order.size())
                .mapToDouble(at -> positions[order.get(at)] - positions[order.get(at - 1)])
                .toArray();
        double median = Arrays.stream(distances).sorted().toArray()[(distances.length - 1) / 2];
        axis = new TimeAxis(unit, positions[order.getFirst()], Math.round(median * 1e6) / 1e6);
        steps = new int[positions.length];
        for (int at = 1; at < order.size(); at++) {
            double distance = Math.rint(distances[at - 1] / axis.stride());
            int previous = order.get(at - 1);
            if (!(distance >= 1)) {
                throw table.invalid(order.get(at), timeColumn, "is missing, or in the same step as line "
                        + table.line(previous) + "; a series has one value per step");
            }
            if (steps[previous] + distance >= 2.0 * steps.length) {
                throw table.invalid(order.get(at), timeColumn,
                        "leaves more than half of the steps without a value; a series needs equal intervals");
            }
            steps[order.get(at)] = steps[previous] + (int) distance;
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
        Arrays.fill(values, Double.NaN);
        IntStream.range(0, given.length).forEach(row -> values[steps[row]] = given[row]);
        var known = IntStream.range(0, values.length).filter(step -> !Double.isNaN(values[step])).toArray();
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
                new TimeAxis(axis.unit(), axis.first() + known[0] * axis.stride(), axis.stride()), filled);
    }
}

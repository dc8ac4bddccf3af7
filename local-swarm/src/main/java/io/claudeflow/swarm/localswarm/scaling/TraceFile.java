package io.claudeflow.swarm.localswarm.scaling;

import io.claudeflow.swarm.autoscaler.simulation.Trace;
import io.claudeflow.swarm.tables.table.CsvTable;
import io.claudeflow.swarm.tables.table.Dates;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the steps of a trace from a table that has their arrival, and their duration or end. */
final class TraceFile {
    private static final Pattern ARRIVAL = Pattern
            .compile("(?i).*(arriv|timestamp|start|begin|submit|creat|date).*|time|t|ts");
    private static final Pattern DURATION = Pattern
            .compile("(?i).*(duration|dauer|run.?time|elapsed|took|latency|service).*|seconds");
    private static final Pattern END = Pattern.compile("(?i)(end|finish|complet).*");
    private static final Pattern UNIT = Pattern
            .compile("(?i).*[ _(\\[](ms|millis|milliseconds|min|minutes|h|hours)[)\\]]?");
    /** Seconds from 30,000 to 80,000 look like a spreadsheet's days. They are days if they differ by at most this much. */
    private static final int WEEK = 7;

    private final CsvTable table;

    private TraceFile(CsvTable table) {
        this.table = table;
    }

    /**
     * Throws Invalid.
     *
     * @param arrival the name or number of that column; null to find it
     * @param duration the same
     */
    public static Trace read(CsvTable table, @Nullable String arrival, @Nullable String duration) {
        var file = new TraceFile(table);
        int lasts = duration == null
                ? file.named(DURATION, -1).or(() -> file.named(END, -1)).orElse(-1)
                : table.column("--duration", duration);
        int arrives = arrival == null
                ? file.named(ARRIVAL, lasts).orElseGet(() -> file.unnamedArrival(lasts))
                : table.column("--arrival", arrival);
        return file.read(arrives, lasts < 0 ? file.remaining(arrives, 1).getFirst() : lasts);
    }

    private Optional<Integer> named(Pattern name, int taken) {
        return usable().filter(column -> column != taken && name.matcher(table.name(column)).matches())
                .boxed()
                .findFirst();
    }

    /** The column with dates or Unix times, or else the first one. */
    private int unnamedArrival(int taken) {
        var columns = remaining(taken, taken < 0 ? 2 : 1);
        return columns.stream()
                .filter(column -> table.hasDates(column) || Dates.fromUnix(table.numbers(column)).isPresent())
                .findFirst()
                .orElse(columns.getFirst());
    }

    private List<Integer> remaining(int taken, int expected) {
        var columns = usable().filter(column -> column != taken).boxed().toList();
        if (columns.size() != expected) {
            throw table.invalid("a trace needs the columns " + Trace.HEADER + ", and this has "
                    + table.names(table.columns()) + "; name them with --arrival and --duration");
        }
        return columns;
    }

    private IntStream usable() {
        return table.columns()
                .filter(column -> !table.unnamed(column) && (table.hasNumbers(column) || table.hasDates(column)));
    }

    private Trace read(int arrives, int lasts) {
        var arrivals = times(arrives);
        boolean ends = END.matcher(table.name(lasts)).matches();
        var durations = ends ? times(lasts) : table.hasDates(lasts) ? table.dates(lasts) : inSeconds(lasts);
        return Trace.of(IntStream.range(0, table.size()).mapToObj(row -> {
            double duration = durations[row] - (ends ? arrivals[row] : 0);
            if (Double.isNaN(arrivals[row])) {
                throw table.invalid(row, arrives, "is not a time");
            }
            if (!(duration >= 0 && duration <= Trace.MAX_SECONDS)) {
                throw table.invalid(row, lasts, "gives no duration from 0 s to 7 days");
            }
            return new Trace.Arrival(arrivals[row], duration);
        }).toList());
    }

    private double[] times(int column) {
        if (table.hasDates(column)) {
            return table.dates(column);
        }
        var numbers = table.numbers(column);
        var range = Arrays.stream(numbers).summaryStatistics();
        var days = Dates.fromSpreadsheet(numbers)
                .filter(_ -> range.getMax() - range.getMin() <= WEEK
                        // `swarm autoscale trace` writes seconds with three decimals.
                        && Arrays.stream(numbers)
                                .anyMatch(value -> Math.abs(value * 1e3 - Math.rint(value * 1e3)) > 1e-4));
        days.ifPresent(_ -> table.notice("column " + table.name(column) + " is read as a spreadsheet's dates"));
        return days.or(() -> Dates.fromUnix(numbers)).orElseGet(() -> inSeconds(column));
    }

    /** Numbers are seconds, unless the column's name ends with another unit. */
    private double[] inSeconds(int column) {
        var named = UNIT.matcher(table.name(column));
        double unit = switch (named.matches() && table.unit(column).isEmpty()
                ? named.group(1).toLowerCase(Locale.ROOT)
                : "s") {
            case "ms", "millis", "milliseconds" -> 1e-3;
            case "min", "minutes" -> 60;
            case "h", "hours" -> 3_600;
            default -> 1;
        };
        return Arrays.stream(table.numbers(column)).map(value -> value * unit).toArray();
    }
}

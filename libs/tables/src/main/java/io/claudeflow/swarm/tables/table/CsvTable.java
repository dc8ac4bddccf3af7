package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A series or a trace from a user's file. Content that cannot be read, or that is ambiguous, throws Invalid with the line number and advice on how to correct it. */
public final class CsvTable {
    /** The type of a column is decided by this many of its values. */
    private static final int TYPE_SAMPLE_SIZE = 100;
    private static final int MAX_EXAMPLES = 8;
    private static final Pattern DECIMAL_COMMA = Pattern.compile("-?[0-9]+(,[0-9]+)?");

    private final String source;
    private final CsvOptions options;
    private final Consumer<String> notices;
    private final char separator;
    private final List<String> header;
    private List<TableRow> rows;
    private final int width;

    /**
     * @param source the file's name, for messages
     * @param notices receives a message about everything that was left out or filled in
     */
    public CsvTable(String source, byte[] saved, CsvOptions options, Consumer<String> notices) {
        this.source = source;
        this.options = options;
        this.notices = notices;
        try {
            var text = NormalizedText.of(saved, this::notice);
            var csv = CsvReader.of(CsvReader.Content.NUMBERS, text);
            var table = TableBounds.of(csv.rows(text, Integer.MAX_VALUE));
            separator = csv.separator();
            rows = separator == ',' && splitsDecimals(table)
                    ? table.data().stream().map(CsvTable::joinCells).toList()
                    : table.data();
            int widest = rows.stream().mapToInt(TableRow::width).max().orElse(0);
            // A single cell above several columns is a title.
            header = table.header().size() == 1 && widest > 1 ? List.of() : table.header();
            width = header.isEmpty() ? widest : header.size();
            table.footer().forEach(row -> notice("line " + row.line() + " is not a row of the table, and is left out"));
        } catch (IllegalArgumentException e) {
            throw new SwarmException(ErrorCode.INVALID, source + ": " + e.getMessage(), e);
        }
        int expected = header.isEmpty() ? rows.getFirst().cells().size() : width;
        IntStream.range(0, size()).filter(row -> rows.get(row).width() > expected).findFirst().ifPresent(row -> {
            throw invalid(row, "has " + rows.get(row).width() + " cells, but the table has " + expected
                    + " columns; put quotation marks around a cell with the separator in it");
        });
    }

    /** Whether this is one column of numbers whose decimal commas were taken for separators. */
    private boolean splitsDecimals(TableBounds table) {
        return table.data().stream().allMatch(row -> DECIMAL_COMMA.matcher(String.join(",", row.cells())).matches())
                && (table.header().size() == 1
                        || table.header().isEmpty() && (options.decimal() == CsvOptions.Decimal.COMMA
                                || table.data().stream().anyMatch(row -> row.cells().size() == 1)));
    }

    private static TableRow joinCells(TableRow row) {
        return new TableRow(row.line(), List.of(String.join(",", row.cells())));
    }

    /** Keeps only the rows with that value in that column. Throws Invalid. */
    public void keep(String name, String value) {
        int column = column("--where", name);
        if (values(column).noneMatch(value::equals)) {
            throw invalid("--where: no row has " + value + " in column " + name + "; there are " + examples(column));
        }
        rows = rows.stream().filter(row -> row.cell(column).equals(value)).toList();
    }

    public String examples(int column) {
        return values(column).distinct()
                .limit(MAX_EXAMPLES)
                .collect(Collectors.joining(", "))
                .replaceAll("\\p{Cntrl}", " ");
    }

    public String cell(int row, int column) {
        return rows.get(row).cell(column);
    }

    public int size() {
        return rows.size();
    }

    public IntStream columns() {
        return IntStream.range(0, width).filter(column -> values(column).findAny().isPresent());
    }

    /** The column's name, or else its number from 1. */
    public String name(int column) {
        return column < header.size() && !header.get(column).isEmpty()
                ? header.get(column)
                : String.valueOf(column + 1);
    }

    /** Whether the column has no name although others have one, like the index that pandas writes. */
    public boolean unnamed(int column) {
        return column < header.size() && header.get(column).isEmpty();
    }

    public String names(IntStream columns) {
        return columns.mapToObj(this::name).collect(Collectors.joining(", "));
    }

    /** Finds the column that the user has given to an option, by name or number. */
    public int column(String option, String given) {
        return IntStream
                .concat(columns().filter(column -> name(column).equalsIgnoreCase(given)),
                        columns().filter(column -> given.equals(String.valueOf(column + 1))))
                .findFirst()
                .orElseThrow(() -> invalid(option + " is '" + given + "', but the columns are " + names(columns())));
    }

    public boolean hasNumbers(int column) {
        return mostValuesMatch(column, Numbers::isNumber);
    }

    public boolean hasDates(int column) {
        return mostValuesMatch(column, Dates::isDate);
    }

    private boolean mostValuesMatch(int column, Predicate<String> test) {
        var sample = values(column).limit(TYPE_SAMPLE_SIZE).toList();
        return !sample.isEmpty() && 2 * sample.stream().filter(test).count() >= sample.size();
    }

    private Stream<String> values(int column) {
        return rows.stream().map(row -> row.cell(column)).filter(cell -> !Numbers.missing(cell));
    }

    /** The unit into which the column's values are converted, if its cells have units. */
    public Optional<String> unit(int column) {
        return values(column).flatMap(cell -> Unit.of(cell).stream()).map(Unit::base).findFirst();
    }

    /** The column's values, with NaN for missing ones. */
    public double[] numbers(int column) {
        var baseUnit = unit(column);
        var decimal = decimal(column);
        return IntStream.range(0, size()).mapToDouble(row -> {
            var cell = rows.get(row).cell(column);
            if (Numbers.missing(cell)) {
                return Double.NaN;
            }
            double value = Numbers.fits(cell, decimal) ? Numbers.parse(cell, decimal) : Double.NaN;
            if (!Double.isFinite(value)) {
                throw invalid(row, column, "is not a number with a decimal " + decimal.name().toLowerCase(Locale.ROOT));
            }
            var unit = Unit.of(cell);
            if (value != 0 && !unit.map(Unit::base).equals(baseUnit)) {
                throw invalid(row, column,
                        "cannot be converted to " + baseUnit.orElseThrow() + " like the other cells; correct its unit");
            }
            return value * unit.map(Unit::factor).orElse(1.0);
        }).toArray();
    }

    /**
     * Determines the decimal separator from the option, or else from the column's own values, or else from the other numeric columns. Throws Invalid if
     * these decide nothing and the column has an ambiguous number such as 1,234.
     */
    private CsvOptions.Decimal decimal(int column) {
        var known = Optional.ofNullable(options.decimal())
                .or(() -> IntStream.concat(IntStream.of(column), columns().filter(this::hasNumbers))
                        .boxed()
                        .flatMap(this::values)
                        .filter(cell -> cell.contains(",") || cell.contains("."))
                        .flatMap(cell -> Numbers.evidence(cell).stream())
                        .findFirst());
        for (int row = 0; row < size() && known.isEmpty(); row++) {
            var cell = rows.get(row).cell(column);
            if (Numbers.isNumber(cell) && (cell.contains(",") || cell.contains(".") && separator == ';')) {
                throw invalid(row, column, "may have decimals or thousands; give --decimal point or --decimal comma");
            }
        }
        return known.orElse(CsvOptions.Decimal.POINT);
    }

    /** The column's dates, in seconds since 1970. */
    public double[] dates(int column) {
        var order = dateOrder(column);
        return IntStream.range(0, size())
                .mapToDouble(row -> Dates.seconds(rows.get(row).cell(column), order)
                        .orElseThrow(() -> invalid(row, column, "is not a date such as 2030-01-31 14:05")))
                .toArray();
    }

    private CsvOptions.DateOrder dateOrder(int column) {
        if (options.dates() != null) {
            return options.dates();
        }
        int firstAmbiguousRow = -1;
        for (int row = 0; row < size(); row++) {
            var cell = rows.get(row).cell(column);
            if (Dates.ambiguous(cell)) {
                var valid = Stream.of(CsvOptions.DateOrder.values())
                        .filter(order -> Dates.seconds(cell, order).isPresent())
                        .toList();
                if (valid.size() == 1) {
                    return valid.getFirst();
                }
                firstAmbiguousRow = firstAmbiguousRow < 0 ? row : firstAmbiguousRow;
            }
        }
        if (firstAmbiguousRow >= 0) {
            throw invalid(firstAmbiguousRow, column,
                    "may begin with the day or the month; give --dates dmy or --dates mdy");
        }
        return CsvOptions.DateOrder.DMY;
    }

    public int line(int row) {
        return rows.get(row).line();
    }

    public void notice(String text) {
        notices.accept(source + ": " + text);
    }

    public SwarmException invalid(String problem) {
        return new SwarmException(ErrorCode.INVALID, source + ": " + problem);
    }

    public SwarmException invalid(int row, String problem) {
        return invalid("line " + line(row) + " " + problem);
    }

    public SwarmException invalid(int row, int column, String problem) {
        var cell = rows.get(row).cell(column).replaceAll("\\p{Cntrl}", " ").replaceFirst("(?<=.{40}).+", "...");
        return invalid(row, "has '" + cell + "' in column " + name(column) + ", which " + problem);
    }
}

package io.claudeflow.swarm.tables.series;

import io.claudeflow.swarm.tables.table.CsvTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table as the input of a model. */
public final class RowsFile {
    private RowsFile() {}

    /**
     * The rows of the columns of numbers, with null for a missing value. A single column, or a series with dates, is one flat list. Throws
     * Invalid.
     *
     * @param column the only one to read; null for all
     */
    public static List<?> read(CsvTable table, @Nullable String column) {
        var chosen = (column == null
                ? table.columns().filter(one -> table.hasNumbers(one) && !table.unnamed(one))
                : IntStream.of(table.column("--column", column))).toArray();
        if (chosen.length <= 1 && table.columns().anyMatch(table::hasDates)) {
            return Arrays.stream(new SeriesFile(table).one(column).values()).boxed().toList();
        }
        var others = table.names(table.columns().filter(one -> !table.hasNumbers(one)));
        if (column == null && !others.isEmpty()) {
            table.notice("columns without numbers are left out: " + others);
        }
        var columns = IntStream.of(chosen).mapToObj(table::numbers).toList();
        return columns.size() == 1
                ? withNulls(Arrays.stream(columns.getFirst()))
                : IntStream.range(0, table.size())
                        .mapToObj(row -> withNulls(columns.stream().mapToDouble(values -> values[row])))
                        .toList();
    }

    private static List<@Nullable Double> withNulls(DoubleStream values) {
        var list = new ArrayList<@Nullable Double>();
        values.forEach(value -> list.add(Double.isNaN(value) ? null : value));
        return list;
    }
}

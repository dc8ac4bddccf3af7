package io.claudeflow.swarm.jobs.table.items;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.tables.table.InputTable;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The items of a new task.
 *
 * @param names the names of the items, as the task lists them
 * @param data the entries of the upload {@code spec.each.data}; empty if the items consist of their names alone
 * @param documents whether the data is the task's input instead, with a file for each name
 * @param duplicates the files of that input that have the same content as an item
 */
public record ItemList(List<String> names, NavigableMap<String, FileVersion> data, boolean documents,
        Duplicates duplicates) {
    public static final int MAX_ITEMS = 10_000;
    private static final int MAX_NAME_LENGTH = 253;
    public static final int MAX_BYTES_OF_NAMES = 1 << 20;

    /** Throws Invalid if there are too many. */
    public static ItemList of(List<String> texts) {
        Usage.require(texts.size() <= MAX_ITEMS,
                "there are " + texts.size() + " items, and a task takes at most " + MAX_ITEMS
                        + "; split them, or use swarm extract or map in Python, which take any number");
        return fit(texts) ? new ItemList(texts, new TreeMap<>(), false, Duplicates.NONE) : numbered(texts);
    }

    /** Throws Invalid if the path of a document is too long for the name of an item. */
    public static void requireDocumentName(String path) {
        if (path.length() > MAX_NAME_LENGTH) {
            throw new SwarmException(ErrorCode.INVALID, "the path of a document may have " + MAX_NAME_LENGTH
                    + " characters; rename it, or run the command in a folder nearer to it: " + path);
        }
    }

    private static boolean fit(List<String> texts) {
        return texts.stream()
                .allMatch(text -> !text.isEmpty() && text.length() <= MAX_NAME_LENGTH && text.indexOf(0) < 0)
                && texts.stream()
                        .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
                        .sum() <= MAX_BYTES_OF_NAMES;
    }

    public static ItemList of(InputTable table) {
        return numbered(table.rows()).withForm(table.columns(), table.semicolons(), table.typedRows());
    }

    /**
     * Some rows of a table. The other arguments are as in {@link InputTable}.
     *
     * @param rows the rows by their numbers, in their order
     */
    public static ItemList ofRows(Map<String, FileVersion> rows, Map<String, String> columns, boolean semicolons,
            List<String> typedRows) {
        var list = new ItemList(List.copyOf(rows.keySet()), new TreeMap<>(), false, Duplicates.NONE);
        rows.forEach((name, row) -> list.data.put(ItemSettings.TEXTS + name, row));
        return list.withForm(columns, semicolons, typedRows);
    }

    private ItemList withForm(Map<String, String> headings, boolean semicolons, List<String> typedRows) {
        var columns = JsonNodeFactory.instance.objectNode();
        headings.forEach(columns::put);
        data.put(ItemSettings.COLUMNS, FileVersion.of(Json.bytes(columns)));
        if (!typedRows.isEmpty()) {
            data.put(ItemSettings.TYPED_CELLS,
                    FileVersion.of(String.join("\n", typedRows).getBytes(StandardCharsets.UTF_8)));
        }
        if (semicolons) {
            data.put(ItemSettings.SEPARATOR, FileVersion.of(";".getBytes(StandardCharsets.UTF_8)));
        }
        return this;
    }

    private static ItemList numbered(List<String> texts) {
        var list = new ItemList(new ArrayList<>(), new TreeMap<>(), false, Duplicates.NONE);
        for (var text : texts) {
            list.names.add(String.valueOf(list.names.size() + 1));
            list.data.put(ItemSettings.TEXTS + list.names.getLast(),
                    FileVersion.of(text.getBytes(StandardCharsets.UTF_8)));
        }
        return list;
    }

    /** Returns that many names at equal distances, because the first rows of a sorted table are seldom typical. */
    public List<String> sample(int count) {
        return spread(names, count);
    }

    /** The same as {@link #sample}, for any names. */
    public static List<String> spread(List<String> names, int count) {
        return count >= names.size()
                ? names
                : IntStream.range(0, count).mapToObj(at -> names.get(at * names.size() / count)).toList();
    }
}

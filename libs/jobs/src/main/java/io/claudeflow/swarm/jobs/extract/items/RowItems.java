package io.claudeflow.swarm.jobs.extract.items;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Scratch;
import io.claudeflow.swarm.jobs.submit.ItemRequest;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.InputBatches;
import io.claudeflow.swarm.tables.table.InputTable;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows of a table, which wait in a temporary file. Each is named by its number in the whole table. */
public final class RowItems extends TableItems {
    /** The rows of a task are read into the heap when its results are. */
    private static final long MAX_BYTES = 60L << 20;

    private final FileChannel file;
    private final List<String> typedRows = new ArrayList<>();
    private Map<String, String> columns = Map.of();
    private boolean semicolons;
    /** Where each row begins in the file, and where the last one ends. */
    private long[] offsets = new long[1 << 10];
    private int[] hashes = new int[offsets.length];
    private int count;

    private RowItems() throws IOException {
        file = FileChannel.open(Files.createTempFile("swarm-", ".rows"), StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    /**
     * Throws Invalid.
     *
     * @param input a file, or - for standard input
     */
    public static RowItems read(Caller caller, String input, @Nullable String sheet) throws IOException {
        var rows = new RowItems();
        try {
            rows.fill(caller, input, sheet);
        } catch (IOException | IllegalArgumentException e) {
            rows.close();
            throw new SwarmException(ErrorCode.INVALID, input + (e instanceof IOException ? " cannot be read: " : ": ")
                    + (e instanceof NoSuchFileException ? "there is no such file" : e.getMessage()), e);
        }
        ItemRequest.sayRows(rows.count, rows.columns, caller.listener());
        return rows;
    }

    /** Whether another process can read the same rows under that name. */
    public static boolean isFile(Path directory, String input) {
        return !input.matches("-|/dev/(stdin|fd/.*)|/proc/self/.*") && Files.isRegularFile(directory.resolve(input));
    }

    private void fill(Caller caller, String input, @Nullable String sheet) throws IOException {
        var path = caller.resolve(Path.of(input));
        // A pipe can be read only once.
        boolean piped = input.equals("-") || !Files.isRegularFile(path);
        var out = new BufferedOutputStream(Channels.newOutputStream(file));
        try (var scratch = piped ? Scratch.create("swarm-rows-") : null) {
            var copy = scratch == null ? null : scratch.folder().resolve("input.table");
            if (copy != null) {
                try (var in = input.equals("-") ? caller.input() : Files.newInputStream(path);
                        var saved = Files.newOutputStream(copy)) {
                    in.transferTo(saved);
                }
            }
            InputBatches.read(copy == null ? path : copy, sheet, notice -> caller.listener().warn("rows: ", notice),
                    batch -> add(batch, out));
            out.flush();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void add(InputTable batch, OutputStream out) {
        columns = batch.columns();
        semicolons = batch.semicolons();
        typedRows.addAll(batch.typedRows());
        for (var row : batch.rows()) {
            if (count + 1 == offsets.length) {
                offsets = Arrays.copyOf(offsets, 2 * offsets.length);
                hashes = Arrays.copyOf(hashes, offsets.length);
            }
            var bytes = row.getBytes(StandardCharsets.UTF_8);
            try {
                out.write(bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(
                        new IOException("its copy in the temporary folder was not written: " + e.getMessage(), e));
            }
            hashes[count] = row.hashCode();
            offsets[count + 1] = offsets[count] + bytes.length;
            count++;
        }
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    Size size(int item) {
        return new Size(1, offsets[item + 1] - offsets[item] + (typedRows.isEmpty() ? 0 : typedRows.get(item).length()),
                String.valueOf(item + 1).length(), 0, hashes[item]);
    }

    @Override
    FileVersion content(int item) {
        return FileVersion.of(file, offsets[item], offsets[item + 1] - offsets[item]);
    }

    @Override
    public ItemList list(List<Integer> items) {
        var rows = new LinkedHashMap<String, FileVersion>();
        items.forEach(item -> rows.put(String.valueOf(item + 1), content(item)));
        // The lines of the typed cells are counted from the first row, so they cannot describe a sample.
        boolean typed = !typedRows.isEmpty() && items.getLast() - items.getFirst() < items.size();
        return ItemList.ofRows(rows, columns, semicolons,
                typed ? typedRows.subList(items.getFirst(), items.getLast() + 1) : List.of());
    }

    @Override
    public String fingerprint() throws IOException {
        return FileVersion.of(file, 0, offsets[count]).digest() + columns + semicolons + typedRows.hashCode();
    }

    @Override
    public long maxBytes() {
        return MAX_BYTES;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

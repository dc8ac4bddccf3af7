package io.claudeflow.swarm.jobs.extract.items;

import io.claudeflow.swarm.client.task.Duplicates;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All documents or rows of a table, and how they are cut into tasks. Their contents stay on the disk. Blocks. */
public abstract sealed class TableItems implements Closeable permits DocumentItems, RowItems {
    /** Every swarm takes an upload of this size, so a smaller table does not ask the swarm for its room. */
    public static final long SMALL_BYTES = 8L << 20;
    /** Deflating makes some files a little longer. */
    private static final long MARGIN_BYTES = 1L << 20;
    /** Two parts run at once, and the results and other jobs need room too. */
    private static final int PARTS_IN_THE_ROOM = 4;
    /** Each change of a task's status costs the swarm time in proportion to its items. */
    private static final int ITEMS_OF_A_PART = 2_000;
    /** The bytes that a zip file needs for an entry, besides its content and twice its name. */
    private static final int ENTRY_BYTES = 160;

    /**
     * What one item takes of the limits of a task.
     *
     * @param rows the item and its duplicates
     * @param duplicateBytes its share of the annotation of {@link Duplicates}
     * @param likeness a hash that is equal for items that may have the same answer
     */
    record Size(int rows, long bytes, int nameBytes, int duplicateBytes, int likeness) {}

    /** How large a task may be. */
    public record Limits(int items, long bytes) {}

    /**
     * The items of one task.
     *
     * @param to the index after the last item of the part
     * @param repeats whether an item may reuse the answer of an item in the previous part, so that this part has to wait for that part
     */
    public record Part(int from, int to, int rows, long bytes, boolean repeats) {}

    /**
     * Returns how many bytes a part may have in a swarm with this room for files. Used room is ignored, because the inputs of ended jobs are evicted.
     * Only in the shared memory it counts, because entries that are never evicted may take it.
     */
    public static long partBytes(FileSpace space) {
        long bytes = Math.min(space.maxUploadBytes() - MARGIN_BYTES, space.limitBytes() / PARTS_IN_THE_ROOM);
        return Math.max(1, space.store().equals(FileSpace.MEMORY)
                ? Math.min(bytes, Math.max(2 * SMALL_BYTES, space.roomBytes() / 2))
                : bytes);
    }

    public abstract int count();

    abstract Size size(int item);

    abstract FileVersion content(int item);

    /** @param items in ascending order */
    public abstract ItemList list(List<Integer> items);

    /** A text that changes when an input does. */
    public abstract String fingerprint() throws IOException;

    /** The most bytes that a task should get of such items, however much room the swarm has. */
    public abstract long maxBytes();

    public ItemList list(Part part) {
        return list(IntStream.range(part.from, part.to).boxed().toList());
    }

    /** The items of a table that is one task. */
    public ItemList all(Limits limits) {
        return list(IntStream.range(0, count()).boxed().toList());
    }

    /** That many items at equal distances, or fewer if they are too large for one task. */
    public ItemList sample(int wanted, Limits limits) {
        var items = new ArrayList<Integer>();
        long bytes = 0;
        for (int at = 0; at < Math.min(wanted, count()); at++) {
            int item = (int) ((long) at * count() / Math.min(wanted, count()));
            if (bytes + size(item).bytes <= limits.bytes) {
                bytes += size(item).bytes;
                items.add(item);
            }
        }
        return list(items.isEmpty() ? List.of(0) : items);
    }

    /** The content of each item, which is made when it is asked for. */
    public Stream<FileVersion> contents() {
        return IntStream.range(0, count()).mapToObj(this::content);
    }

    /** The number of the documents or rows, which includes duplicates. */
    public int rows() {
        return IntStream.range(0, count()).map(item -> size(item).rows).sum();
    }

    /** Equal items and limits give equal parts. An item that is larger than the limit is a part by itself. */
    public List<Part> cut(Limits limits) {
        long bytes = Math.min(limits.bytes, maxBytes());
        var whole = next(0, new Limits(limits.items, bytes));
        if (whole.to == count()) {
            return List.of(whole);
        }
        var parts = new ArrayList<Part>();
        var earlier = Set.<Integer>of();
        for (int from = 0; from < count(); from = parts.getLast().to) {
            var part = next(from, new Limits(Math.min(limits.items, ITEMS_OF_A_PART), bytes));
            var own = IntStream.range(from, part.to).mapToObj(item -> size(item).likeness).collect(Collectors.toSet());
            parts.add(new Part(from, part.to, part.rows, part.bytes, !Collections.disjoint(earlier, own)));
            earlier = own;
        }
        return parts;
    }

    private Part next(int from, Limits limits) {
        long bytes = 0;
        long names = 0;
        long duplicates = 0;
        int rows = 0;
        int to = from;
        for (; to < count() && to - from < limits.items; to++) {
            var size = size(to);
            long stored = size.bytes + ENTRY_BYTES + 2L * size.nameBytes;
            names += size.nameBytes;
            duplicates += size.duplicateBytes;
            if (to > from && (bytes + stored > limits.bytes || names > ItemList.MAX_BYTES_OF_NAMES
                    || duplicates > Duplicates.MAX_BYTES)) {
                break;
            }
            bytes += stored;
            rows += size.rows;
        }
        return new Part(from, to, rows, bytes, false);
    }
}

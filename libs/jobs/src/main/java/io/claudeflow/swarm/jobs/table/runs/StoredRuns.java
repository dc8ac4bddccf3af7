package io.claudeflow.swarm.jobs.table.runs;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Keeps the runs of a large table in a temporary file, because they would not fit the heap together. {@link #get} returns a copy, so a change
 * needs {@link #changed}. The file has no name, and its space is freed when this list is collected. Not for several threads.
 */
public final class StoredRuns extends AbstractList<JsonNode> implements RandomAccess {
    private final List<Place> places = new ArrayList<>();
    private final FileChannel file;
    private long end;

    private record Place(long offset, int length) {}

    public StoredRuns() {
        try {
            file = FileChannel.open(Files.createTempFile("swarm-", ".runs"), StandardOpenOption.READ,
                    StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Stores a run that was changed. This works for every kind of list of runs. */
    public static void changed(List<JsonNode> runs, int index, JsonNode run) {
        if (runs instanceof StoredRuns stored) {
            stored.places.set(index, stored.write(run));
        }
    }

    /**
     * Returns a list of values that are computed from these runs. If the runs are in a file, each value is computed on demand instead of being kept in
     * the heap.
     *
     * @param element may be called by several threads at once
     */
    public static <T> List<T> view(List<JsonNode> runs, int size, IntFunction<T> element) {
        return runs instanceof StoredRuns
                ? new ComputedList<>(size, element)
                : IntStream.range(0, size).parallel().mapToObj(element).toList();
    }

    @Override
    public int size() {
        return places.size();
    }

    @Override
    public JsonNode get(int index) {
        return read(places.get(index));
    }

    @Override
    public boolean add(JsonNode run) {
        return places.add(write(run));
    }

    public void sortByItem() {
        record Named(String item, Place place) {}
        var named = places.stream().map(place -> new Named(read(place).path("item").asText(), place)).toList();
        places.clear();
        named.stream().sorted(Comparator.comparing(Named::item)).map(Named::place).forEach(places::add);
    }

    private JsonNode read(Place place) {
        var bytes = ByteBuffer.allocate(place.length());
        try {
            while (bytes.hasRemaining()) {
                if (file.read(bytes, place.offset() + bytes.position()) < 0) {
                    throw new IOException("the file ends early");
                }
            }
            return Json.read(bytes.array());
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private Place write(JsonNode run) {
        var bytes = ByteBuffer.wrap(Json.bytes(run));
        var place = new Place(end, bytes.remaining());
        try {
            while (bytes.hasRemaining()) {
                end += file.write(bytes, end);
            }
            return place;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static SwarmException failure(IOException cause) {
        return new SwarmException(ErrorCode.EXHAUSTED,
                "the table cannot be collected in " + System.getProperty("java.io.tmpdir") + ": " + cause.getMessage()
                        + "; make room there, and run the command again. Kept answers cost nothing",
                cause);
    }
}

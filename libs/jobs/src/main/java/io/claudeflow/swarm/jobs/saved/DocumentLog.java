package io.claudeflow.swarm.jobs.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The documents of a saved table and their answers, in a file of JSON lines that only grows. The file is a stored format. Each line has one of the
 * fields {@code document}, {@code removed}, {@code queued}, {@code run} and {@code cleared}. A last line without its end was cut by a crash, and does
 * not count. The answers stay on the disk. {@link TableFolder} orders all calls, and holds the table's lock for those that write.
 */
final class DocumentLog {
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path file;
    private final Map<String, Document> documents = new HashMap<>();
    private final Map<String, String> pathsByContent = new HashMap<>();
    private final Map<String, Span> runs = new HashMap<>();
    private final Set<String> queued = new HashSet<>();
    private final DocumentNames names = new DocumentNames();
    private long end;
    private long version;
    private long bytes;
    private int round;

    /** Where a line is in the file. */
    private record Span(long offset, int length) {}

    DocumentLog(Path file) {
        this.file = file;
    }

    /** Reads the lines that were added since the last call, also by another process. */
    void refresh() throws IOException {
        if (Files.size(file) == end) {
            return;
        }
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(end);
            var line = new ByteArrayOutputStream();
            var buffer = new byte[BUFFER_BYTES];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                int start = 0;
                for (int at = 0; at < count; at++) {
                    if (buffer[at] == '\n') {
                        line.write(buffer, start, at + 1 - start);
                        apply(Json.read(line.toByteArray()), new Span(end, line.size()));
                        end += line.size();
                        line.reset();
                        start = at + 1;
                    }
                }
                line.write(buffer, start, count - start);
            }
        }
    }

    private void apply(JsonNode line, Span span) {
        if (line.has("document")) {
            var added = new Document(line.path("document").asText(), line.path("size").asLong(),
                    line.path("content").asText(), round, Document.Progress.WAITING);
            documents.put(added.path(), added);
            pathsByContent.putIfAbsent(added.content(), added.path());
            names.take(added.path());
            bytes += added.size();
        } else if (line.has("queued")) {
            queued.clear();
            line.path("queued").forEach(path -> queued.add(path.asText()));
            round += line.path("sample").asBoolean() ? 0 : 1;
        } else {
            version = span.offset() + span.length();
            if (line.has("run")) {
                applyRun(line, span);
            } else if (line.has("removed")) {
                Optional.ofNullable(documents.remove(line.path("removed").asText())).ifPresent(this::forget);
            } else if (line.has("cleared")) {
                runs.clear();
                round = 0;
                documents.replaceAll((path, one) -> new Document(path, one.size(), one.content(), 0,
                        Document.Progress.WAITING));
            }
        }
    }

    private void applyRun(JsonNode line, Span span) {
        var path = line.at("/run/item").asText();
        var progress = line.path("unchecked").asBoolean()
                ? Document.Progress.UNCHECKED
                : line.at("/run/phase").asText().equals("Completed")
                        ? Document.Progress.ANSWERED
                        : Document.Progress.FAILED;
        if (documents.computeIfPresent(path, (_, one) -> one.with(progress)) != null) {
            runs.put(path, span);
        }
        if (progress != Document.Progress.UNCHECKED) {
            queued.remove(path);
        }
    }

    private void forget(Document removed) {
        pathsByContent.remove(removed.content(), removed.path());
        runs.remove(removed.path());
        queued.remove(removed.path());
        names.release(removed.path());
        bytes -= removed.size();
    }

    /** The documents in the order of their rows. */
    List<Document> documents() {
        return documents.values()
                .stream()
                .sorted(Comparator.comparingInt(Document::round).thenComparing(Document::path))
                .toList();
    }

    Optional<Document> find(String path) {
        return Optional.ofNullable(documents.get(path));
    }

    /** Returns the path of the first document with this content. */
    Optional<String> pathOf(String content) {
        return Optional.ofNullable(pathsByContent.get(content));
    }

    String freePath(String name) {
        return names.free(name);
    }

    int count() {
        return documents.size();
    }

    long bytes() {
        return bytes;
    }

    boolean hasRuns() {
        return !runs.isEmpty();
    }

    /** Changes when a row does. */
    long version() {
        return version;
    }

    /** Whether a full batch has begun, and the table has answers that other columns would discard. */
    boolean isFixed() {
        return round > 0
                && documents.values().stream().anyMatch(one -> one.progress() == Document.Progress.ANSWERED);
    }

    /** The documents of the batch that have not got their final row. */
    Set<String> queued() {
        return Set.copyOf(queued);
    }

    /** Returns new copies of the runs, in the order of their rows. */
    List<JsonNode> runs() throws IOException {
        var all = new ArrayList<JsonNode>();
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            for (var document : documents()) {
                var span = runs.get(document.path());
                if (span != null) {
                    var line = new byte[span.length()];
                    in.seek(span.offset());
                    in.readFully(line);
                    all.add(Json.read(line).withObjectProperty("run").put("content", document.content()));
                }
            }
        }
        return all;
    }

    void add(String path, long size, String content) throws IOException {
        append(List.of(line().put("document", path).put("size", size).put("content", content)));
    }

    void remove(String path) throws IOException {
        append(List.of(line().put("removed", path)));
    }

    /** Makes these documents the batch. */
    void queue(List<String> paths, boolean sample) throws IOException {
        var line = line();
        paths.forEach(line.putArray("queued")::add);
        append(List.of(line.put("sample", sample)));
    }

    /** Stores runs, each in the place of the earlier run of its item. */
    void store(List<JsonNode> ended, boolean unchecked) throws IOException {
        append(ended.stream()
                .map(run -> (unchecked ? line().put("unchecked", true) : line()).<ObjectNode>set("run", run))
                .toList());
    }

    /** Discards all runs. */
    void clear() throws IOException {
        append(List.of(line().put("cleared", true)));
    }

    private static ObjectNode line() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Writes over a line that a crash has cut. */
    private void append(List<ObjectNode> lines) throws IOException {
        if (lines.isEmpty()) {
            return;
        }
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(end);
            out.seek(end);
            for (var line : lines) {
                out.write(Json.bytes(line));
                out.write('\n');
            }
            out.getChannel().force(false);
        }
        refresh();
    }
}

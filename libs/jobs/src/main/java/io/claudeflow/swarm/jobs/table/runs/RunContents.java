package io.claudeflow.swarm.jobs.table.runs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Scratch;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.table.items.ItemList;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.ZipFile;

/**
 * Finds the digest of each item's content, to which corrections belong. The agent reports the digest with the sources. For a run without sources, the
 * digest is computed from the task's upload.
 */
public final class RunContents {
    /** A stored format: the pin has one line for each item of a job, in their order, with the digest of its document. */
    private static final String PIN = "item-digests.1";

    private RunContents() {}

    /** Stores the digests of a job's documents if the job looks up no sources, because its upload may be evicted long before the job expires. */
    public static void keepDigests(KubeObject task, ItemList items, Supplier<MemoryClient> clients,
            Consumer<String> warnings) throws InterruptedException {
        if (!items.documents() || Jobs.kind(task).isEmpty() || task.json().at("/spec/each/sources").asBoolean()) {
            return;
        }
        try (var memory = clients.get()) {
            var lines = new StringBuilder();
            for (var item : itemNames(task)) {
                lines.append(Objects.requireNonNull(items.data().get(item)).digest()).append('\n');
            }
            memory.putPart(pin(task), lines.toString().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException | SwarmException e) {
            warnings.accept("corrections will find these documents only while the swarm has them: " + e.getMessage());
        }
    }

    private static List<String> itemNames(KubeObject task) {
        return task.json().at("/spec/subtasks/0/items").valueStream().map(JsonNode::asText).toList();
    }

    private static String pin(KubeObject task) {
        return StoredArchive.PINS + "/" + task.ledgerUid() + "/" + PIN;
    }

    /** Returns the runs that are left without a digest. */
    private static List<JsonNode> completeFromPin(KubeObject task, List<JsonNode> runs, MemoryClient memory)
            throws IOException {
        var digests = new HashMap<String, String>();
        try {
            var names = itemNames(task).iterator();
            new String(memory.part(pin(task)), StandardCharsets.US_ASCII).lines()
                    .takeWhile(_ -> names.hasNext())
                    .forEachOrdered(digest -> digests.put(names.next(), digest));
        } catch (FileNotFoundException none) {
            return runs;
        }
        runs.forEach(run -> Optional.ofNullable(digests.get(text(run)))
                .ifPresent(digest -> ((ObjectNode) run).put("content", digest)));
        return runs.stream().filter(run -> of(run).isEmpty()).toList();
    }

    public interface Reader<T> {
        T read(NavigableMap<String, FileVersion> files) throws IOException;
    }

    /** Returns the digest of a run's item; empty if it is not known. */
    public static String of(JsonNode run) {
        return run.path("sources").path("content").asText(run.path("content").asText());
    }

    /** Whether the run is that of an item, and its result may have fields. */
    public static boolean hasFields(JsonNode run) {
        var result = run.path("result").asText().stripLeading();
        return run.has("item") && (result.startsWith("{") || result.startsWith("["));
    }

    /**
     * Sets the field {@code content} of the runs that lack their digest. It may download the task's inputs. An item whose file is from git or from a
     * ConfigMap stays without one, because its name says nothing about its content.
     */
    public static void complete(NamedTask task, List<JsonNode> runs, Supplier<MemoryClient> memory) throws IOException {
        var open = runs.stream().filter(run -> run.has("item") && of(run).isEmpty()).toList();
        var resource = task.resource();
        if (resource == null || open.isEmpty()) {
            return;
        }
        var spec = resource.json().path("spec");
        if (spec.path("each").has("data")) {
            // The name of such an item is only its number.
            open = open.stream().filter(run -> run.has("data")).toList();
        } else if (Jobs.kind(resource).isPresent()) {
            open = completeFromPin(resource, open, memory.get());
        }
        var inputs = spec.path("inputs").valueStream().toList();
        for (var input : inputs.reversed()) {
            if (input.has("upload") && open.stream().anyMatch(run -> !isRow(run))) {
                var folder = input.path("path").asText();
                open = read(memory.get(), input.path("upload").asText(), digests(open, folder));
            }
        }
        boolean allKnown = inputs.stream().allMatch(input -> input.has("upload")) && !spec.has("continues");
        for (var run : open) {
            if (allKnown || isRow(run)) {
                ((ObjectNode) run).put("content", Sha256.hex(text(run)));
            }
        }
    }

    private static boolean isRow(JsonNode run) {
        return run.path("data").asText().startsWith("{");
    }

    private static String text(JsonNode run) {
        return run.path("data").asText(run.path("duplicateOf").asText(run.path("item").asText()));
    }

    /** The reader returns the runs whose items are no files of its upload. */
    private static Reader<List<JsonNode>> digests(List<JsonNode> runs, String folder) {
        var normal = Path.of(folder).normalize().toString();
        var prefix = normal.isEmpty() ? "" : normal + "/";
        return files -> {
            var others = new ArrayList<JsonNode>();
            for (var run : runs) {
                var file = text(run).startsWith(prefix) ? files.get(text(run).substring(prefix.length())) : null;
                if (file == null) {
                    others.add(run);
                } else {
                    ((ObjectNode) run).put("content", file.digest());
                }
            }
            return others;
        };
    }

    /** Reads an upload, whose files can be opened only until the reader returns. */
    public static <T> T read(MemoryClient memory, String upload, Reader<T> reader) throws IOException {
        try (var scratch = Scratch.create("swarm-upload-")) {
            var file = scratch.folder().resolve("upload.zip");
            var stored = Json.read(memory.part(StoredArchive.UPLOADS + "/" + upload));
            Files.copy(new StoredArchive(stored.path("step").asText(), stored.path("attempt").asInt(),
                    stored.path("parts").asInt(), stored.path("bytes").asLong(), stored.path("digest").textValue(),
                    null)
                    .open(upload, memory::part), file);
            // The modes of the files are not needed, and without them the index is read several times as fast.
            try (var zip = new ZipFile(file.toFile())) {
                var files = new TreeMap<String, FileVersion>();
                zip.stream()
                        .filter(entry -> !entry.isDirectory())
                        .forEach(entry -> files.put(entry.getName(),
                                new FileVersion(FileVersion.Mode.PLAIN, entry.getSize(),
                                        () -> zip.getInputStream(entry))));
                return reader.read(files);
            }
        }
    }
}

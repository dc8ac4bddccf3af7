package io.claudeflow.swarm.jobs.input;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Stores files in the shared memory, unless it has them already. */
public record Uploader(MemoryClient memory, Listener listener) {
    private static final int NAMED = 5;
    private static final Predicate<String> COMPRESSED = Pattern
            .compile("(?i)\\.(pdf|jpe?g|png|webp|docx|xlsx|pptx|od[tsp])$")
            .asPredicate();
    /** A larger document may be a part by itself, which fits the swarm only if it is compressed. */
    private static final long MAX_STORED_BYTES = 8 << 20;
    /** All items of a task that are this short fit the smallest limit of an upload without compression. */
    private static final long SHORT_BYTES = 512;

    /** Returns the name of the upload. Throws a SwarmException. */
    public String upload(SortedMap<String, FileVersion> files) throws InterruptedException {
        return upload(List.of(files)).getFirst();
    }

    /**
     * The same for the documents or rows of a table. Short rows, PDFs, pictures and office files are stored as they are: deflating them would take longer
     * than all the rest of the upload, and save little.
     */
    public String uploadItems(SortedMap<String, FileVersion> files) throws InterruptedException {
        return upload(List.of(files), (name, file) -> file.size() <= SHORT_BYTES
                || file.size() <= MAX_STORED_BYTES && COMPRESSED.test(name)).getFirst();
    }

    /** Makes an upload of each group, and returns their names. The limits apply to all of them together. Throws a SwarmException. */
    public List<String> upload(List<SortedMap<String, FileVersion>> groups) throws InterruptedException {
        return upload(groups, (_, _) -> false);
    }

    private List<String> upload(List<SortedMap<String, FileVersion>> groups,
            BiPredicate<String, FileVersion> compressed) throws InterruptedException {
        var files = groups.stream().flatMap(group -> group.entrySet().stream()).toList();
        long bytes = files.stream().mapToLong(file -> file.getValue().size()).sum();
        if (bytes > ZipFiles.MAX_UNPACKED_BYTES) {
            throw new SwarmException(ErrorCode.INVALID, "the inputs have " + Progress.size(bytes)
                    + ", and a task takes at most " + (ZipFiles.MAX_UNPACKED_BYTES >> 30) + " GiB. " + advice(files));
        }
        var space = memory.fileSpace();
        try (var packed = new PackedFiles(space.maxUploadBytes(), compressed,
                new Progress(listener, "packed", bytes)::add)) {
            return send(packed.pack(groups));
        } catch (PackedFiles.TooLargeException e) {
            throw tooLarge(files, space);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the files could not be packed in "
                    + System.getProperty("java.io.tmpdir") + " and uploaded: " + e, e);
        }
    }

    /** Uploads a zip file, and returns the name of the upload. */
    public String upload(byte[] archive) throws IOException, InterruptedException {
        var name = StoredArchive.UPLOAD + Sha256.hex(new ByteArrayInputStream(archive));
        return send(List.of(new PackedFiles.Archive(name, archive.length, new ByteArrayInputStream(archive))))
                .getFirst();
    }

    /** Claims all archives before it sends any, so that the swarm does not delete a stored archive to make room for a new one. */
    private List<String> send(List<PackedFiles.Archive> archives) throws IOException, InterruptedException {
        var missing = new ArrayList<PackedFiles.Archive>();
        for (var archive : archives) {
            if (!memory.claim(archive.name())) {
                missing.add(archive);
            }
        }
        if (missing.isEmpty()) {
            listener.say("the swarm has these files already");
        }
        var progress = new Progress(listener, "uploaded", missing.stream().mapToLong(PackedFiles.Archive::bytes).sum());
        for (var archive : missing) {
            var path = StoredArchive.UPLOADS + "/" + archive.name();
            long parts = Math.ceilDiv(archive.bytes(), StoredArchive.PART_BYTES);
            for (int part = 0; part < parts; part++) {
                memory.putPart(path + "/" + part, progress.add(archive.content().readNBytes(StoredArchive.PART_BYTES)));
            }
            memory.putPart(path,
                    Json.bytes(JsonNodeFactory.instance.objectNode()
                            .put("parts", parts)
                            .put("lastPartBytes", archive.bytes() - (parts - 1) * StoredArchive.PART_BYTES)));
        }
        return archives.stream().map(PackedFiles.Archive::name).toList();
    }

    private static SwarmException tooLarge(List<Map.Entry<String, FileVersion>> files, FileSpace space) {
        return new SwarmException(Usage.UPLOAD_OVER_LIMIT,
                "the inputs have more than " + (space.maxUploadBytes() >> 20) + " MiB when they are compressed. "
                        + advice(files) + ", or "
                        + (space.store().equals(FileSpace.FOLDER)
                                ? "make spec.artifacts.size of the SwarmCluster larger"
                                : "set spec.artifacts.path of the SwarmCluster to a folder in S3"));
    }

    private static String advice(List<Map.Entry<String, FileVersion>> files) {
        var sizes = new HashMap<String, Long>();
        files.forEach(
                file -> sizes.merge(file.getKey().replaceFirst("^(([^/]*/){1,2}).*", "$1"), file.getValue().size(),
                        Long::sum));
        var largest = sizes.entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(NAMED)
                .map(folder -> folder.getKey() + " (" + Progress.size(folder.getValue()) + ")")
                .collect(Collectors.joining(", "));
        return "The largest are " + largest + ". List what is not needed in a .swarmignore";
    }
}

package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The whole outputs of a task's failed checks. The shared memory has each as UTF-8 in gzip, under a name from {@code StepKey.outputOf}. Blocks. */
record CheckOutputs(String taskUid, ArchiveClient memory) {
    private static final int MAX_OUTPUT_BYTES = 4 * TurnFiles.MAX_OUTPUT_CHARS;

    /** Replaces an earlier output of that name. */
    void store(String name, String text) throws IOException {
        var upload = memory.upload(taskUid, outputName(name), 1, _ -> {});
        // A complete archive cannot be changed, but an upload without content removes it.
        var _ = upload.complete();
        var zipped = new ByteArrayOutputStream();
        try (var zip = new GZIPOutputStream(zipped)) {
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        zipped.writeTo(upload);
        var _ = upload.complete();
    }

    /** Empty: no output has that name. */
    Optional<String> read(String name) throws IOException {
        var path = StoredArchive.path(taskUid, outputName(name), 1) + "/";
        var zipped = new ByteArrayOutputStream();
        try {
            for (long part = 0; zipped.size() == part * StoredArchive.PART_BYTES; part++) {
                zipped.write(memory.get(path + part));
            }
        } catch (FileNotFoundException e) {
            if (zipped.size() == 0) {
                return Optional.empty();
            }
        }
        try (var zip = new GZIPInputStream(new ByteArrayInputStream(zipped.toByteArray()))) {
            return Optional.of(new String(zip.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8));
        }
    }

    /** It is named like a checkpoint, so that the memory neither lists it among the task's artifacts nor prunes it. */
    private static String outputName(String name) {
        return StoredArchive.CHECKPOINT + "output." + name.replace('/', '.');
    }
}

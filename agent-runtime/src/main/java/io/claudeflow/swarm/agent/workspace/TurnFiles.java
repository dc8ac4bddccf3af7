package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.mesh.agent.v1.LlmWork;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * What the steps of a vote on patches leave for each other in the shared memory: the whole output of a failed check, and the changes that a turn hands
 * on. Used on the run's virtual thread.
 */
public final class TurnFiles {
    /** The most characters of a check's output that are kept. */
    public static final int MAX_OUTPUT_CHARS = 8 << 20;
    private static final int MAX_OUTPUT_BYTES = 4 * MAX_OUTPUT_CHARS;

    private final String taskUid;
    private final LlmWork work;
    private final ArchiveClient memory;
    private final InputSources sources;
    private @Nullable Changes handedOn;

    TurnFiles(String taskUid, LlmWork work, ArchiveClient memory, InputSources sources) {
        this.taskUid = taskUid;
        this.work = work;
        this.memory = memory;
        this.sources = sources;
    }

    /** Replaces the output of that step's earlier run. Secrets have to be masked already. */
    public void storeOutput(String step, String text) throws IOException {
        var upload = memory.upload(taskUid, outputName(step), 1, _ -> {});
        // A complete archive cannot be changed, but an upload without content removes it.
        var _ = upload.complete();
        var zipped = new ByteArrayOutputStream();
        try (var zip = new GZIPOutputStream(zipped)) {
            zip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        zipped.writeTo(upload);
        var _ = upload.complete();
    }

    /** The whole output of that baseline or check. Empty: it has stored none. */
    public Optional<String> outputOf(String step) throws IOException {
        var path = StoredArchive.path(taskUid, outputName(step), 1) + "/";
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
    private static String outputName(String step) {
        return StoredArchive.CHECKPOINT + "output." + step.replace('/', '.');
    }

    /** The whole output of the latest failed check of the files that this step's model begins with. */
    public Optional<String> outputForModel() throws IOException {
        return work.getFailedCheck().isEmpty() ? Optional.empty() : outputOf(work.getFailedCheck());
    }

    /** Writes the patch of each part that the merge has left out, such as {@code part-2.patch}. Returns false if there is no such part. */
    public boolean writeLeftOutParts(Path folder) throws IOException {
        var parts = new StepChanges(taskUid, memory, sources).of(work.getLeftOutPartsList());
        for (var part : parts.entrySet()) {
            var file = Files.createDirectories(folder).resolve(part.getKey().replace('/', '-') + ".patch");
            try (var out = new BufferedOutputStream(Files.newOutputStream(file))) {
                new PatchWriter(out, "").write(part.getValue());
            }
        }
        return !parts.isEmpty();
    }

    /** The changes of the earlier candidate that this one goes on from. Empty: there is no such candidate. */
    Optional<Changes> handedOn() throws IOException {
        if (handedOn == null && !work.getBeginsWith().isEmpty()) {
            handedOn = new StepChanges(taskUid, memory, sources).of(List.of(work.getBeginsWith()))
                    .firstEntry()
                    .getValue();
        }
        return Optional.ofNullable(handedOn);
    }
}

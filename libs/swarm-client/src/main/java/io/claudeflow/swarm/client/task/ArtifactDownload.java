package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Progress;
import io.claudeflow.swarm.client.caller.Scratch;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.ArtifactMerge;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Unpacks the artifacts of a task into a folder, and shows the progress. One download, on one thread. */
public record ArtifactDownload(MemoryClient memory, Listener listener) {
    private static final long MAX_ZIP_BYTES = 64L << 20;

    /** @param written is given each file, relative to the folder */
    public void run(NamedTask task, Path folder, Consumer<Path> written) throws IOException, InterruptedException {
        var archives = archives(memory, task, DataPiece.Kind.ARTIFACTS);
        long total = archives.stream().mapToLong(StoredArchive::bytes).sum();
        var progress = new Progress(listener, "downloaded", total);
        if (archives.isEmpty()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "there are no artifacts of " + task.name()
                    + ": a step stores them when it succeeds, and a memory without volumes loses them when it restarts");
        }
        var real = Files.createDirectories(folder).toRealPath();
        var files = ArtifactMerge.unpack(task.uid(), archives, path -> progress.add(memory.part(path)), real).files();
        files.forEach(written);
        listener.say(Phrases.counted(files.size(), "file") + ", " + Progress.size(total));
    }

    /** All artifacts of the task as one zip file in memory. */
    public static byte[] zip(MemoryClient memory, NamedTask task) throws IOException, InterruptedException {
        var archives = archives(memory, task, DataPiece.Kind.ARTIFACTS);
        Usage.require(archives.stream().mapToLong(StoredArchive::bytes).sum() <= MAX_ZIP_BYTES,
                "the artifacts have more than 64 MiB; use: swarm task download " + task.name());
        var bytes = new ByteArrayOutputStream();
        try (var scratch = Scratch.create("swarm-artifacts-")) {
            var folder = scratch.folder().toRealPath();
            var files = new TreeMap<String, FileVersion>();
            for (var file : ArtifactMerge.unpack(task.uid(), archives, memory::part, folder).files()) {
                files.put(file.toString(), FileVersion.of(folder.resolve(file)));
            }
            ZipFiles.write(files, bytes);
        }
        return bytes.toByteArray();
    }

    /** The task's artifacts or its changes. Throws NotFound if some are known to be missing. */
    public static List<StoredArchive> archives(MemoryClient memory, NamedTask task, DataPiece.Kind kind)
            throws InterruptedException {
        var archives = memory.archives(task.uid(), kind == DataPiece.Kind.CHANGES, false)
                .stream()
                .filter(archive -> task.winner().isEmpty()
                        || archive.producer().equals(StoredArchive.step(task.winner())))
                .toList();
        if (archives.stream().allMatch(archive -> archive.digest() == null)) {
            compareWithStatus(task, kind,
                    new RecordedData(archives.size(), archives.stream().mapToLong(StoredArchive::bytes).sum()));
        }
        return archives;
    }

    /** Once the ledger has dropped a SwarmTask, only its status tells whether the memory still has everything. */
    private static void compareWithStatus(NamedTask task, DataPiece.Kind kind, RecordedData found) {
        var resource = task.resource();
        var recorded = resource == null
                ? found
                : RecordedData.of(resource.json().path("status"), kind);
        if (recorded.pieces() > 0 && !recorded.equals(found)) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "%s has stored %d archives of %d bytes, but the shared memory has %d of %d bytes; run the task again"
                            .formatted(task.name(), recorded.pieces(), recorded.bytes(), found.pieces(),
                                    found.bytes()));
        }
    }
}

package io.claudeflow.swarm.cli.task.client;

import io.claudeflow.swarm.cli.process.Usage;
import io.claudeflow.swarm.cli.service.MemoryClient;
import io.claudeflow.swarm.cli.terminal.Phrases;
import io.claudeflow.swarm.cli.terminal.Progress;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.ArtifactFiles;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.workspace.files.LatestArtifacts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Unpacks the artifacts of a task into a folder, and shows the progress. One download, on one thread. */
public final class ArtifactDownload {
    private static final long MAX_ZIP_BYTES = 64L << 20;

    private final MemoryClient memory;
    private final Terminal terminal;

    public ArtifactDownload(MemoryClient memory, Terminal terminal) {
        this.memory = memory;
        this.terminal = terminal;
    }

    /** @param shown the folder as the user has named it */
    public void run(NamedTask task, Path folder, Path shown) throws IOException, InterruptedException {
        var archives = archives(memory, task, DataPiece.Kind.ARTIFACTS);
        long total = archives.stream().mapToLong(StoredArchive::bytes).sum();
        var progress = new Progress(terminal, "downloaded", total);
        if (archives.isEmpty()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "there are no artifacts of " + task.name()
                    + ": a step stores them when it succeeds, and a memory without persistence loses them when it restarts");
        }
        var real = Files.createDirectories(folder).toRealPath();
        var files = new TreeSet<Path>();
        var latest = new LatestArtifacts();
        for (var archive : archives.reversed()) {
            files.addAll(ArtifactFiles.unpack(archive.open(task.uid(), path -> progress.add(memory.part(path))), real,
                    latest));
        }
        files.forEach(file -> terminal.line(shown.resolve(file).toString().replaceAll("\\p{Cc}", "?")));
        if (latest.replaced() > 0) {
            terminal.say("swarm: several steps have produced " + latest.replaced()
                    + " of these files; each is that of the step that ended last");
        }
        terminal.say(Phrases.counted(files.size(), "file") + ", " + Progress.size(total));
    }

    /** All artifacts of the task as one zip file in memory. Of several files with one path, it has the last. */
    public static byte[] zip(MemoryClient memory, NamedTask task) throws IOException, InterruptedException {
        var archives = archives(memory, task, DataPiece.Kind.ARTIFACTS);
        Usage.require(archives.stream().mapToLong(StoredArchive::bytes).sum() <= MAX_ZIP_BYTES,
                "the artifacts have more than 64 MiB; use: swarm task download " + task.name());
        var bytes = new ByteArrayOutputStream();
        var latest = new LatestArtifacts();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var archive : archives.reversed()) {
                // Only the last byte shows whether the digest is right.
                try (var stored = archive.open(task.uid(), memory::part);
                        var files = new ZipInputStream(new ByteArrayInputStream(stored.readAllBytes()))) {
                    for (var entry = files.getNextEntry(); entry != null; entry = files.getNextEntry()) {
                        if (latest.test(entry.getName())) {
                            zip.putNextEntry(new ZipEntry(entry.getName()));
                            files.transferTo(zip);
                        }
                    }
                }
            }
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

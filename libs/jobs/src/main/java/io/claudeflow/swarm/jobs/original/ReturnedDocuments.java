package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.kit.text.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The documents that a person has added again after the swarm had dropped them. Each is a file in a private folder, and has its SHA-256 as its
 * name. The folder is only a cache: a document expires 30 days after it was added.
 */
public record ReturnedDocuments(Path folder, InstantSource clock) {
    private static final Duration LIFETIME = Duration.ofDays(30);
    private static final int BUFFER_BYTES = 64 << 10;

    /** Returns the documents in the user's state folder, after it has deleted the expired ones. */
    public static ReturnedDocuments of(Caller caller) {
        // No local swarm can have a name with a dot.
        var documents = new ReturnedDocuments(
                DataDirectory.of(caller, null, null).path().resolveSibling(".returned-documents"),
                InstantSource.system());
        try {
            documents.removeExpired();
        } catch (IOException e) {
            caller.listener().warn("expired documents in " + documents.folder + " cannot be deleted: " + e);
        }
        return documents;
    }

    /** Whether the run tells its content, without which no file can be recognised as its document. */
    static boolean canTake(JsonNode run) {
        // The digest becomes the name of a file, and an agent has reported it.
        return RunContents.of(run).matches("[0-9a-f]{64}");
    }

    /** Throws Invalid unless the content is that of the run's item. */
    void add(JsonNode run, InputStream content) throws IOException {
        Usage.require(canTake(run), "This row does not tell which file it was read from, so no file can be added.");
        Files.createDirectories(folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        removeExpired();
        var incoming = Files.createTempFile(folder, "incoming-", "");
        try {
            try (var out = Files.newOutputStream(incoming)) {
                long bytes = 0;
                for (byte[] some; (some = content.readNBytes(BUFFER_BYTES)).length > 0;) {
                    bytes += some.length;
                    Usage.require(bytes <= Conversion.MAX_FILE_BYTES, "This file is too large to be shown.");
                    out.write(some);
                }
            }
            try (var in = Files.newInputStream(incoming)) {
                Usage.require(Sha256.hex(in).equals(RunContents.of(run)),
                        "This file is not the one that the row was read from. Choose the unchanged file "
                                + run.path("item").asText() + ".");
            }
            Files.move(incoming, folder.resolve(RunContents.of(run)), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(incoming);
        }
    }

    Optional<Original> find(JsonNode run) throws IOException {
        if (!canTake(run)) {
            return Optional.empty();
        }
        removeExpired();
        var file = folder.resolve(RunContents.of(run));
        return Files.exists(file)
                ? Optional.of(Original.of(run.path("item").asText(), file))
                : Optional.empty();
    }

    /** Deletes the expired documents, and what a killed process has left behind. */
    private void removeExpired() throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        long oldest = clock.instant().minus(LIFETIME).toEpochMilli();
        try (var files = Files.newDirectoryStream(folder, file -> file.toFile().lastModified() < oldest)) {
            for (var file : files) {
                Files.deleteIfExists(file);
            }
        }
    }
}

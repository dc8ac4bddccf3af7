package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of one saved table, which are a stored format. A folder is a table while it has the file of its state. Any thread and any process may use
 * it. Blocks.
 *
 * <pre>
 * table.json         see {@link TableState}
 * documents.jsonl    see {@link DocumentLog}
 * documents/PATH     the documents
 * texts/SHA-256      the texts with which sums are explained, and from which corrections learn
 * incoming/          files that are being written
 * </pre>
 */
final class TableFolder {
    private static final String STATE = "table.json";
    private static final String LOG = "documents.jsonl";
    private static final String INCOMING = "incoming";
    /** No process is still writing a file that has not changed for this long. */
    private static final Duration ABANDONED = Duration.ofDays(1);

    private final Path path;
    private final DocumentLog log;

    @FunctionalInterface
    interface Reading<T> {
        T from(DocumentLog log) throws IOException;
    }

    @FunctionalInterface
    interface Addition {
        void to(DocumentLog log) throws IOException;
    }

    @FunctionalInterface
    interface Change {
        void apply(TableState state, DocumentLog log) throws IOException;
    }

    TableFolder(Path path) {
        this.path = path;
        log = new DocumentLog(path.resolve(LOG));
    }

    /** Makes an empty folder that only its owner can open. It becomes a table with {@link #save}. */
    static TableFolder create(Path path) throws IOException {
        Files.createDirectories(path.resolve(INCOMING),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.createDirectory(path.resolve("documents"));
        Files.createDirectory(path.resolve("texts"));
        Files.createFile(path.resolve(LOG));
        return new TableFolder(path);
    }

    String id() {
        return String.valueOf(path.getFileName());
    }

    boolean exists() {
        return Files.exists(path.resolve(STATE));
    }

    Path documents() {
        return path.resolve("documents");
    }

    TableState state() {
        try {
            return TableState.of(Json.read(Files.readAllBytes(path.resolve(STATE))));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    Instant updated() {
        return read(_ -> Collections.max(
                List.of(Files.getLastModifiedTime(path.resolve(STATE)), Files.getLastModifiedTime(path.resolve(LOG))))
                .toInstant());
    }

    synchronized <T> T read(Reading<T> reading) {
        try {
            log.refresh();
            return reading.from(log);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Runs work that adds to the log, while no other process changes the table. */
    synchronized <T> T write(Reading<T> work) {
        try (var lock = lock("write")) {
            var _ = lock.acquire(MachineLock.Mode.ALONE, () -> true);
            return read(work);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** The same as {@link #write}, for work without a result. */
    void append(Addition addition) {
        var _ = write(own -> {
            addition.to(own);
            return own;
        });
    }

    /** The same as {@link #append}, and it stores the state if that has changed. */
    void change(Change change) {
        append(own -> {
            var state = state();
            var before = state.json().toString();
            change.apply(state, own);
            if (!before.equals(state.json().toString())) {
                save(state);
            }
        });
    }

    void save(TableState state) throws IOException {
        Files.move(incoming(FileVersion.of(Json.bytes(state.json()))), path.resolve(STATE),
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns a lock of this table that is not held yet. Its file is beside the tables, so that it outlives a table that is deleted. */
    MachineLock lock(String purpose) {
        return new MachineLock(path.resolveSibling(""), id() + " " + purpose);
    }

    /** Makes a folder for files that are being written. The caller removes it. */
    Path incomingFolder() throws IOException {
        return Files.createTempDirectory(path.resolve(INCOMING), "");
    }

    /** Returns a copy that is whole on the disk. The caller moves or deletes it. */
    Path incoming(FileVersion content) throws IOException {
        var file = Files.createTempFile(path.resolve(INCOMING), "", "");
        try (var out = new FileOutputStream(file.toFile())) {
            content.copyTo(out);
            out.getChannel().force(false);
            return file;
        } catch (IOException e) {
            Files.delete(file);
            throw e;
        }
    }

    /** Makes an {@link #incoming} file the file of a document. */
    void place(Path incoming, String document) throws IOException {
        var file = documents().resolve(document);
        Files.createDirectories(file.resolveSibling(""));
        Files.move(incoming, file, StandardCopyOption.ATOMIC_MOVE);
    }

    void storeText(String content, String text) throws IOException {
        Files.move(incoming(FileVersion.of(text.getBytes(StandardCharsets.UTF_8))), textFile(content),
                StandardCopyOption.ATOMIC_MOVE);
    }

    Optional<String> text(String content) {
        try {
            return Optional.of(Files.readString(textFile(content)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private Path textFile(String content) throws NoSuchFileException {
        if (!content.matches("[0-9a-f]{64}")) {
            throw new NoSuchFileException(content);
        }
        return path.resolve("texts").resolve(content);
    }

    void delete() throws IOException {
        Files.deleteIfExists(path.resolve(STATE));
        FileTrees.remove(path);
    }

    /** Removes what a process that was killed has left behind: unfinished files, or the whole folder if it is no table. */
    void removeLeftovers() throws IOException {
        try (var files = exists() ? Files.list(path.resolve(INCOMING)) : Stream.of(path)) {
            for (var file : files.toList()) {
                if (Files.getLastModifiedTime(file).toInstant().plus(ABANDONED).isBefore(Instant.now())) {
                    FileTrees.remove(file);
                }
            }
        }
    }

    SwarmException failure(IOException cause) {
        return cause instanceof NoSuchFileException && !exists()
                ? missing()
                : new SwarmException(ErrorCode.EXHAUSTED,
                        "The table's folder " + path + " cannot be used: " + cause.getMessage(), cause);
    }

    static SwarmException missing() {
        return new SwarmException(ErrorCode.NOT_FOUND, "This table does not exist. It may have been deleted.");
    }
}

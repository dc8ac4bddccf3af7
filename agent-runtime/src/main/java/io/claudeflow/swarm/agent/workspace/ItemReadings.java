package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.documents.CodeVersion;
import io.claudeflow.swarm.documents.KeptReadings;
import io.claudeflow.swarm.documents.PrivateDigest;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.memory.StoredReading;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what a step has found out about its item's file in the shared memory, for as long as the task exists. A key has the file's content and the
 * version of the code, so an entry is never out of date, and only this code reads it. A missing entry costs only time. One thread; blocks.
 */
public final class ItemReadings implements KeptReadings {
    private static final String TEXT = "text of ";

    private static @Nullable String version;

    private final ArchiveClient memory;
    private final String taskUid;
    private final boolean fresh;
    private final RunOutput output;
    private final Map<FileVersion, String> digests = new IdentityHashMap<>();
    private boolean hasFound;

    /** @param fresh whether the step does all work again, although an entry is kept */
    ItemReadings(ArchiveClient memory, String taskUid, boolean fresh, RunOutput output) {
        this.memory = memory;
        this.taskUid = taskUid;
        this.fresh = fresh;
        this.output = output;
    }

    /** It covers the modules that read a document, look its values up, and define the kept JSON. */
    private static synchronized String version() throws IOException {
        if (version == null) {
            version = CodeVersion.of(ItemReadings.class, KeptReadings.class, FileVersion.class, StoredReading.class,
                    Json.class);
        }
        return version;
    }

    @Override
    public Optional<Reading> find(String name, FileVersion file) {
        return find(TEXT + name, file, Reading.class);
    }

    @Override
    public void keep(String name, FileVersion file, Reading reading) {
        if (!hasSecret(reading.text())) {
            keepValue(TEXT + name, file, reading);
        }
    }

    /** Whether an earlier step has read the same file. */
    boolean hasFound() {
        return hasFound;
    }

    /** @param subject says what the value is, and names all that it depends on besides the file's content and the code */
    public <T> Optional<T> find(String subject, FileVersion file, Class<T> type) {
        try {
            var found = fresh
                    ? Optional.<T>empty()
                    : memory.peek(path(subject, file))
                            .map(json -> Json.read(new String(json, StandardCharsets.UTF_8), type));
            hasFound |= found.isPresent();
            return found;
        } catch (IOException | IllegalArgumentException unreadableOrDamaged) {
            return Optional.empty();
        }
    }

    /** Does not wait for the memory. A value that has a secret of the task is not kept. */
    public void keepValue(String subject, FileVersion file, Object value) {
        var json = Json.write(value);
        var bytes = json.getBytes(StandardCharsets.UTF_8);
        try {
            if (bytes.length <= MemoryVariables.MAX_VALUE_BYTES && !hasSecret(json)) {
                memory.offer(path(subject, file), bytes);
            }
        } catch (IOException e) {
            output.say("what was read is not kept, so the next run reads the file again: " + e.getMessage());
        }
    }

    private boolean hasSecret(String text) {
        return output.mask().count(text) > 0 || output.fileSecrets().count(text) > 0;
    }

    private String path(String subject, FileVersion file) throws IOException {
        var digest = digests.get(file);
        if (digest == null) {
            digest = PrivateDigest.of(file);
            digests.put(file, digest);
        }
        return StoredReading.path(AttemptLog.owner(taskUid), version() + digest + subject);
    }
}

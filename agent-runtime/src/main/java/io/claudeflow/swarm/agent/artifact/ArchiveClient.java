package io.claudeflow.swarm.agent.artifact;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.output.ServiceWaits;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests of one run for archives in the shared memory. They wait while it is unavailable. Used on the run's virtual thread. */
public final class ArchiveClient {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** A memory that is merely busy answers within this time. */
    private static final Duration PEEK_DEADLINE = Duration.ofSeconds(10);

    /** The most parts that are uploaded at a time. */
    private static final int UPLOADS = 4;

    private final ArtifactStore store;
    private final BooleanSupplier wanted;
    private final RunOutput output;

    /** @param wanted false once the step is stopped */
    public ArchiveClient(ArtifactStore store, BooleanSupplier wanted, RunOutput output) {
        this.store = store;
        this.wanted = wanted;
        this.output = output;
    }

    /** Whether the swarm has a shared memory. */
    public boolean available() {
        return store != ArtifactStore.NONE;
    }

    public boolean wanted() {
        return wanted.getAsBoolean();
    }

    public List<StoredArchive> list(String taskUid, String query) throws IOException {
        return get(StoredArchive.PATH + "/" + taskUid + "?" + query, StoredArchive.Listing.class).archives();
    }

    public <T> T get(String path, Class<T> type) throws IOException {
        return Json.read(new String(get(path), StandardCharsets.UTF_8), type);
    }

    /** @param warnings is told if the memory may lose the archive */
    public Upload upload(String taskUid, String step, int attempt, Consumer<String> warnings) {
        return new Upload(StoredArchive.path(taskUid, step, attempt), step, attempt, warnings);
    }

    public byte[] put(String path, byte[] content) throws IOException {
        return new Request(path, content, output::warn).await();
    }

    /** Throws FileNotFoundException if there is nothing. */
    public byte[] get(String path) throws IOException {
        return new Request(path, null, output::warn).await();
    }

    /** Sends all requests at once, and returns their answers in the same order. An answer is empty if there is nothing. */
    public List<Optional<byte[]>> findAll(List<String> paths) throws IOException {
        var found = new ArrayList<Optional<byte[]>>();
        for (var request : paths.stream().map(path -> new Request(path, null, output::warn)).toList()) {
            try {
                found.add(Optional.of(request.await()));
            } catch (FileNotFoundException e) {
                found.add(Optional.empty());
            }
        }
        return found;
    }

    /** Makes one attempt to read something whose lack costs only time. Empty: there is nothing, or the attempt has failed or is late. */
    public Optional<byte[]> peek(String path) {
        return peek(path, PEEK_DEADLINE);
    }

    Optional<byte[]> peek(String path, Duration deadline) {
        return store.send(path, null, _ -> {})
                .timeout(deadline.toMillis(), TimeUnit.MILLISECONDS)
                .map(Optional::of)
                .otherwise(Optional.empty())
                .await();
    }

    /** Makes one attempt to store something whose loss costs only time, and does not wait for it. */
    public void offer(String path, byte[] content) {
        var _ = store.send(path, content, _ -> {});
    }

    /** A request that has been sent, and is repeated while the store is unavailable. */
    private final class Request {
        private final String path;
        private final byte @Nullable [] content;
        private final Consumer<String> warnings;
        private Future<byte[]> answer;

        Request(String path, byte @Nullable [] content, Consumer<String> warnings) {
            this.warnings = warnings;
            this.path = path;
            this.content = content;
            answer = store.send(path, content, warnings);
        }

        byte[] await() throws IOException {
            try (var wait = output.waits().on(ServiceWaits.MEMORY)) {
                while (wanted.getAsBoolean()) {
                    try {
                        return answer.await();
                    } catch (SwarmException e) {
                        if (!e.code().equals(ErrorCode.UNAVAILABLE)) {
                            throw e;
                        }
                        wait.failed(e);
                        LockSupport.parkNanos(PAUSE.toNanos());
                        answer = store.send(path, content, warnings);
                    }
                }
            } catch (SwarmException e) {
                throw e.code().equals(ErrorCode.NOT_FOUND)
                        ? new FileNotFoundException(e.getMessage())
                        : new IOException(e.getMessage(), e);
            }
            throw new IOException("the step was stopped");
        }
    }

    /** Sends what is written in parts. */
    public final class Upload extends OutputStream {
        private final String step;
        private final int attempt;
        private final Consumer<String> warnings;
        private final String path;
        private final ByteArrayOutputStream part = new ByteArrayOutputStream();
        private final Queue<Request> open = new ArrayDeque<>();
        private final MessageDigest digest = Sha256.digest();
        private int parts;
        private int lastPartBytes;

        private Upload(String path, String step, int attempt, Consumer<String> warnings) {
            this.step = step;
            this.attempt = attempt;
            this.warnings = warnings;
            this.path = path;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[]{(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            digest.update(bytes, offset, length);
            for (int done = 0; done < length;) {
                int fits = Math.min(length - done, StoredArchive.PART_BYTES - part.size());
                part.write(bytes, offset + done, fits);
                done += fits;
                if (part.size() == StoredArchive.PART_BYTES) {
                    send();
                }
            }
        }

        /** The first part goes alone, because it frees the room that earlier attempts have taken. */
        private void send() throws IOException {
            if (open.size() == UPLOADS || parts == 1 && !open.isEmpty()) {
                open.remove().await();
            }
            lastPartBytes = part.size();
            open.add(new Request(path + "/" + parts++, part.toByteArray(), warnings));
            part.reset();
        }

        public StoredArchive complete() throws IOException {
            if (part.size() > 0) {
                send();
            }
            for (var request : open) {
                request.await();
            }
            new Request(path,
                    Json.write(Map.of("parts", parts, "lastPartBytes", lastPartBytes)).getBytes(StandardCharsets.UTF_8),
                    warnings).await();
            return new StoredArchive(step, attempt, parts,
                    Math.max(0, parts - 1L) * StoredArchive.PART_BYTES + lastPartBytes,
                    HexFormat.of().formatHex(digest.digest()), null);
        }
    }
}

package io.claudeflow.swarm.memory.artifact;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.vertx.core.Future;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Users' archives, named by their digests, which readers verify too. {@link UploadEviction} deletes them. Used on the memory's context. */
public final class Uploads {
    private static final String OPERATOR = "operator";

    private final Artifacts artifacts;
    private final Claims claims;

    public Uploads(Artifacts artifacts, Memory memory) {
        this.artifacts = artifacts;
        this.claims = new Claims(new ArtifactEntries(memory));
    }

    public static Artifacts.Run run(String name) {
        return new Artifacts.Run(name, StoredArchive.step(""), 1);
    }

    /** Fails with NotFound unless it is whole, and it can then be stored again. */
    public Future<StoredArchive> find(String name) {
        var missing = new SwarmException(ErrorCode.NOT_FOUND, "the swarm no longer has the upload " + name
                + ", because the inputs of ended jobs give way to newer ones, or because the memory has lost it;"
                + " run the job's command again, or upload the files again with --input");
        return artifacts.archives(name).compose(found -> {
            var stored = found.stream().findFirst().orElseThrow(() -> missing);
            return artifacts.isWhole(run(name), stored.parts())
                    .compose(whole -> whole
                            ? Future.succeededFuture(new StoredArchive(stored.step(), 1, stored.parts(), stored.bytes(),
                                    name.substring(StoredArchive.UPLOAD.length()), null))
                            : artifacts.delete(name).compose(_ -> Future.failedFuture(missing)));
        });
    }

    /** As {@link #find}, and the upload then stays for the task that the holder is about to create. Also fails with Unavailable. */
    public Future<StoredArchive> claim(String name, String holder) {
        // Counting renews the time of the upload's entry, which the sweep goes by.
        return claims.add(name, holder, true)
                .compose(_ -> find(name))
                .compose(found -> artifacts.count(name, 0).map(found));
    }

    /** Keeps the uploads of a task that runs again, and completes with those that are gone. Fails with Unavailable. */
    public Future<List<String>> claimForRetry(List<String> names) {
        return Batches
                .<String, Optional<String>>run(names,
                        name -> claims.add(name, OPERATOR, false)
                                .compose(_ -> find(name))
                                .map(Optional.<String>empty())
                                .recover(cause -> SwarmException.hasCode(cause, ErrorCode.NOT_FOUND)
                                        ? Future.succeededFuture(Optional.of(name))
                                        : Future.failedFuture(cause)))
                .map(gone -> gone.stream().flatMap(Optional::stream).toList());
    }

    /** Stores a part. A command whose part is refused creates no task, so its other uploads need not wait for one. */
    public Future<Void> put(String name, int number, byte[] content, @Nullable String holder) {
        return artifacts.put(run(name), number, content)
                .recover(cause -> holder != null
                        && Stream.of(MemoryCodes.FULL, MemoryCodes.DISK_FULL, ErrorCode.TOO_LARGE)
                                .anyMatch(code -> SwarmException.hasCode(cause, code))
                                        ? claims.release(holder).transform(_ -> Future.failedFuture(cause))
                                        : Future.failedFuture(cause));
    }

    /**
     * Makes an upload visible, and claims it. Fails with NotFound if a part is missing.
     *
     * @param verify whether to fail with Invalid if it has another digest than its name says
     */
    public Future<Void> complete(String name, int parts, long bytes, String holder, boolean verify) {
        var run = run(name);
        return claims.add(name, holder, true)
                .compose(
                        _ -> verify ? digest(run, 0, parts, bytes, Sha256.digest(bytes)) : Future.succeededFuture(name))
                .compose(found -> name.equals(found)
                        ? artifacts.complete(run, parts, bytes)
                        : artifacts.discard(run)
                                .compose(_ -> Future.failedFuture(new SwarmException(ErrorCode.INVALID,
                                        "upload: the parts have the digest " + found
                                                + "; upload them under that name"))));
    }

    /** Holds one part at a time. */
    private Future<String> digest(Artifacts.Run run, int next, int parts, long bytesLeft, MessageDigest seen) {
        if (next == parts && (parts == 0 || bytesLeft != 0)) {
            return Future.failedFuture(new SwarmException(ErrorCode.INVALID,
                    "parts, lastPartBytes: do not match the length of the stored parts"));
        }
        if (next == parts) {
            return Future.succeededFuture(StoredArchive.UPLOAD + HexFormat.of().formatHex(seen.digest()));
        }
        return artifacts.get(run, next).compose(part -> {
            seen.update(part);
            return digest(run, next + 1, parts, bytesLeft - part.length, seen);
        });
    }
}

package io.claudeflow.swarm.memory.artifact;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.vertx.core.Future;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;

/** Users' archives, named by their digests, which readers verify too. One stays as long as a task names it. Used on the memory's context. */
public record Uploads(Artifacts artifacts) {
    /** The time from an upload, or from the question whether it exists, to the task that names it. */
    private static final Duration GRACE = Duration.ofMinutes(15);

    public static Artifacts.Run run(String name) {
        return new Artifacts.Run(name, StoredArchive.step(""), 1);
    }

    static boolean awaitsTask(Listed indexed, Instant now) {
        return ArtifactEntries.segment(indexed, 1).startsWith(StoredArchive.UPLOAD)
                && indexed.stored().entry().updated().plus(GRACE).isAfter(now);
    }

    /** Renews its grace period. Fails with NotFound unless it is whole, and it can then be stored again. */
    public Future<StoredArchive> find(String name) {
        var missing = new SwarmException(ErrorCode.NOT_FOUND,
                "the shared memory does not have the upload " + name + "; upload the files again with --input");
        return artifacts.archives(name).compose(found -> {
            var stored = found.stream().findFirst().orElseThrow(() -> missing);
            return artifacts.count(name, 0)
                    .compose(_ -> artifacts.isWhole(run(name), stored.parts()))
                    .compose(whole -> whole
                            ? Future.succeededFuture(new StoredArchive(stored.step(), 1, stored.parts(), stored.bytes(),
                                    name.substring(StoredArchive.UPLOAD.length()), null))
                            : artifacts.delete(name).compose(_ -> Future.failedFuture(missing)));
        });
    }

    /** Makes an upload visible. Fails with Invalid if it has another digest than its name says, and with NotFound if a part is missing. */
    public Future<Void> complete(String name, int parts, long bytes) {
        var run = run(name);
        return digest(run, 0, parts, bytes, Sha256.digest()).compose(found -> name.equals(found)
                ? artifacts.complete(run, parts, bytes)
                : artifacts.discard(run)
                        .compose(_ -> Future.failedFuture(new SwarmException(ErrorCode.INVALID,
                                "upload: the parts have the digest " + found + "; upload them under that name"))));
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

package io.claudeflow.swarm.memory.artifact;

import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.type;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.port.Bucket;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/**
 * Finds the content of a part where the type of its entry says. With the part's length as the type, the entry has the content. With
 * {@value #IN_S3}, or with {@value #IN_FOLDER} and the length, the entry is empty, and the rest of its key is the name in that bucket.
 */
record Parts(ArtifactEntries entries, @Nullable Bucket s3, @Nullable Bucket folder) {
    static final String PREFIX = "parts/";
    static final String IN_S3 = "s3";
    static final String IN_FOLDER = "file.";

    static String name(Listed part) {
        return part.id().key().substring(PREFIX.length());
    }

    static boolean inFolder(Listed part) {
        return type(part.stored()).startsWith(IN_FOLDER);
    }

    static boolean inMemory(Listed part) {
        return !inFolder(part) && !type(part.stored()).equals(IN_S3);
    }

    /** The bytes that a part takes in the memory or in the folder. */
    static long length(Listed part) {
        var type = type(part.stored());
        return type.equals(IN_S3) ? 0 : Long.parseLong(type.replace(IN_FOLDER, ""));
    }

    private @Nullable Bucket bucket(Listed part) {
        return inMemory(part) ? null : inFolder(part) ? folder : s3;
    }

    /** Takes an entry with its value. Fails with NotFound. */
    Future<byte[]> content(Listed part) {
        var bucket = bucket(part);
        if (bucket != null) {
            return bucket.get(name(part));
        }
        if (inMemory(part)) {
            return Future.succeededFuture(part.stored().entry().value().bytes());
        }
        return Future.failedFuture(inFolder(part)
                ? withoutFolder()
                : new SwarmException(ErrorCode.NOT_FOUND,
                        "the part is in S3, but the SwarmCluster no longer has spec.artifacts.path"));
    }

    /** A gateway from before the swarm got its folder must not take the files for lost. */
    static SwarmException withoutFolder() {
        return new SwarmException(ErrorCode.UNAVAILABLE,
                "the part is in the folder for the files of tasks, which this gateway does not have yet; ask again");
    }

    Future<Boolean> exists(Listed part) {
        var bucket = bucket(part);
        if (bucket != null) {
            return bucket.exists(name(part));
        }
        return inFolder(part) ? Future.failedFuture(withoutFolder()) : Future.succeededFuture(inMemory(part));
    }

    /** Completes with false if another request has deleted the part already. */
    Future<Boolean> delete(Listed part) {
        var bucket = bucket(part);
        return (bucket == null ? Future.succeededFuture() : bucket.delete(name(part)))
                .compose(_ -> entries.delete(part.id()));
    }
}

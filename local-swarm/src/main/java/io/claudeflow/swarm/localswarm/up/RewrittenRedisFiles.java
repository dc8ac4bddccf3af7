package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The configuration files on the volumes of a memory from a release with Sentinels. Redis and Sentinel have written absolute paths into
 * them, and refuse to start once the data directory has moved. Their pods run once more before the operator replaces them, and need none of
 * these lines: Redis gets its paths as arguments, and a Sentinel uses no directory.
 */
final class RewrittenRedisFiles {
    private static final List<String> NAMES = List.of("redis.conf", "sentinel.conf");
    private static final Pattern ABSOLUTE_PATH = Pattern.compile("(dir|aclfile) \"/.*");

    private RewrittenRedisFiles() {}

    /** Removes the lines with a path from the files on a volume that has some. Call it before the pods start. */
    static void removePaths(Path volume) {
        for (var name : NAMES) {
            var file = volume.resolve(name);
            try {
                if (Files.exists(file)) {
                    rewrite(file);
                }
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.UNAVAILABLE, file + " cannot be updated: " + e.getMessage()
                        + "; make it writable, or make room on its disk", e);
            }
        }
    }

    private static void rewrite(Path file) throws IOException {
        var lines = Files.readAllLines(file);
        var kept = lines.stream().filter(ABSOLUTE_PATH.asMatchPredicate().negate()).toList();
        if (kept.size() < lines.size()) {
            // The file has passwords, and a temporary file is readable by its owner alone.
            var next = Files.createTempFile(file.getParent(), "config", ".tmp");
            Files.move(Files.write(next, kept), file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}

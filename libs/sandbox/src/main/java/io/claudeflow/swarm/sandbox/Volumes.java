package io.claudeflow.swarm.sandbox;

import java.nio.file.Path;
import java.util.List;

/**
 * The pod's volumes, and where scripts see them.
 *
 * @param root  the mount root: {@code /} in a container
 * @param paths the volumes' absolute mount paths
 */
public record Volumes(Path root, List<Path> paths) {
    private static final Path SYSTEM = Path.of("/");

    public Volumes {
        paths = paths.stream().map(Path::normalize).distinct().sorted().toList();
        paths.forEach(path -> {
            if (!path.isAbsolute() || path.getNameCount() == 0) {
                throw new IllegalArgumentException("allowed are absolute paths other than /, joined by :");
            }
        });
    }

    /** For a pod with its own root file system, where volumes are at their mount paths already. */
    public static Volumes none() {
        return new Volumes(SYSTEM, List.of());
    }

    /** Whether the volumes are at other paths than those that scripts use. */
    public boolean elsewhere() {
        return !root.equals(SYSTEM) && !paths.isEmpty();
    }

    /**
     * The real path of a path in a script: below the mount root when it belongs to a volume, otherwise unchanged, because scripts also see
     * the machine's own files. Throws IllegalArgumentException when it is not absolute.
     */
    public Path real(String scriptPath) {
        var path = Path.of(scriptPath).normalize();
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException("'" + scriptPath + "' is not an absolute path");
        }
        return paths.stream().anyMatch(path::startsWith) ? root.resolve(SYSTEM.relativize(path)) : path;
    }
}

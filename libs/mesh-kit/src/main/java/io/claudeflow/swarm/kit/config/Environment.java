package io.claudeflow.swarm.kit.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The configuration of a pod: its environment variables and its mounted files.
 *
 * @param variables the environment variables
 * @param mountRoot the folder that contains absolute mount paths: {@code /} in a container, or a folder of the pod if the kubelet has no
 *                  mount namespaces
 */
public record Environment(Map<String, String> variables, Path mountRoot) {
    /** The mount root of a process, set by kubelets without mount namespaces. */
    public static final String MOUNT_ROOT = "SWARM_MOUNT_ROOT";

    public Environment {
        variables = Map.copyOf(variables);
    }

    /** The environment of a process. {@value #MOUNT_ROOT} sets the mount root; its default is {@code /}. */
    public static Environment of(Map<String, String> variables) {
        return new Environment(variables, Path.of(variables.getOrDefault(MOUNT_ROOT, "/")));
    }

    /** The real path of a file that is mounted at {@code absolute}. */
    public Path path(String absolute) {
        var path = Path.of(absolute);
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException("absolute: '" + absolute + "' does not start with /");
        }
        return mountRoot.resolve(path.getRoot().relativize(path)).normalize();
    }

    /**
     * The content of a file in a mounted folder, without surrounding white space. Throws IllegalArgumentException with the path of the
     * file.
     */
    public String text(String mount, String name) {
        var file = path(mount).resolve(name);
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new IllegalArgumentException("the file " + file + " cannot be read", e);
        }
    }
}

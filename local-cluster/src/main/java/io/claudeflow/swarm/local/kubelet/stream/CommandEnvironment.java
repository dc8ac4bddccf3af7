package io.claudeflow.swarm.local.kubelet.stream;

import io.claudeflow.swarm.kit.config.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The environment of a command that is executed in a container.
 *
 * @param environment the container's variables
 * @param root        the folder that contains the container's mount paths; also the working directory
 * @param namespace   the namespace whose Services can be reached by their short names
 * @param names       the hosts file that replaces cluster DNS
 */
public record CommandEnvironment(Map<String, String> environment, Path root, String namespace, Path names) {
    private static final Path SYSTEM = Path.of("/etc/hosts");
    /** The default PATH, when the container has none. */
    private static final String PROGRAMS = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/homebrew/bin";

    /**
     * Runs the command {@code $2…} with the hosts file {@code $1} as /etc/hosts: in a mount namespace of its own, if the system allows one.
     */
    private static final String NAMED = """
            names=$1; shift
            for as in --map-root-user ''; do
              if unshare $as --mount true 2>/dev/null; then
                exec unshare $as --mount sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "$names" "$@"
              fi
            done
            exec "$@"
            """;

    Process start(List<String> command, boolean terminal) throws IOException {
        var words = new ArrayList<>(List.of("sh", "-c", NAMED, "sh", hosts().toString()));
        if (terminal) {
            words.addAll(
                    List.of("script", "--quiet", "--return", "--flush", "--command", quoted(command), "/dev/null"));
        } else {
            words.addAll(command);
        }
        var builder = new ProcessBuilder(words).directory(root.toFile());
        var variables = new HashMap<>(environment);
        variables.putIfAbsent("PATH", PROGRAMS);
        variables.putIfAbsent("TERM", "xterm");
        // Marks the process, so that the kubelet can find it if it outlives the pod.
        variables.put(Environment.MOUNT_ROOT, root.toString());
        builder.environment().clear();
        builder.environment().putAll(variables);
        return builder.start();
    }

    private static String quoted(List<String> command) {
        return String.join(" ", command.stream().map(word -> "'" + word.replace("'", "'\\''") + "'").toList());
    }

    /** The system's hosts file, the cluster's, and the short names of Services in the same namespace. */
    private Path hosts() throws IOException {
        var lines = new ArrayList<String>();
        if (Files.isReadable(SYSTEM)) {
            lines.addAll(Files.readAllLines(SYSTEM));
        }
        var suffix = "." + namespace;
        for (var line : Files.exists(names) ? Files.readAllLines(names) : List.<String>of()) {
            lines.add(line);
            var words = line.split(" ");
            for (var name : words) {
                if (name.endsWith(suffix)) {
                    lines.add(words[0] + " " + name.substring(0, name.length() - suffix.length()));
                }
            }
        }
        var written = Files.write(Files.createTempFile(root.getParent(), "hosts", ""), lines);
        return Files.move(written, root.resolveSibling("exec.hosts"), StandardCopyOption.ATOMIC_MOVE);
    }
}

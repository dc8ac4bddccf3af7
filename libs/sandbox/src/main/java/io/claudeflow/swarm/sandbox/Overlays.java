package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.StepMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The ways in which a sandbox gets overlays, the preferred one first. Both start only bubblewrap with the right to make namespaces, which is
 * all that Ubuntu's AppArmor allows.
 */
enum Overlays {
    /**
     * An outer bubblewrap keeps the capabilities of its user namespace, mounts the overlays, and starts the sandbox. It works with every version,
     * and spares the flush of the whole disk with which Linux ends an overlay unless it is volatile.
     */
    OUTER_NAMESPACE,
    /** The option of bubblewrap 0.11, for systems that give its children no capabilities. */
    OPTION;

    /** The paths are relative, because the options of an overlay cannot have every character. */
    private static final String MOUNT = """
            while [ "$1" != -- ]; do
              cd "$1" && "$0" -n -c -t overlay -o "userxattr,volatile,index=off,lowerdir=lower,upperdir=upper,workdir=$2" overlay merged || exit
              shift 2
            done
            shift; exec "$@"
            """;

    /** The words before the command line of the sandbox. Its program is the last of them. Blocks. */
    List<String> launcher(List<StepMount> overlays, Path step, Sandbox.Programs programs) throws IOException {
        var bwrap = programs.find("bwrap").toString();
        if (this == OPTION || overlays.isEmpty()) {
            return List.of(bwrap);
        }
        var words = new ArrayList<>(
                List.of(bwrap, "--unshare-user", "--uid", "0", "--gid", "0", "--cap-add", "ALL", "--dev-bind", "/",
                        "/"));
        var layers = new ArrayList<String>();
        for (var overlay : overlays) {
            var layer = overlay.layer(step);
            Files.createDirectories(layer.resolve("merged"));
            words.addAll(List.of("--ro-bind", overlay.source().toRealPath().toString(),
                    Files.createDirectories(layer.resolve("lower")).toRealPath().toString()));
            layers.addAll(List.of(layer.toString(), String.valueOf(workFolder(overlay, step).getFileName())));
        }
        words.addAll(
                List.of("--", programs.find("bash").toString(), "-p", "-c", MOUNT, programs.find("mount").toString()));
        words.addAll(layers);
        words.addAll(List.of("--", bwrap, "--unshare-user", "--uid", Files.getAttribute(step, "unix:uid").toString(),
                "--gid", Files.getAttribute(Path.of("/proc/self"), "unix:gid").toString()));
        return words;
    }

    /** The options with which the sandbox shows one overlay. Blocks. */
    List<String> options(StepMount overlay, Path step) throws IOException {
        return this == OPTION
                ? List.of("--overlay-src", overlay.source().toString(), "--overlay", overlay.writes(step).toString(),
                        workFolder(overlay, step).toString(), overlay.target().toString())
                : List.of("--bind", overlay.layer(step).resolve("merged").toString(), overlay.target().toString());
    }

    /** Each mount needs a new one, because the overlay of the step's last command may still be ending. */
    private static Path workFolder(StepMount overlay, Path step) throws IOException {
        Files.createDirectories(overlay.writes(step));
        return Files.createTempDirectory(overlay.layer(step), "work");
    }
}

package io.claudeflow.swarm.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sandbox of one step in a pod, where no Linux namespaces can be created. The step's commands can read the container image, and can write to their
 * own folders and to the task volumes. Any other mount may hold a secret, so it is hidden.
 *
 * @param rules the arguments of {@link Landlock} that grant rights on files
 * @param closedPorts the TCP ports to which commands cannot connect
 */
public record PodSandbox(List<String> rules, List<Integer> closedPorts, StepFolder folder) implements Isolation {
    private static final List<String> STANDARD_MOUNTS = List.of("/proc", "/sys", "/etc/hosts", "/etc/hostname",
            "/etc/resolv.conf", "/etc/passwd", "/etc/group");
    /** Container runtimes mount GPU drivers below these folders. */
    private static final List<String> DRIVER_FOLDERS = List.of("/usr", "/lib", "/lib64", "/bin");
    private static final List<String> SHARED_FOLDERS = List.of("/tmp", "/var/tmp", "/run", "/var/run", "/dev");
    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /** Call it before the step's first command. Fails if the node has no Landlock. Blocks. */
    static PodSandbox of(SandboxConfig config, StepFolder folder) throws IOException {
        requireVersion(Landlock.version());
        var machine = new HostFiles();
        var secrets = Stream.concat(Stream.of(config.workspace().toAbsolutePath()),
                Stream.ofNullable(config.tokenFile()))
                .map(machine::real)
                .toList();
        var hidden = new ArrayList<>(secrets);
        hidden.addAll(hiddenMounts(Files.readAllLines(Path.of("/proc/self/mounts"))));
        SHARED_FOLDERS.stream().map(Path::of).forEach(hidden::add);

        var rights = new LinkedHashMap<Path, Long>();
        Stream.concat(allBut(hidden, Path.of("/")),
                Stream.of(config.caBundle(), config.machineFolder().resolve("bin")))
                .forEach(path -> rights.put(path,
                        Files.isDirectory(path) ? Landlock.READ : Landlock.READ & ~Landlock.READ_DIR));
        // Python's multiprocessing needs /dev/shm, where it uses random names.
        rights.put(Path.of("/dev"), ~Landlock.READ_DIR);
        for (var volume : config.volumes().paths()) {
            if (secrets.stream().anyMatch(secret -> secret.startsWith(machine.real(volume)))) {
                throw new IOException("no sandbox can be made, because the volume at " + volume
                        + " contains the agent's own files; choose another mountPath");
            }
            // The path to a volume inside another one could be replaced with a link before the next command starts.
            if (config.volumes().paths().stream().filter(volume::startsWith).count() == 1) {
                rights.put(volume, Landlock.ALL);
            }
        }
        // The agent reads the inner folders afterwards, so a command must not replace them with links.
        rights.put(folder.root(), ~Landlock.REMOVE_DIR);
        machine.list(folder.root())
                .stream()
                .filter(inner -> Files.isDirectory(inner, LinkOption.NOFOLLOW_LINKS))
                .forEach(inner -> rights.put(inner, Landlock.ALL));
        return new PodSandbox(rights.entrySet()
                .stream()
                .flatMap(rule -> Stream.of(rule.getValue().toString(), rule.getKey().toString()))
                .toList(), List.of(), folder);
    }

    /** The same sandbox without the network, as far as Landlock can close it. */
    PodSandbox closing(List<Integer> proxyPorts) {
        return new PodSandbox(rules, Stream.concat(ClosedPorts.ALWAYS.stream(), proxyPorts.stream()).toList(), folder);
    }

    static void requireVersion(int version) throws IOException {
        if (version < Landlock.MIN_VERSION) {
            throw new IOException("no sandbox can be made, because "
                    + (version < 0 ? "the pod cannot use Landlock" : "the node's Landlock is too old")
                    + " (Linux " + System.getProperty("os.version")
                    + "); use nodes with Linux 5.19 or newer on which Landlock is enabled."
                    + " To run the task without a sandbox, use --no-sandbox or spec.sandbox: false; for all tasks, set spec.sandbox: false in the SwarmCluster");
        }
    }

    /** Returns the mount points to hide. A mount in a driver folder stays visible unless it is a tmpfs, which is how Kubernetes mounts Secrets. */
    static List<Path> hiddenMounts(List<String> mounts) {
        var hidden = new ArrayList<Path>();
        for (var line : mounts) {
            var fields = line.split(" ", -1);
            var path = Path.of(OCTAL_ESCAPE.matcher(fields[1])
                    .replaceAll(
                            code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8)))));
            boolean driver = DRIVER_FOLDERS.stream().anyMatch(path::startsWith) && !fields[2].equals("tmpfs");
            if (path.getNameCount() > 0 && !driver && STANDARD_MOUNTS.stream().noneMatch(path::startsWith)) {
                hidden.add(path);
            }
        }
        return hidden;
    }

    /**
     * Returns the paths that cover everything under {@code path} except the hidden paths. Landlock has only allow rules, so a folder that contains a
     * hidden path is allowed entry by entry. Symbolic links are skipped, because a rule for a link would apply to its target.
     */
    private static Stream<Path> allBut(List<Path> hidden, Path path) {
        if (hidden.contains(path) || Files.isSymbolicLink(path)) {
            return Stream.empty();
        }
        return hidden.stream().anyMatch(inner -> inner.startsWith(path))
                ? new HostFiles().list(path).stream().flatMap(child -> allBut(hidden, child))
                : Stream.of(path);
    }

    @Override
    public List<String> wrap(List<String> command, Path work, Path root) {
        var ports = closedPorts.stream().map(String::valueOf).collect(Collectors.joining(","));
        return Stream
                .of(SmallJvm.command(SmallJvm.JAR, Landlock.class), List.of(ports), rules,
                        List.of("--", "/usr/bin/env"), command)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Map<String, String> variables(Map<String, String> commandVariables) {
        var all = new HashMap<>(commandVariables);
        // Java ignores $TMPDIR, and /tmp is hidden.
        all.merge("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + folder.temporary(),
                (given, tmpdir) -> tmpdir + " " + given);
        return all.entrySet()
                .stream()
                .collect(Collectors.toMap(variable -> Landlock.PREFIX + variable.getKey(), Map.Entry::getValue));
    }
}

package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.volume.Volumes;
import io.claudeflow.swarm.kit.text.JsonText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a sandboxed command sees of the machine: the system, the programs on its PATH, and its own folders. Later lists win over earlier ones.
 *
 * @param hidden the user's private folders, in case they are below those of the system
 */
record SandboxPlan(List<Path> system, List<Path> hidden, List<Path> readable, List<Path> writable) {
    private static final List<Path> SYSTEM = Stream
            .of("/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/etc", "/opt", "/nix", "/snap", "/sys")
            .map(Path::of)
            .toList();
    /** What the programs in a folder {@code bin} or {@code shims} need beside it. The rest may be private, as in ~/.local and ~/.cargo. */
    private static final List<String> BESIDE_PROGRAMS = List.of("bin", "lib", "lib64", "libexec", "include",
            "pyvenv.cfg", "versions", "version");
    /** The files by which a whole installation is known: of conda, a JDK, Go and Maven. */
    private static final List<String> INSTALLATIONS = List.of("conda-meta", "lib/jrt-fs.jar", "go.env", "bin/m2.conf");
    private static final int MAX_LINKS = 8;

    /** Blocks. */
    static SandboxPlan of(List<Path> privateFolders, String path, List<Path> files, List<Path> writable) {
        var machine = new HostFiles();
        var hidden = privateFolders.stream()
                .map(machine::real)
                .filter(folder -> Files.isDirectory(folder) && folder.getNameCount() > 0)
                .sorted()
                .toList();
        Predicate<Path> visible = file -> SYSTEM.stream().anyMatch(file::startsWith)
                && hidden.stream().noneMatch(file::startsWith);
        var wanted = new TreeSet<>(files);
        wanted.add(machine.real(Path.of("/etc/resolv.conf")));
        Stream.of(path.split(":", -1))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .map(Path::normalize)
                .filter(visible.negate())
                // The links in these folders may be from a model.
                .filter(folder -> writable.stream().noneMatch(folder::startsWith))
                .filter(Files::isDirectory)
                .forEach(folder -> {
                    wanted.add(folder);
                    wanted.addAll(installation(folder));
                    machine.list(folder).forEach(program -> wanted.addAll(targets(program, machine)));
                });
        var readable = new ArrayList<Path>();
        for (var file : wanted) {
            if (Files.exists(file) && !visible.test(file)
                    && hidden.stream().noneMatch(folder -> folder.startsWith(machine.real(file)))
                    && readable.stream().noneMatch(file::startsWith)) {
                readable.add(file);
            }
        }
        return new SandboxPlan(SYSTEM.stream().filter(Files::exists).toList(), hidden, readable, writable);
    }

    /** The Python of a virtual environment, for example, is a link into another installation. */
    private static List<Path> targets(Path program, HostFiles machine) {
        var found = new ArrayList<Path>();
        var file = program;
        for (int links = 0; links < MAX_LINKS && Files.isRegularFile(file) && Files.isSymbolicLink(file); links++) {
            file = file.resolveSibling(machine.link(file).orElse(file)).normalize();
            found.add(file);
            found.addAll(installation(Objects.requireNonNull(file.getParent())));
        }
        // pipx and uv link to a script, whose interpreter is beside it.
        if (!found.isEmpty() && !program.endsWith("python") && Files.exists(file.resolveSibling("../pyvenv.cfg"))) {
            found.addAll(targets(file.resolveSibling("python"), machine));
        }
        return found;
    }

    private static List<Path> installation(Path programs) {
        var parent = programs.getParent();
        if (parent == null || Stream.of("bin", "shims", "node_modules/.bin").noneMatch(programs::endsWith)) {
            return List.of();
        }
        return programs.endsWith(".bin") || INSTALLATIONS.stream().map(parent::resolve).anyMatch(Files::exists)
                ? List.of(parent)
                : BESIDE_PROGRAMS.stream().map(parent::resolve).toList();
    }

    /** The options of bubblewrap. The command gets no capabilities, sees only its own processes, and keeps the network. */
    List<String> bubblewrapOptions(Volumes volumes, StepFolder folder) {
        var options = new ArrayList<>(List.of("--unshare-pid", "--unshare-ipc", "--cap-drop", "ALL", "--proc", "/proc",
                "--dev", "/dev", "--bind", folder.sandboxTemporary().toString(), "/tmp"));
        if (!folder.shortRoot().equals(folder.root())) {
            options.addAll(List.of("--symlink", folder.root().toString(), folder.shortRoot().toString()));
        }
        system.forEach(path -> options.addAll(List.of("--ro-bind", path.toString(), path.toString())));
        hidden.stream()
                .filter(path -> system.stream().anyMatch(path::startsWith))
                .forEach(path -> options.addAll(List.of("--tmpfs", path.toString())));
        readable.forEach(path -> options.addAll(List.of("--ro-bind", path.toString(), path.toString())));
        writable.forEach(path -> options.addAll(List.of("--bind", path.toString(), path.toString())));
        volumes.paths()
                .forEach(path -> options
                        .addAll(List.of("--bind", volumes.real(path.toString()).toString(), path.toString())));
        options.addAll(List.of("--remount-ro", "/"));
        return options;
    }

    /** The profile for macOS's sandbox-exec, in which the last matching rule applies. Of the system's services, commands reach only those for users' names, the network and certificates. */
    String seatbeltProfile() {
        return """
                (version 1)
                (deny default)
                (allow process-fork process-exec sysctl-read ipc-posix-sem pseudo-tty system-socket file-read* file-map-executable)
                (allow signal process-info* (target same-sandbox))
                (deny sysctl-read (sysctl-name-prefix "kern.procargs"))
                (allow sysctl-write (sysctl-name "kern.grade_cputype"))
                (allow mach-lookup (global-name-prefix "com.apple.system.opendirectoryd.") (global-name-prefix "com.apple.SystemConfiguration.")
                  (global-name-prefix "com.apple.trustd") (global-name "com.apple.networkd") (global-name "com.apple.bsd.dirhelper"))
                (allow network*)
                (deny network-outbound (remote unix-socket))
                (allow network-outbound (remote unix-socket (path-literal "/private/var/run/mDNSResponder")))
                (deny file-read-data (subpath "/dev") (subpath "/Users") (subpath "/Volumes") (subpath "/private/tmp") (subpath "/private/var/folders")%s)
                (allow file-read-data (literal "/dev") (literal "/dev/random") (literal "/dev/urandom")%s)
                (allow file-read-data file-write* file-ioctl (literal "/dev/null") (literal "/dev/zero") (literal "/dev/ptmx") (subpath "/dev/fd")
                  (require-all (subpath "/dev") (extension "com.apple.sandbox.pty"))%s)
                """
                .formatted(subpaths(hidden), subpaths(readable), subpaths(writable))
                + writable.stream()
                        .map(path -> "(allow network-outbound (remote unix-socket" + subpaths(List.of(path)) + "))\n")
                        .collect(Collectors.joining());
    }

    private static String subpaths(List<Path> paths) {
        return paths.stream()
                .map(path -> " (subpath " + JsonText.quoted(new HostFiles().real(path).toString()) + ")")
                .collect(Collectors.joining());
    }
}

package io.claudeflow.swarm.sandbox;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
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

    /**
     * Blocks.
     *
     * @param replaced whether the step has files of its own at a path, so that the user's are not shown there
     */
    static SandboxPlan of(List<Path> privateFolders, String path, List<Path> files, List<Path> writable,
            Predicate<Path> replaced) {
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
                .flatMap(folder -> Stream.of(Stream.of(folder), installation(folder).stream(),
                        machine.list(folder).stream().flatMap(program -> targets(program, machine).stream())))
                .flatMap(paths -> paths)
                .filter(replaced.negate())
                .forEach(wanted::add);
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
}

package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.secret.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The shell from which a task is submitted: its variables, its home folder and its programs. */
final class UserShell {
    private static final int PROGRAM_TIMEOUT_SECONDS = 10;
    static final int MAX_TEXT_BYTES = 1 << 20;
    /** The usual folders that a variable of the XDG specification moves. */
    private static final Map<String, String> XDG = Map.of(".cache/", "XDG_CACHE_HOME", ".local/share/",
            "XDG_DATA_HOME");

    private final ShellState state;
    private final Map<String, String> variables;
    private final Predicate<Path> inProject;

    /** @param inProject the programs in these folders are never run */
    UserShell(ShellState state, Predicate<Path> inProject) {
        this.state = state;
        this.inProject = inProject;
        variables = new TreeMap<>(state.variables());
    }

    Map<String, String> variables() {
        return variables;
    }

    Path home() {
        return real(state.home());
    }

    /** The real path of the folder in that variable, or else of the usual one. */
    Path folder(String variable, String belowHome) {
        if (!variables.getOrDefault(variable, "").isBlank()) {
            return real(state.directory().resolve(Objects.requireNonNull(variables.get(variable))).normalize());
        }
        return real(XDG.entrySet()
                .stream()
                .filter(base -> belowHome.startsWith(base.getKey())
                        && !state.variables().getOrDefault(base.getValue(), "").isBlank())
                .map(base -> folder(base.getValue(), "").resolve(belowHome.substring(base.getKey().length())))
                .findFirst()
                .orElse(home().resolve(belowHome)));
    }

    /** A path as the user would type it. */
    String display(Path path) {
        return path.startsWith(state.directory()) || inProject.test(path)
                ? state.directory().relativize(path).toString()
                : path.startsWith(home()) ? "~/" + home().relativize(path) : path.toString();
    }

    List<Path> path() {
        return Stream.of(variables.getOrDefault("PATH", "").split(":", -1))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .map(Path::normalize)
                .distinct()
                .toList();
    }

    /** Go has a file of its own for its variables, which those of the terminal overrule. */
    void readGoSettings() throws IOException {
        for (var settings : List.of(folder("XDG_CONFIG_HOME", ".config"),
                home().resolve("Library/Application Support"))) {
            Secrets.assignments(text(settings.resolve("go/env"))).forEach(variables::putIfAbsent);
        }
        var workspace = variables.getOrDefault("GOPATH", "").split(":", -1)[0];
        if (!workspace.isEmpty()) {
            variables.putIfAbsent("GOMODCACHE", workspace + "/pkg/mod");
        }
    }

    /** The few lines that a program on the PATH prints; none if it is missing or fails. */
    List<String> ask(Path directory, String name, String... arguments) throws InterruptedException {
        var program = path().stream()
                .filter(folder -> !inProject.test(real(folder)))
                .map(folder -> folder.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
        if (program.isEmpty()) {
            return List.of();
        }
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of(program.get().toString()), Stream.of(arguments)).toList())
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(state.variables());
        try {
            var process = builder.start();
            if (process.waitFor(PROGRAM_TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0) {
                return process.inputReader(StandardCharsets.UTF_8).lines().toList();
            }
            process.destroyForcibly();
            return List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path;
        }
    }

    /** The beginning of a file; empty if it cannot be read. */
    static String text(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return "";
        }
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8);
        }
    }
}

package io.claudeflow.swarm.cli.borrow;

import io.claudeflow.swarm.agent.environment.Borrowed;
import io.claudeflow.swarm.agent.environment.FileTrees;
import io.claudeflow.swarm.cli.files.InputFiles;
import io.claudeflow.swarm.cli.process.CommandContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the list of what a task borrows. {@link Stacks} says what to look for. */
public final class Borrowing {
    private static final int PROGRAM_TIMEOUT_SECONDS = 10;

    final CommandContext context;
    final Borrowed.Part toolchains = new Borrowed.Part();
    final Borrowed.Part dependencies = new Borrowed.Part();
    private final InputFiles inputs;
    private final Set<String> toolchainNames = new LinkedHashSet<>();
    private final Set<String> dependencyNames = new LinkedHashSet<>();

    public Borrowing(CommandContext context, InputFiles inputs) throws IOException, InterruptedException {
        this.context = context;
        this.inputs = inputs;
        for (var folder : path()) {
            var isEnvironment = Files.exists(folder.resolveSibling("pyvenv.cfg"));
            // A sandbox shows the folders on its PATH.
            if (!isEnvironment && !real(context.home()).startsWith(real(folder))) {
                toolchains.path()
                        .add(place(real(folder)).filter(
                                _ -> folder.endsWith(".bin")
                                        || inputs.ignored().stream().noneMatch(real(folder)::startsWith))
                                .map(inside -> Borrowed.STEP + "/" + inside)
                                .orElse(folder.toString()));
            }
        }
        toolchainNames.add("the programs on your PATH");
        Stacks.borrow(this);
    }

    public Borrowed list() {
        var projects = new TreeMap<String, String>();
        inputs.folders().forEach((folder, place) -> projects.put(folder.toString(), Borrowed.WORK + place));
        return new Borrowed(Borrowed.FORMAT, projects, toolchains, dependencies);
    }

    /** @param setup whether a set-up replaces the dependencies */
    public String summary(boolean setup) {
        return Stream.concat(setup ? Stream.empty() : dependencyNames.stream(), toolchainNames.stream())
                .collect(Collectors.joining(", "))
                .replaceAll("\\p{Cc}", "?");
    }

    /** The folders of the inputs that have a file with such a name, the outer ones first. */
    List<Path> projects(String name) {
        var pattern = Pattern.compile(name).asMatchPredicate();
        return inputs.origins()
                .stream()
                .filter(file -> pattern.test(FileTrees.name(file)))
                .map(file -> real(file.resolveSibling("")))
                .filter(folder -> place(folder).isPresent())
                .distinct()
                .sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** The place of a user's path below the step's folder; empty if it is outside the inputs. */
    Optional<String> place(Path path) {
        return inputs.folders()
                .entrySet()
                .stream()
                .filter(folder -> path.startsWith(folder.getKey()))
                .findFirst()
                .map(folder -> Path.of(Borrowed.WORK, folder.getValue())
                        .resolve(folder.getKey().relativize(path))
                        .toString());
    }

    /** The files and folders of the inputs that are not uploaded. */
    List<Path> ignored() {
        return inputs.ignored();
    }

    Set<String> uploaded() {
        return inputs.files().keySet();
    }

    /** The folder in that variable, or else the one below the user's home. */
    Path folder(String variable, String belowHome) {
        var value = context.variable(variable);
        return real(value == null ? context.home().resolve(belowHome) : context.resolve(Path.of(value)));
    }

    /** Mentions it in the summary. */
    void name(Borrowed.Part part, Path path) {
        name(part,
                path.startsWith(context.directory())
                        ? context.directory().relativize(path).toString()
                        : path.startsWith(context.home()) ? "~/" + context.home().relativize(path) : path.toString());
    }

    @SuppressWarnings("ReferenceEquality") // Both parts are equal while they are empty.
    void name(Borrowed.Part part, String name) {
        (part == toolchains ? toolchainNames : dependencyNames).add(name);
    }

    /** Lets a sandbox read it. False if there is no such folder. */
    boolean show(Borrowed.Part part, Path folder) {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        part.readable().add(folder.toString());
        name(part, folder);
        return true;
    }

    /** Gives the step a copy of an ignored file or folder of the inputs, in the same place. */
    void copy(Borrowed.Kind kind, Path path) {
        if (ignored().contains(path) && !Files.isSymbolicLink(path)) {
            dependencies.items().add(new Borrowed.Item(kind, path.toString(), place(path).orElseThrow()));
            name(dependencies, path);
        }
    }

    List<Path> path() {
        return Stream.of(Objects.toString(context.variable("PATH"), "").split(":", -1))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .map(Path::normalize)
                .distinct()
                .toList();
    }

    /** The first program of that name on the PATH, outside the inputs. */
    Optional<Path> program(String name) {
        return path().stream()
                .filter(folder -> place(real(folder)).isEmpty())
                .map(folder -> folder.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** The few lines that a program prints; none if it is missing or fails. */
    List<String> ask(Path directory, String name, String... arguments) throws InterruptedException {
        var program = program(name);
        if (program.isEmpty()) {
            return List.of();
        }
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of(program.get().toString()), Stream.of(arguments)).toList())
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(context.variables());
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

    /** Empty if there is no such file. */
    static String text(Path file) throws IOException {
        return Files.isRegularFile(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    }
}

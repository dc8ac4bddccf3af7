package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of the user's machine that is a task's project: its inputs, and for a subfolder of a repository the rest of that. All paths are real. */
final class Scope {
    /** A larger history takes too long to pack, unless the user asks for it. */
    private static final long MAX_HISTORY_BYTES = 1L << 30;

    private final Path home;
    private final Path directory;
    private final InputFiles inputs;
    private final Set<Path> named;
    private final boolean confined;
    private final Layout layout;
    private boolean largeHistory;
    /** The place of each folder whose sources a step has. */
    private final Map<Path, String> projects = new TreeMap<>(Comparator.reverseOrder());
    private final Set<Path> sources = new TreeSet<>();
    /** The folders that have sources, apart from files such as .gitkeep. */
    private final Set<Path> filled = new HashSet<>();
    private final List<Path> withheld = new ArrayList<>();
    private final SwarmIgnore swarmIgnore;
    private Path root;
    private @Nullable InputFiles whole;

    /**
     * @param named the paths of --borrow-path
     * @param confined whether all that is above the current folder has to be named
     * @param tools the folders that a step has to find at their own paths
     */
    Scope(ShellState context, InputFiles inputs, Set<Path> named, boolean confined, List<Path> tools)
            throws IOException, InterruptedException {
        this.inputs = inputs;
        this.named = named;
        this.confined = confined;
        home = UserShell.real(context.home());
        directory = UserShell.real(context.directory());
        root = directory;
        if ("".equals(inputs.folders().get(directory))) {
            addRepository();
        }
        boolean atOwnPath = isProjectFolder(root)
                && inputs.folders().keySet().stream().anyMatch(folder -> folder.startsWith(root))
                && tools.stream()
                        .noneMatch(tool -> tool.startsWith(root) && !tool.equals(root) && whole == null
                                && inputs.folders().keySet().stream().noneMatch(tool::startsWith));
        layout = home.getNameCount() == 0 || !Files.isDirectory(home)
                ? Layout.PLAIN
                : new Layout(home.toString(), atOwnPath ? root.toString() : null,
                        atOwnPath ? Layout.place(home, directory) : Layout.WORK);
        inputs.folders().forEach((folder, place) -> {
            if (isProjectFolder(folder)) {
                projects.put(folder, Path.of(layout.work(), place).toString());
            }
        });
        if (whole != null) {
            projects.put(root, layout.top());
        }
        scans().flatMap(scan -> scan.origins().stream())
                .map(file -> UserShell.real(file.resolveSibling("")).resolve(FileTrees.name(file)))
                .forEach(sources::add);
        swarmIgnore = new SwarmIgnore(
                Stream.concat(sources.stream(), scans().flatMap(scan -> scan.ignored().stream())).toList());
        for (var file : sources) {
            var folder = FileTrees.keepsFolder(file) ? null : file.getParent();
            while (folder != null && filled.add(folder)) {
                folder = folder.getParent();
            }
        }
    }

    /** A step has folders of its own in the place of the home folder and of /tmp. */
    private boolean isProjectFolder(Path folder) {
        return !home.startsWith(folder) && !folder.equals(UserShell.real(Path.of("/tmp")));
    }

    /** The repository that some users have in their home folder is no project. */
    private void addRepository() throws InterruptedException {
        var repository = new UserRepository(directory);
        var top = repository.top().filter(folder -> !folder.equals(directory) && directory.startsWith(folder));
        if (top.isEmpty() || !isProjectFolder(top.get()) || home.getNameCount() == 0 || !Files.isDirectory(home)
                || repository.tracked().isEmpty()) {
            return;
        }
        try {
            var scan = confined && !named.contains(top.get()) ? null : new InputFiles(top.get(), List.of(top.get()));
            if (scan != null && (!scan.withholdsTracked() || named.contains(top.get()))) {
                whole = scan;
                root = top.get();
                return;
            }
        } catch (SwarmException tooLarge) {
            if (named.contains(top.get())) {
                throw tooLarge;
            }
        }
        withheld.add(top.get());
    }

    private Stream<InputFiles> scans() {
        return Stream.concat(Stream.of(inputs), Stream.ofNullable(whole));
    }

    Layout layout() {
        return layout;
    }

    Path directory() {
        return directory;
    }

    /** Whether the current folder is an input, and not only some of its content. */
    boolean hasDirectory() {
        return inputs.folders().containsKey(directory);
    }

    /** The top of the repository if the step has that, and else the current folder. */
    Path root() {
        return root;
    }

    Map<String, String> projects() {
        var places = new TreeMap<String, String>();
        projects.forEach((folder, place) -> places.put(folder.toString(), place));
        return places;
    }

    boolean contains(Path path) {
        return projects.keySet().stream().anyMatch(path::startsWith);
    }

    /** Where a path of the user is below a step's folder. */
    String place(Path path) {
        return projects.entrySet()
                .stream()
                .filter(project -> path.startsWith(project.getKey()))
                .findFirst()
                .map(project -> Path.of(project.getValue()).resolve(project.getKey().relativize(path)).toString())
                .orElseGet(() -> Layout.place(home, path));
    }

    Set<Path> sources() {
        return sources;
    }

    boolean hasSources(Path path) {
        return filled.contains(path) || sources.contains(path);
    }

    /** The folders that have a source with such a name, the outer ones first. */
    List<Path> foldersWith(String name) {
        var pattern = Pattern.compile(name).asMatchPredicate();
        return sources.stream()
                .filter(file -> pattern.test(FileTrees.name(file)) && contains(file))
                .map(file -> file.resolveSibling(""))
                .distinct()
                .sorted(Comparator.comparingInt(Path::getNameCount))
                .toList();
    }

    /**
     * The files and folders that are not uploaded. Each comes after the folders above it that have no sources, such as a build folder that
     * ignores its own content.
     */
    List<List<Path>> ignored() {
        var paths = new TreeSet<>(inputs.ignored());
        Stream.ofNullable(whole)
                .flatMap(scan -> scan.ignored().stream())
                .filter(path -> !path.startsWith(directory))
                .forEach(paths::add);
        return paths.stream()
                .filter(path -> contains(path) && (!confined || contains(UserShell.real(path))))
                .map(path -> Stream
                        .iterate(path,
                                inner -> inner.equals(path) || !filled.contains(inner) && !projects.containsKey(inner),
                                inner -> inner.resolveSibling(""))
                        .toList()
                        .reversed())
                .toList();
    }

    /** Whether a .swarmignore names it, or a file in it. */
    boolean isSwarmIgnored(Path path) {
        return swarmIgnore.namesAnyOf(path);
    }

    /** The history and the rest of the repository, if the user has to name them. Call it after {@link #repository}. */
    List<Path> withheld() {
        return withheld;
    }

    Borrowed.Repository repository() throws IOException, InterruptedException {
        var histories = new ArrayList<Borrowed.History>();
        // Submodules are among the folders with a .git.
        var tops = new TreeSet<>(projects.keySet());
        inputs.ignored()
                .stream()
                .filter(path -> path.endsWith(".git") && contains(path))
                .forEach(path -> tops.add(path.resolveSibling("")));
        for (var top : tops) {
            var git = top.resolve(".git");
            var repository = new UserRepository(top);
            if (!Files.exists(git) || !repository.top().equals(Optional.of(top))) {
                continue;
            }
            if (named.contains(git) || named.contains(top)
                    || repository.bytes() <= MAX_HISTORY_BYTES && !swarmIgnore.namesCommitted(repository)) {
                repository.history(place(top)).ifPresent(histories::add);
            } else {
                withheld.add(git);
                largeHistory |= repository.bytes() > MAX_HISTORY_BYTES;
            }
        }
        return new Borrowed.Repository(histories, whole == null
                ? List.of()
                : whole.files().keySet().stream().filter(path -> !root.resolve(path).startsWith(directory)).toList());
    }

    /** Whether a history is withheld for its size. Call it after {@link #repository}. */
    boolean hasLargeHistory() {
        return largeHistory;
    }
}

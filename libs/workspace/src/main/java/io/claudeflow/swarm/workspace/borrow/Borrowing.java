package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.environment.CredentialFiles;
import io.claudeflow.swarm.workspace.environment.HiddenAdvice;
import io.claudeflow.swarm.workspace.environment.SearchPaths;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.secret.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the list of what a task borrows. {@link Scope} says what the project is. {@link ProjectFolders}, {@link PythonStack}, {@link ToolFolders} and
 * {@link ToolSettings} say what to look for, and {@link NamedByUser} adds what the user asks for. The list is complete once the constructor has returned.
 */
public final class Borrowing {
    private static final int MAX_NAMED = 8;
    private static final int MAX_HIDDEN_PATHS = 500;
    /** The files of build tools that compare the times of files. */
    private static final String BUILDS_BY_TIME = "(?i)(gnu)?makefile(\\..+)?|.+\\.(mk|ninja)|(ra|sna)kefile|CMakeLists\\.txt|meson\\.build|setup\\.py";

    final Scope scope;
    final UserShell shell;
    final Borrowed.Part toolchains = new Borrowed.Part();
    final Borrowed.Part dependencies = new Borrowed.Part();
    final Borrowed.Part withOverlays = new Borrowed.Part();
    final Borrowed.Part withoutOverlays = new Borrowed.Part();
    /** The virtual environments in the project. */
    final List<Path> environments = new ArrayList<>();
    private final Borrowed.Part project = new Borrowed.Part();
    private final NamedByUser named;
    private final GitHistories histories;
    /** The sources of the repository that are outside the inputs, as paths below its top. */
    private final List<String> neighbours;
    /** The rest of the repository and its histories, if the user has to name them. */
    private final List<Path> withheld = new ArrayList<>();
    private final boolean directoryIsInput;
    private final @Nullable Map<String, Integer> timeRanks;
    private final Set<Path> hidden = new TreeSet<>(
            Comparator.comparingInt(Path::getNameCount).thenComparing(Comparator.naturalOrder()));
    private final Set<Path> borrowedPaths = new HashSet<>();
    private final Set<String> projectNames = new LinkedHashSet<>();
    /** The names of the values that are not masked, because they are words of the sources. */
    private final Set<String> sourceWords;
    private final Set<String> toolchainNames = new LinkedHashSet<>();
    /** The names of what a set-up replaces. */
    private final Set<String> dependencyNames = new LinkedHashSet<>();

    /**
     * @param paths those of --borrow-path
     * @param variables the names of --env
     * @param confined whether all that is above the current folder has to be named
     */
    public record Options(List<Path> paths, List<String> variables, boolean confined, Path dataDirectory) {}

    /** Throws Invalid if the options name what cannot be borrowed. */
    public Borrowing(ShellState state, InputFiles inputs, Options options)
            throws IOException, InterruptedException {
        var plain = new UserShell(state, _ -> false);
        var directory = UserShell.real(state.directory());
        named = new NamedByUser(plain, directory, options);
        var outer = OuterRepository.find(plain.home(), directory, inputs, named.paths(), options.confined());
        scope = Scope.of(plain.home(), directory, inputs, outer,
                Stream.concat(plain.path().stream(), Stream.of(options.dataDirectory())).map(UserShell::real).toList());
        shell = new UserShell(state, scope::contains);
        directoryIsInput = inputs.folders().containsKey(directory);
        timeRanks = has(BUILDS_BY_TIME) ? inputs.timeRanks() : null;
        histories = GitHistories.find(scope, inputs.ignored(), named.paths());
        neighbours = outer instanceof OuterRepository.Shared(var top, var files)
                ? files.files().keySet().stream().filter(path -> !top.resolve(path).startsWith(directory)).toList()
                : List.of();
        if (outer instanceof OuterRepository.Withheld(var top)) {
            withheld.add(top);
        }
        withheld.addAll(histories.withheld());
        for (var path : scope.leftOut()) {
            if (scope.contains(path) && (!options.confined() || scope.contains(UserShell.real(path)))) {
                addIgnored(scope.withSourcelessParents(path));
            }
        }
        addNamed();
        sourceWords = named.unmaskWordsOf(inputs.files());
        addPath();
        new PythonStack(this).borrow();
        new ToolFolders(this).borrow();
        shell.variables().forEach((name, value) -> {
            if (ToolSettings.passes(name, value, scope::contains)) {
                toolchains.variables().put(name, value);
            }
        });
        dependencies.variables()
                .computeIfPresent("PYTHONPATH",
                        (name, value) -> Stream
                                .concat(Stream.ofNullable(toolchains.variables().get(name)), Stream.of(value))
                                .collect(Collectors.joining(":")));
    }

    /** @param chain an ignored path after the folders above it that have no sources; the first one that a tool has made is borrowed */
    private void addIgnored(List<Path> chain) {
        for (var path : chain) {
            var kind = ProjectFolders.kind(path)
                    .filter(found -> found != Kind.BUILD_OUTPUT && found != Kind.COPY
                            || !scope.swarmIgnore().namesAnyOf(path));
            if (kind.isPresent()) {
                if (kind.get() != Kind.VIRTUAL_ENVIRONMENT) {
                    add(dependencies, kind.get(), path);
                } else if (borrowedPaths.add(path)) {
                    environments.add(path);
                }
                return;
            }
        }
        if (chain.stream().noneMatch(ProjectFolders::isLitter)) {
            hidden.add(CredentialFiles.matches(chain.getLast()) ? chain.getLast() : chain.getFirst());
        }
    }

    private void add(Borrowed.Part part, Kind kind, Path path) {
        if (borrowedPaths.add(path)) {
            part.items().add(new Borrowed.Item(kind, UserShell.real(path).toString(), scope.place(path)));
            mention(part, shell.display(path));
        }
    }

    private void addNamed() throws IOException {
        for (var given : named.paths()) {
            for (var path : named.expand(given, scope, List.copyOf(hidden))) {
                if (path.equals(given) || !CredentialFiles.matches(path)) {
                    // A task with a set-up gets it too.
                    dependencies.items()
                            .stream()
                            .filter(item -> item.to().equals(scope.place(path)))
                            .findFirst()
                            .ifPresent(item -> {
                                dependencies.items().remove(item);
                                project.items().add(item);
                            });
                    add(project, Kind.DEPENDENCIES, path);
                    named.mask(path);
                    hidden.removeIf(
                            inner -> inner.startsWith(path) && (inner.equals(path) || !CredentialFiles.matches(inner)));
                }
            }
        }
        projectNames.addAll(named.variables().stream().map(name -> "$" + name).toList());
    }

    /** A sandbox shows the folders on its PATH. Those that are ignored in the project have to be borrowed for that. */
    private void addPath() {
        for (var folder : shell.path()) {
            var real = UserShell.real(folder);
            if (Files.exists(folder.resolveSibling("pyvenv.cfg")) || shell.home().startsWith(real)) {
                continue;
            }
            toolchains.path().add((scope.contains(real) ? real : folder).toString());
            if (Files.isDirectory(real) && hidden.stream().anyMatch(real::startsWith)) {
                var above = real.resolveSibling("");
                add(project, Kind.COPY,
                        real.endsWith("bin") && hidden.stream().anyMatch(above::startsWith) ? above : real);
            }
        }
        hidden.removeAll(borrowedPaths);
    }

    /** Whether the project has a file with such a name. */
    boolean has(String name) {
        return !scope.foldersWith(name).isEmpty();
    }

    /** Names it in the summary. */
    @SuppressWarnings("ReferenceEquality") // All parts are equal while they are empty.
    void mention(Borrowed.Part part, String name) {
        (part == toolchains ? toolchainNames : part == project ? projectNames : dependencyNames).add(name);
    }

    public Borrowed list() throws IOException {
        var projects = new TreeMap<String, String>();
        scope.projects().forEach((folder, place) -> projects.put(folder.toString(), place));
        return new Borrowed(Borrowed.FORMAT, projects, scope.layout(), toolchains, project, dependencies,
                withOverlays, withoutOverlays, new Borrowed.Repository(histories.shared(), neighbours), named.values(),
                hidden(), timeRanks);
    }

    private Borrowed.Hidden hidden() throws IOException {
        var variables = new TreeMap<String, String>();
        for (var file : hidden) {
            if (CredentialFiles.hasVariables(file)) {
                Secrets.assignments(UserShell.text(file))
                        .keySet()
                        .stream()
                        .filter(name -> !ToolSettings.isOrdinary(name))
                        .forEach(name -> variables.putIfAbsent(name, HiddenAdvice.pathOption(shell.display(file))));
            }
        }
        shell.variables()
                .keySet()
                .stream()
                .filter(name -> !ToolSettings.isOrdinary(name))
                .forEach(name -> variables.put(name, "--env " + name));
        var searchPaths = SearchPaths.in(shell.variables());
        return new Borrowed.Hidden(hiddenNames().limit(MAX_HIDDEN_PATHS).toList(), variables,
                searchPaths.isEmpty() ? null : searchPaths);
    }

    private Stream<String> hiddenNames() {
        return Stream.concat(withheld.stream(), hidden.stream())
                .map(path -> (withheld.contains(path)
                        ? scope.directory().relativize(path).toString()
                        : shell.display(path))
                        + (Files.isDirectory(path) ? "/" : ""));
    }

    /** @param setup whether a set-up replaces the dependencies */
    public List<String> summary(boolean setup) {
        var borrowed = Stream.of(joined(projectNames.stream()),
                InputFiles.some(MAX_NAMED,
                        Stream.concat(setup ? Stream.empty() : dependencyNames.stream(), toolchainNames.stream())
                                .toList()),
                neighbours.isEmpty() ? "" : "the rest of the repository",
                histories.shared().isEmpty() ? "" : "the git history", "the programs on your PATH");
        var others = Stream.of(InputFiles.some(MAX_NAMED, hiddenNames().toList()),
                directoryIsInput ? "the rest of your home folder" : "all that is outside the inputs",
                "your other variables");
        return Stream.of("borrowed: " + joined(borrowed) + "; --no-borrow turns that off",
                "hidden: " + joined(others) + "; --borrow-path PATH and --env NAME add them",
                CredentialFiles.notice(withheldSettings(setup)).orElse(""),
                histories.anyTooLarge()
                        ? "the git history is hidden, because it has more than 1 GiB; --borrow-path .git adds it"
                        : "",
                sourceWords.isEmpty()
                        ? ""
                        : "not masked: the value of " + InputFiles.some(MAX_NAMED, sourceWords)
                                + ", because it is an ordinary word of your files")
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Looks only at the top of each borrowed folder, which is quick. The log of a step also names the files further down. */
    private List<String> withheldSettings(boolean setup) {
        return Stream.concat(project.items().stream(), setup ? Stream.empty() : dependencies.items().stream())
                .filter(item -> item.kind() != Kind.TEXT && item.kind() != Kind.TOOL)
                .flatMap(item -> CredentialFiles.in(Path.of(item.from())).stream())
                .filter(file -> !borrowedPaths.contains(file))
                .flatMap(file -> CredentialFiles.describeLoss(file, shell.display(file)).stream())
                .toList();
    }

    private static String joined(Stream<String> parts) {
        return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(", ")).replaceAll("\\p{Cc}", "?");
    }
}

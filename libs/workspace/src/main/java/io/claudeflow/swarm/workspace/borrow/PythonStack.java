package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.VirtualEnvironments;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a project's Python environment, and the sources that have to come before what is installed there. */
final class PythonStack {
    private static final Pattern PATH_IN_FILE = Pattern.compile("(?m)^(/.*)$|'(/[^']*)'");
    /** A line of a .pth file that puts folders before site-packages, which has old copies of the sources after {@code pip install .}. */
    private static final String SOURCES_FIRST = "import sys; at = [p.endswith('site-packages') for p in sys.path].index(True); sys.path[at:at] = %s\n";
    private static final Pattern ENVIRONMENT_PART = Pattern
            .compile("bin|lib(64)?|include|share|etc|man|pyvenv\\.cfg|CACHEDIR\\.TAG|\\.(gitignore|lock|project)");
    private static final int POETRY_HASH_CHARS = 8;

    private final Borrowing borrowing;
    private final Scope scope;
    private final UserShell shell;
    private final Borrowed.Part part;

    PythonStack(Borrowing borrowing) {
        this.borrowing = borrowing;
        scope = borrowing.scope;
        shell = borrowing.shell;
        part = borrowing.dependencies;
    }

    /** An active environment is borrowed for any inputs, because it is on the PATH. */
    void borrow() throws IOException, InterruptedException {
        var projects = scope.foldersWith(".*\\.py|pyproject\\.toml");
        var environments = environments();
        if (projects.isEmpty() && environments.isEmpty()) {
            return;
        }
        for (var environment : environments) {
            if (environment.equals(environments.getFirst()) || scope.contains(environment)) {
                add(environment, environment.equals(environments.getFirst()));
            }
        }
        if (environments.isEmpty()) {
            addInterpreter(projects.getFirst());
        }
        part.variables().put("PYTHONDONTWRITEBYTECODE", "1");
    }

    /** The first one is activated. The active one may be that of another program, such as the one that submits the task. */
    private List<Path> environments() throws IOException {
        var active = Stream
                .concat(Stream.ofNullable(shell.variables().get("VIRTUAL_ENV")).map(Path::of),
                        shell.path().stream().map(folder -> folder.resolveSibling("")))
                .map(UserShell::real)
                .filter(PythonStack::isEnvironment)
                .limit(1)
                .toList();
        var found = new LinkedHashSet<Path>();
        if (!active.isEmpty() && (scope.contains(active.getFirst())
                || !sources(VirtualEnvironments.sitePackages(active.getFirst())).isEmpty())) {
            found.addAll(active);
        }
        // The one that is nearest to the inputs comes first.
        borrowing.environments.stream()
                .sorted(Comparator.comparingInt(path -> scope.directory().relativize(path).getNameCount()))
                .forEach(found::add);
        scope.foldersWith("pyproject\\.toml").forEach(project -> found.addAll(ofPoetry(project)));
        found.addAll(active);
        return found.stream().filter(PythonStack::isEnvironment).toList();
    }

    /** None of its parts may be a link to another folder, which would then be shown. */
    private static boolean isEnvironment(Path path) {
        var folder = UserShell.real(path);
        var packages = VirtualEnvironments.sitePackages(folder);
        return !packages.isEmpty()
                && Stream.concat(packages.stream(), Stream.of("pyvenv.cfg", "bin").map(folder::resolve))
                        .allMatch(inner -> Files.exists(inner) && UserShell.real(inner).startsWith(folder));
    }

    /** Poetry names an environment after a hash of the project's path. The one that was made last comes first. */
    private List<Path> ofPoetry(Path project) {
        var hash = Base64.getUrlEncoder()
                .encodeToString(Sha256.digest().digest(project.toString().getBytes(StandardCharsets.UTF_8)))
                .substring(0, POETRY_HASH_CHARS);
        return Stream
                .of(shell.folder("POETRY_VIRTUALENVS_PATH", ".virtualenvs"),
                        shell.folder("POETRY_CACHE_DIR", "Library/Caches/pypoetry").resolve("virtualenvs"),
                        shell.folder("XDG_CACHE_HOME", ".cache").resolve("pypoetry/virtualenvs"),
                        shell.folder("XDG_DATA_HOME", ".local/share").resolve("pypoetry/virtualenvs"))
                .flatMap(folder -> FileTrees.children(folder).stream())
                .filter(folder -> FileTrees.name(folder).contains("-" + hash + "-py"))
                .sorted(Comparator.comparingLong(folder -> -folder.toFile().lastModified()))
                .toList();
    }

    private void add(Path environment, boolean activated) throws IOException {
        var real = UserShell.real(environment);
        var own = scope.contains(environment) ? environment : real;
        var place = scope.contains(environment)
                || FileTrees.children(real).stream().map(FileTrees::name).allMatch(ENVIRONMENT_PART.asMatchPredicate())
                        ? scope.place(own)
                        : Layout.ENVIRONMENT;
        part.items().add(new Borrowed.Item(Borrowed.Kind.VIRTUAL_ENVIRONMENT, real.toString(), place));
        borrowing.mention(part, shell.display(environment));
        for (var packages : VirtualEnvironments.sitePackages(real)) {
            var sources = sources(List.of(packages));
            if (!sources.isEmpty()) {
                part.items()
                        .add(new Borrowed.Item(Borrowed.Kind.TEXT,
                                SOURCES_FIRST.formatted(sources.stream().map(JsonText::quoted).toList()),
                                place + "/" + real.relativize(packages) + "/00-sources.pth"));
            }
        }
        // A sandbox shows the installations on the PATH.
        UserShell.text(real.resolve("pyvenv.cfg"))
                .lines()
                .filter(line -> line.matches("home *= */.*/bin"))
                .map(line -> Path.of(line.substring(line.indexOf('/'))))
                .flatMap(home -> Stream.of(home, UserShell.real(home)))
                .filter(home -> !borrowing.toolchains.path().contains(home.toString()))
                .forEach(home -> borrowing.toolchains.path().add(home.toString()));
        if (activated) {
            part.path().add(own + "/bin");
            // The sources are newer than the installation, so uv would build the project again, and might need the network for that.
            part.variables().putAll(Map.of("VIRTUAL_ENV", own.toString(), "UV_NO_SYNC", "1"));
            if (!environment.endsWith(".venv") || !scope.contains(environment)) {
                part.variables().put("UV_PROJECT_ENVIRONMENT", own.toString());
            }
        }
    }

    /** The Python of the system, of conda or of pyenv, with what {@code pip install --user} has added. */
    private void addInterpreter(Path project) throws IOException, InterruptedException {
        var folders = shell
                .ask(project, "python3", "-I", "-B", "-c",
                        "import site; print(site.getusersitepackages(), *site.getsitepackages(), sep='\\n')")
                .stream()
                .map(Path::of)
                .toList();
        // A conda environment inside the project is not asked.
        var beside = shell.path()
                .stream()
                .flatMap(programs -> VirtualEnvironments.sitePackages(programs.resolveSibling("")).stream());
        var path = new ArrayList<>(sources(Stream.concat(folders.stream(), beside).toList()));
        if (!folders.isEmpty() && Files.isDirectory(folders.getFirst())) {
            part.readable().add(folders.getFirst().toString());
            borrowing.mention(part, shell.display(folders.getFirst()));
            path.add(folders.getFirst().toString());
        }
        if (!path.isEmpty()) {
            part.variables().put("PYTHONPATH", String.join(":", path));
        }
    }

    /** The folders with the sources of the packages that were installed from the inputs. */
    private Set<String> sources(List<Path> sitePackages) throws IOException {
        var sources = new LinkedHashSet<String>();
        for (var file : sitePackages.stream().flatMap(folder -> FileTrees.children(folder).stream()).toList()) {
            if (VirtualEnvironments.isPathFile(file)) {
                // A line of a .pth file is a folder with packages, whereas a finder names the packages themselves.
                UserShell.text(file)
                        .lines()
                        .filter(line -> !line.startsWith("NAMESPACES"))
                        .flatMap(line -> PATH_IN_FILE.matcher(line).results())
                        .map(found -> found.group(1) != null
                                ? Path.of(found.group(1))
                                : Path.of(found.group(2).replace("/__init__.py", "")).resolveSibling(""))
                        .filter(folder -> !Files.exists(folder.resolve("__init__.py")))
                        .map(UserShell::real)
                        .filter(scope::contains)
                        .map(Path::toString)
                        .forEach(sources::add);
            } else if (UserShell.text(file.resolve("direct_url.json")).contains("\"file:")) {
                copiedFrom(file).ifPresent(sources::add);
            }
        }
        return sources;
    }

    /** After {@code pip install .}, the sources are where the inputs have the modules that were installed. */
    private Optional<String> copiedFrom(Path distribution) throws IOException {
        var modules = UserShell.text(distribution.resolve("RECORD"))
                .lines()
                .filter(line -> line.matches("\\w[^,]*\\.py,.*"))
                .map(line -> "/" + line.substring(0, line.indexOf(',')))
                .toList();
        var url = Json.MAPPER.readTree(distribution.resolve("direct_url.json").toFile()).path("url").asText();
        var origin = UserShell.real(Path.of(URLDecoder
                .decode(url.replaceFirst("^file:(//[^/]*)?", "").replace("+", "%2B"), StandardCharsets.UTF_8)));
        return modules.stream()
                .filter(_ -> scope.contains(origin))
                .flatMap(module -> scope.sources()
                        .stream()
                        .map(Path::toString)
                        .filter(path -> path.endsWith(module) && !path.contains("/build/lib"))
                        .map(path -> path.substring(0, path.length() - module.length()))
                        .min(Comparator.comparingInt(String::length))
                        .stream())
                .findFirst();
    }
}

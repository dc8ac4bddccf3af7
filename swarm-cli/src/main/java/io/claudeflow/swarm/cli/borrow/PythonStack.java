package io.claudeflow.swarm.cli.borrow;

import io.claudeflow.swarm.agent.environment.Borrowed;
import io.claudeflow.swarm.agent.environment.BorrowedFiles;
import io.claudeflow.swarm.agent.environment.FileTrees;
import io.claudeflow.swarm.cli.adapter.http.Json;
import io.claudeflow.swarm.kit.text.Sha256;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a project's Python environment, and the sources that have to come before what is installed there. */
final class PythonStack {
    /** What an install generates among the sources. */
    private static final Pattern GENERATED = Pattern.compile(
            "_*version_*\\.py|.*\\.egg-info|.*\\.(cpython-.*|abi3)\\.so|uv\\.lock|poetry\\.lock|\\.python-version");
    private static final Pattern PATH_IN_FILE = Pattern.compile("(?m)^(/.*)$|'(/[^']*)'");
    private static final int POETRY_HASH_CHARS = 8;

    private final Borrowing borrowing;
    private final Borrowed.Part part;

    PythonStack(Borrowing borrowing) {
        this.borrowing = borrowing;
        part = borrowing.dependencies;
    }

    void borrow(List<Path> projects) throws IOException, InterruptedException {
        var environments = environments();
        if (projects.isEmpty() && environments.isEmpty()) {
            return;
        }
        for (var environment : environments) {
            if (environment.equals(environments.getFirst()) || borrowing.place(environment).isPresent()) {
                add(environment, environment.equals(environments.getFirst()));
            }
        }
        if (environments.isEmpty()) {
            addInterpreter(projects.getFirst());
        }
        borrowing.ignored()
                .stream()
                .filter(file -> GENERATED.matcher(FileTrees.name(file)).matches())
                .forEach(file -> borrowing.copy(
                        FileTrees.name(file).endsWith(".so") ? Borrowed.Kind.BUILD_OUTPUT : Borrowed.Kind.COPY, file));
        part.variables().put("PYTHONDONTWRITEBYTECODE", "1");
    }

    /** The first one is activated. The active one may be that of another program, such as the one that submits the task. */
    private List<Path> environments() throws IOException {
        var active = Stream
                .concat(Stream.ofNullable(borrowing.context.variable("VIRTUAL_ENV")).map(Path::of),
                        borrowing.path().stream().map(folder -> folder.resolveSibling("")))
                .map(Borrowing::real)
                .filter(PythonStack::isEnvironment)
                .limit(1)
                .toList();
        var found = new LinkedHashSet<Path>();
        if (!active.isEmpty() && (borrowing.place(active.getFirst()).isPresent()
                || !sources(BorrowedFiles.sitePackages(active.getFirst())).isEmpty())) {
            found.addAll(active);
        }
        borrowing.ignored().stream().sorted(Comparator.comparingInt(Path::getNameCount)).forEach(found::add);
        borrowing.projects("pyproject\\.toml").forEach(project -> found.addAll(ofPoetry(project)));
        found.addAll(active);
        return found.stream().filter(PythonStack::isEnvironment).toList();
    }

    /** None of its parts may be a link to another folder, which would then be shown. */
    private static boolean isEnvironment(Path path) {
        var folder = Borrowing.real(path);
        var packages = BorrowedFiles.sitePackages(folder);
        return !packages.isEmpty()
                && Stream.concat(packages.stream(), Stream.of("pyvenv.cfg", "bin").map(folder::resolve))
                        .allMatch(inner -> Files.exists(inner) && Borrowing.real(inner).startsWith(folder));
    }

    /** Poetry names an environment after a hash of the project's path. The one that was made last comes first. */
    private List<Path> ofPoetry(Path project) {
        var hash = Base64.getUrlEncoder()
                .encodeToString(Sha256.digest().digest(project.toString().getBytes(StandardCharsets.UTF_8)))
                .substring(0, POETRY_HASH_CHARS);
        return Stream
                .of(borrowing.folder("POETRY_VIRTUALENVS_PATH", ".virtualenvs"),
                        borrowing.folder("POETRY_CACHE_DIR", "Library/Caches/pypoetry").resolve("virtualenvs"),
                        borrowing.folder("XDG_CACHE_HOME", ".cache").resolve("pypoetry/virtualenvs"),
                        borrowing.folder("XDG_DATA_HOME", ".local/share").resolve("pypoetry/virtualenvs"))
                .flatMap(folder -> FileTrees.children(folder).stream())
                .filter(folder -> FileTrees.name(folder).contains("-" + hash + "-py"))
                .sorted(Comparator.comparingLong(folder -> -folder.toFile().lastModified()))
                .toList();
    }

    private void add(Path environment, boolean activated) throws IOException {
        var real = Borrowing.real(environment);
        var place = borrowing.place(environment).orElse(Borrowed.HOME + ".venv");
        part.items().add(new Borrowed.Item(Borrowed.Kind.VIRTUAL_ENVIRONMENT, real.toString(), place));
        part.readable().addAll(List.of(real + "/bin", real + "/lib"));
        borrowing.name(part, environment);
        for (var packages : BorrowedFiles.sitePackages(real)) {
            var own = Path.of(place).resolve(real.relativize(packages));
            var lines = sources(List.of(packages)).stream()
                    .map(source -> own.relativize(Path.of(source)) + "\n")
                    .collect(Collectors.joining());
            part.items().add(new Borrowed.Item(Borrowed.Kind.TEXT, lines, own + "/00-sources.pth"));
        }
        // A sandbox shows the installations on the PATH.
        Borrowing.text(real.resolve("pyvenv.cfg"))
                .lines()
                .filter(line -> line.matches("home *= */.*/bin"))
                .map(line -> Path.of(line.substring(line.indexOf('/'))))
                .flatMap(home -> Stream.of(home, Borrowing.real(home)))
                .filter(home -> !borrowing.toolchains.path().contains(home.toString()))
                .forEach(home -> borrowing.toolchains.path().add(home.toString()));
        if (activated) {
            var own = Borrowed.STEP + "/" + place;
            part.path().add(own + "/bin");
            part.variables().putAll(Map.of("VIRTUAL_ENV", own, "UV_NO_SYNC", "1"));
            if (!environment.endsWith(".venv") || borrowing.place(environment).isEmpty()) {
                part.variables().put("UV_PROJECT_ENVIRONMENT", own);
            }
        }
    }

    /** The Python of the system, of conda or of pyenv, with what {@code pip install --user} has added. */
    private void addInterpreter(Path project) throws IOException, InterruptedException {
        var folders = borrowing
                .ask(project, "python3", "-I", "-B", "-c",
                        "import site; print(site.getusersitepackages(), *site.getsitepackages(), sep='\\n')")
                .stream()
                .map(Path::of)
                .toList();
        // A conda environment inside the project is not asked.
        var beside = borrowing.path()
                .stream()
                .flatMap(programs -> BorrowedFiles.sitePackages(programs.resolveSibling("")).stream());
        var path = new ArrayList<>(sources(Stream.concat(folders.stream(), beside).toList()).stream()
                .map(source -> Borrowed.STEP + "/" + source)
                .toList());
        if (!folders.isEmpty() && borrowing.show(part, folders.getFirst())) {
            path.add(folders.getFirst().toString());
        }
        if (!path.isEmpty()) {
            part.variables().put("PYTHONPATH", String.join(":", path));
        }
    }

    /** The folders, below the step's, with the sources of the packages that were installed from the inputs. */
    private Set<String> sources(List<Path> sitePackages) throws IOException {
        var sources = new LinkedHashSet<String>();
        for (var file : sitePackages.stream().flatMap(folder -> FileTrees.children(folder).stream()).toList()) {
            if (BorrowedFiles.isPathFile(file)) {
                // A line of a .pth file is a folder with packages, whereas a finder names the packages themselves.
                Borrowing.text(file)
                        .lines()
                        .filter(line -> !line.startsWith("NAMESPACES"))
                        .flatMap(line -> PATH_IN_FILE.matcher(line).results())
                        .map(found -> found.group(1) != null
                                ? Path.of(found.group(1))
                                : Path.of(found.group(2).replace("/__init__.py", "")).resolveSibling(""))
                        .filter(folder -> !Files.exists(folder.resolve("__init__.py")))
                        .flatMap(folder -> borrowing.place(Borrowing.real(folder)).stream())
                        .forEach(sources::add);
            } else if (Borrowing.text(file.resolve("direct_url.json")).contains("\"file:")) {
                copiedFrom(file).ifPresent(sources::add);
            }
        }
        return sources;
    }

    /** After {@code pip install .}, the sources are where the inputs have the modules that were installed. */
    private Optional<String> copiedFrom(Path distribution) throws IOException {
        var modules = Borrowing.text(distribution.resolve("RECORD"))
                .lines()
                .filter(line -> line.matches("\\w[^,]*\\.py,.*"))
                .map(line -> "/" + line.substring(0, line.indexOf(',')))
                .toList();
        var url = Json.read(Files.readAllBytes(distribution.resolve("direct_url.json"))).path("url").asText();
        var origin = Borrowing.real(Path.of(URLDecoder
                .decode(url.replaceFirst("^file:(//[^/]*)?", "").replace("+", "%2B"), StandardCharsets.UTF_8)));
        return borrowing.place(origin)
                .flatMap(_ -> modules.stream()
                        .flatMap(module -> borrowing.uploaded()
                                .stream()
                                .map(path -> Borrowed.WORK + path)
                                .filter(path -> path.endsWith(module) && !path.contains("/build/lib"))
                                .map(path -> path.substring(0, path.length() - module.length()))
                                .min(Comparator.comparingInt(String::length))
                                .stream())
                        .findFirst());
    }
}

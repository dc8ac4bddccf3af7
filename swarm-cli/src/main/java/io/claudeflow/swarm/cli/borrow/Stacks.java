package io.claudeflow.swarm.cli.borrow;

import io.claudeflow.swarm.agent.environment.Borrowed;
import io.claudeflow.swarm.agent.environment.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table of what is borrowed for each kind of project. It names no settings of a package manager, because these hold credentials. Caches of
 * packages are only a source from which the step fills its own, so it can add packages and still changes nothing of the user's.
 */
final class Stacks {
    private static final String PYTHON = ".*\\.py|pyproject\\.toml";
    private static final String NODE = "package\\.json";
    private static final String RUST = "Cargo\\.toml";
    private static final String GO = "go\\.mod";
    private static final String MAVEN = "pom\\.xml";
    private static final String GRADLE = "build\\.gradle(\\.kts)?";

    private static final List<Stack> STACKS = List.of(

            new Stack(NODE, Stacks::node),

            new Stack(GO, (borrowing, _) -> go(borrowing)),
            new Stack(RUST, toolchain("RUSTUP_HOME", ".rustup", "toolchains")),
            new Stack(RUST, Stacks::cargo),
            new Stack(MAVEN + "|" + GRADLE, toolchain("JAVA_HOME", ".sdkman/candidates/java/current", "bin/java")),
            new Stack(MAVEN, Stacks::maven),
            new Stack(GRADLE, (borrowing, _) -> gradle(borrowing)));
    /** With these, users choose among the versions that they have installed. */
    private static final List<String> VERSION_VARIABLES = List.of("RUSTUP_TOOLCHAIN", "PYENV_VERSION", "GOTOOLCHAIN");

    private static final Pattern LOCKED_CRATE = Pattern.compile("name = \"([\\w-]+)\"\\s+version = \"([\\w.+-]+)\"");
    private static final Pattern BUILD_FOLDER = Pattern.compile("\"(?:\\./)?(dist|build|lib|out|esm|cjs|types)/");
    /** Maven asks the repositories of the settings first. A local repository has no checksums for what the user has built. */
    private static final String MAVEN_REPOSITORY = "<id>borrowed</id><url>%s</url><releases><checksumPolicy>ignore</checksumPolicy></releases>"
            + "<snapshots><checksumPolicy>ignore</checksumPolicy><updatePolicy>always</updatePolicy></snapshots>";
    private static final String MAVEN_SETTINGS = "<settings><profiles><profile><id>borrowed</id><repositories><repository>%1$s</repository></repositories>"
            + "<pluginRepositories><pluginRepository>%1$s</pluginRepository></pluginRepositories></profile></profiles>"
            + "<activeProfiles><activeProfile>borrowed</activeProfile></activeProfiles></settings>";

    /** @param file a pattern for the names of the files by which such a project is known */
    private record Stack(String file, Finder finder) {}

    private interface Finder {
        void borrow(Borrowing borrowing, List<Path> projects) throws IOException, InterruptedException;
    }

    private Stacks() {}

    static void borrow(Borrowing borrowing) throws IOException, InterruptedException {
        // An active environment is borrowed for any inputs, because it is on the PATH.
        new PythonStack(borrowing).borrow(borrowing.projects(PYTHON));
        for (var stack : STACKS) {
            var projects = borrowing.projects(stack.file());
            if (!projects.isEmpty()) {
                stack.finder().borrow(borrowing, projects);
            }
        }
        VERSION_VARIABLES.forEach(name -> Optional.ofNullable(borrowing.context.variable(name))
                .ifPresent(value -> borrowing.toolchains.variables().put(name, value)));
    }

    /** @param marker what the folder has if it is such a toolchain */
    private static Finder toolchain(String variable, String belowHome, String marker) {
        return (borrowing, _) -> {
            var folder = borrowing.folder(variable, belowHome);
            if (Files.exists(folder.resolve(marker)) && borrowing.show(borrowing.toolchains, folder)) {
                borrowing.toolchains.variables().put(variable, folder.toString());
            }
        };
    }

    private static void node(Borrowing borrowing, List<Path> projects) throws IOException {
        var part = borrowing.dependencies;
        var linked = new HashSet<Path>();
        for (var project : projects) {
            var modules = project.resolve("node_modules");
            var real = Borrowing.real(modules);
            if (borrowing.ignored().contains(modules) && real.endsWith("node_modules") && Files.isDirectory(real)) {
                part.items()
                        .add(new Borrowed.Item(Borrowed.Kind.NODE_MODULES, real.toString(),
                                borrowing.place(modules).orElseThrow()));
                part.readable().add(real.toString());
                part.variables().put("pnpm_config_verify_deps_before_run", "false");
                borrowing.name(part, "node_modules");
                FileTrees.children(real)
                        .stream()
                        .flatMap(child -> FileTrees.name(child).startsWith("@")
                                ? FileTrees.children(child).stream()
                                : Stream.of(child))
                        .map(Borrowing::real)
                        .forEach(linked::add);
            }
        }
        // A set-up has to be able to download another package manager, so these are no toolchain.
        var corepack = borrowing.folder("COREPACK_HOME", ".cache/node/corepack");
        if (Files.exists(corepack.resolve("v1")) && borrowing.show(part, corepack)) {
            part.variables().put("COREPACK_HOME", corepack.toString());
        }
        // The packages of a workspace import each other's build output.
        for (var project : projects.stream().filter(linked::contains).toList()) {
            BUILD_FOLDER.matcher(Borrowing.text(project.resolve("package.json")))
                    .results()
                    .map(found -> project.resolve(found.group(1)))
                    .distinct()
                    .forEach(folder -> borrowing.copy(Borrowed.Kind.BUILD_OUTPUT, folder));
        }
    }

    private static void go(Borrowing borrowing) throws InterruptedException {
        // Inside a project, go might download and run the toolchain that the project names.
        var settings = borrowing.ask(Path.of("/"), "go", "env", "GOMODCACHE", "GOPROXY");
        var downloads = settings.size() == 2 ? Borrowing.real(Path.of(settings.getFirst(), "cache/download")) : null;
        if (downloads != null && borrowing.show(borrowing.dependencies, downloads)) {
            borrowing.dependencies.variables()
                    .put("GOPROXY", downloads.toUri() + ","
                            + (settings.getLast().contains("@") ? "direct" : settings.getLast()));
        }
    }

    /** Cargo writes to its index and unpacks beside it, so the step gets copies of the crates in the lock file. */
    private static void cargo(Borrowing borrowing, List<Path> projects) throws IOException {
        var wanted = new TreeSet<>(Set.of("config.json"));
        for (var project : projects) {
            borrowing.copy(Borrowed.Kind.COPY, project.resolve("Cargo.lock"));
            LOCKED_CRATE.matcher(Borrowing.text(project.resolve("Cargo.lock")))
                    .results()
                    .forEach(crate -> wanted.addAll(List.of(crate.group(1).toLowerCase(Locale.ROOT),
                            crate.group(1) + "-" + crate.group(2) + ".crate")));
        }
        var registry = borrowing.folder("CARGO_HOME", ".cargo").resolve("registry");
        for (var folder : Stream.of("index", "cache").map(registry::resolve).filter(Files::isDirectory).toList()) {
            try (var files = Files.find(folder, Integer.MAX_VALUE, (file, attributes) -> attributes.isRegularFile()
                    && wanted.contains(FileTrees.name(file)) && !file.toString().contains("/.git/"))) {
                files.sorted()
                        .forEach(file -> borrowing.dependencies.items()
                                .add(new Borrowed.Item(Borrowed.Kind.COPY, file.toString(),
                                        Borrowed.HOME + ".cargo/registry/" + registry.relativize(file))));
            }
            borrowing.name(borrowing.dependencies, registry);
        }
    }

    private static void maven(Borrowing borrowing, List<Path> projects) throws IOException {
        var home = borrowing.context.home();
        var chosen = Pattern.compile("<localRepository>\\s*(.+?)\\s*<")
                .matcher(Borrowing.text(home.resolve(".m2/settings.xml")).replaceAll("(?s)<!--.*?-->", ""));
        var repository = Borrowing.real(home
                .resolve(chosen.find() ? chosen.group(1).replace("${user.home}", home.toString()) : ".m2/repository"));
        if (borrowing.show(borrowing.dependencies, repository)) {
            borrowing.dependencies.items()
                    .add(new Borrowed.Item(Borrowed.Kind.TEXT,
                            MAVEN_SETTINGS.formatted(
                                    MAVEN_REPOSITORY.formatted(repository.toUri().toString().replace("&", "&amp;"))),
                            Borrowed.HOME + ".m2/settings.xml"));
            borrowing.dependencies.variables().put("MAVEN_OPTS", "-Daether.offline.protocols=file");
        }
        for (var wrapper : Files.exists(projects.getFirst().resolve("mvnw"))
                ? FileTrees.children(home.resolve(".m2/wrapper/dists"))
                : List.<Path>of()) {
            if (borrowing.show(borrowing.toolchains, wrapper)) {
                borrowing.toolchains.items()
                        .add(new Borrowed.Item(Borrowed.Kind.LINK, wrapper.toString(),
                                Borrowed.HOME + home.relativize(wrapper)));
            }
        }
    }

    private static void gradle(Borrowing borrowing) {
        var caches = borrowing.folder("GRADLE_USER_HOME", ".gradle").resolve("caches");
        if (borrowing.show(borrowing.dependencies, caches.resolve("modules-2"))) {
            borrowing.dependencies.variables().put("GRADLE_RO_DEP_CACHE", caches.toString());
        }
    }
}

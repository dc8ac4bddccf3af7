package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.environment.Borrowed.Item;
import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.OfflineSettings;
import io.claudeflow.swarm.workspace.environment.TemporaryRepository;
import io.claudeflow.swarm.workspace.secret.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the folders that tools keep in the user's home folder. The settings of package managers are left out, because they hold credentials. */
final class ToolFolders {
    private static final String ANY = ".*";
    private static final String NODE = "package\\.json";
    private static final String PYTHON = "pyproject\\.toml|uv\\.lock|requirements.*\\.txt";
    private static final String RUST = "Cargo\\.toml";
    private static final String GO = "go\\.mod";
    private static final String MAVEN = "pom\\.xml";
    private static final String GRADLE = "(build|settings)\\.gradle(\\.kts)?";
    private static final String PNPM = "pnpm-lock\\.yaml";
    private static final String YARN = "yarn\\.lock";

    /**
     * What a step gets instead of an overlay of the folder when overlays are not available. If the task has a set-up, it replaces everything except the
     * toolchains.
     */
    private enum Fallback {
        TOOLCHAIN,
        LINK,
        PACKAGE_LINKS,
        NOTHING
    }

    /**
     * @param projects a pattern for the file names that identify a project which uses the tool
     * @param variable the environment variable that overrides the location of the tool's folder
     * @param base the default location of the tool's folder, relative to the home folder
     * @param folders the folders to borrow, relative to the tool's folder
     */
    private record Tool(String projects, Fallback fallback, String variable, String base, String... folders) {}

    private static final List<Tool> TOOLS = List.of(
            new Tool(ANY, Fallback.TOOLCHAIN, "MISE_DATA_DIR", ".local/share/mise", ""),
            new Tool(ANY, Fallback.TOOLCHAIN, "ASDF_DATA_DIR", ".asdf", ""),
            new Tool(ANY, Fallback.TOOLCHAIN, "VOLTA_HOME", ".volta", ""),
            new Tool(ANY, Fallback.TOOLCHAIN, "PIPX_HOME", ".local/share/pipx", "shared"),
            new Tool(ANY, Fallback.TOOLCHAIN, "", ".local/pipx", "shared"),
            new Tool(RUST, Fallback.TOOLCHAIN, "RUSTUP_HOME", ".rustup", ""),
            new Tool(RUST, Fallback.PACKAGE_LINKS, "CARGO_HOME", ".cargo", "registry/index", "registry/cache",
                    "git/db"),
            new Tool(RUST, Fallback.NOTHING, "CARGO_HOME", ".cargo", "registry/src", "git/checkouts"),
            new Tool(GO, Fallback.PACKAGE_LINKS, "GOMODCACHE", "go/pkg/mod", ""),
            new Tool(GO, Fallback.NOTHING, "GOCACHE", ".cache/go-build", ""),
            new Tool(PYTHON, Fallback.LINK, "UV_PYTHON_INSTALL_DIR", ".local/share/uv/python", ""),
            new Tool(PYTHON, Fallback.NOTHING, "UV_CACHE_DIR", ".cache/uv", ""),
            new Tool(PYTHON + "|Pipfile", Fallback.NOTHING, "XDG_DATA_HOME", ".local/share", "hatch/env", "pdm/venvs",
                    "virtualenvs"),
            new Tool(NODE, Fallback.LINK, "COREPACK_HOME", ".cache/node/corepack", ""),
            new Tool(NODE, Fallback.NOTHING, "npm_config_cache", ".npm", "_cacache", "_npx"),
            new Tool(NODE, Fallback.NOTHING, "BUN_INSTALL", ".bun", "install/cache"),
            new Tool(PNPM, Fallback.NOTHING, "PNPM_HOME", ".local/share/pnpm", "store", ".tools"),
            new Tool(PNPM, Fallback.NOTHING, "XDG_CACHE_HOME", ".cache", "pnpm"),
            new Tool(YARN, Fallback.NOTHING, "YARN_GLOBAL_FOLDER", ".yarn/berry", "cache"),
            new Tool(YARN, Fallback.NOTHING, "XDG_CACHE_HOME", ".cache", "yarn"),
            new Tool("deno\\.jsonc?", Fallback.NOTHING, "DENO_DIR", ".cache/deno", "remote", "npm"),
            new Tool(NODE + "|" + PYTHON, Fallback.LINK, "XDG_CACHE_HOME", ".cache", "ms-playwright", "puppeteer",
                    "Cypress"),
            new Tool(NODE + "|" + PYTHON, Fallback.LINK, "", "Library/Caches", "ms-playwright", "Cypress"),
            new Tool(MAVEN, Fallback.PACKAGE_LINKS, "MAVEN_USER_HOME", ".m2", "wrapper/dists"),
            new Tool(GRADLE, Fallback.PACKAGE_LINKS, "GRADLE_USER_HOME", ".gradle", "wrapper/dists"),
            new Tool(GRADLE, Fallback.NOTHING, "GRADLE_USER_HOME", ".gradle", "caches", "jdks"),
            new Tool("Gemfile", Fallback.LINK, "", "", ".gem/ruby", ".local/share/gem/ruby"),
            new Tool(".*\\.[cf]sproj", Fallback.LINK, "NUGET_PACKAGES", ".nuget/packages", ""));

    /** The shims of these version managers start programs from a folder that is not beside them. Any project may call such a shim. */
    private record Shims(String manager, String variable, String base) {}

    private static final List<Shims> SHIMS = List.of(new Shims("rustup", "RUSTUP_HOME", ".rustup"),
            new Shims("elan", "ELAN_HOME", ".elan"), new Shims("corepack", "COREPACK_HOME", ".cache/node/corepack"));

    /** Each of these variables names a file with the certificates that a company's network needs. */
    private static final List<String> CERTIFICATE_VARIABLES = List.of("SSL_CERT_FILE", "CURL_CA_BUNDLE",
            "REQUESTS_CA_BUNDLE", "PIP_CERT",
            "NODE_EXTRA_CA_CERTS", "GIT_SSL_CAINFO", "CARGO_HTTP_CAINFO");
    /** Version managers look for these in the folders above a project too. */
    private static final List<String> VERSION_FILES = List.of(".tool-versions", ".python-version", ".node-version",
            ".nvmrc", ".ruby-version", "rust-toolchain", "rust-toolchain.toml");
    private static final List<String> MISE_FILES = List.of("mise.toml", ".mise.toml", ".config/mise/config.toml");
    private static final Pattern MISE_VERSIONS = Pattern.compile("(?ms)^\\[tools]\\s*$.*?(?=^\\[|\\z)");
    private static final Pattern YARN_ARCHIVE = Pattern.compile("/cache/([\\w@.+-]+\\.zip)");
    /**
     * Maven asks the repositories in its settings first. Checksums are ignored, because a local repository has none for the artifacts that the user has
     * built.
     */
    private static final String MAVEN_REPOSITORY = "<id>borrowed</id><url>%s</url><releases><checksumPolicy>ignore</checksumPolicy></releases>"
            + "<snapshots><checksumPolicy>ignore</checksumPolicy><updatePolicy>always</updatePolicy></snapshots>";
    private static final String MAVEN_SETTINGS = "<settings><profiles><profile><id>borrowed</id><repositories><repository>%1$s</repository></repositories>"
            + "<pluginRepositories><pluginRepository>%1$s</pluginRepository></pluginRepositories></profile></profiles>"
            + "<activeProfiles><activeProfile>borrowed</activeProfile></activeProfiles></settings>";
    /** Without these options, Maven refuses the artifacts that came from a mirror which only the user's settings name. */
    private static final String MAVEN_ANY_ORIGIN = "-Daether.enhancedLocalRepository.trackingFilename=_swarm -Daether.lrm.enhanced.trackingFilename=_swarm";

    private final Borrowing borrowing;
    private final UserShell shell;
    private final Set<Path> addedFolders = new HashSet<>();

    ToolFolders(Borrowing borrowing) {
        this.borrowing = borrowing;
        shell = borrowing.shell;
    }

    void borrow() throws IOException {
        if (borrowing.has(GO)) {
            shell.readGoSettings();
        }
        for (var tool : TOOLS) {
            if (tool.projects().equals(ANY) || borrowing.has(tool.projects())) {
                for (var folder : tool.folders()) {
                    add(tool.fallback(), shell.folder(tool.variable(), tool.base()).resolve(folder),
                            Path.of(tool.base(), folder));
                }
            }
        }
        SHIMS.forEach(this::addTargetsOf);
        addVersionFiles();
        for (var name : CERTIFICATE_VARIABLES) {
            var file = shell.folder(name, "");
            if (Files.isRegularFile(file) && !UserShell.text(file).contains("PRIVATE KEY")
                    && !borrowing.scope.contains(file)) {
                borrowing.toolchains.readable().add(file.toString());
                borrowing.toolchains.variables().put(name, file.toString());
            }
        }
        // Some tests commit in repositories of their own.
        borrowing.toolchains.items()
                .add(new Item(Kind.TEXT, TemporaryRepository.IDENTITY, Layout.HOME + "/.gitconfig"));
        // Cargo and pnpm record where their folders are, and build or install again if that changes.
        if (borrowing.has(RUST)) {
            borrowing.withOverlays.variables().put("CARGO_HOME", shell.folder("CARGO_HOME", ".cargo").toString());
        }
        if (borrowing.has(PNPM)) {
            addPnpmStore();
        }
        for (var project : borrowing.scope.foldersWith(YARN)) {
            addYarnArchives(project.resolve(".pnp.cjs"));
        }
        if (borrowing.has(MAVEN + "|" + GRADLE)) {
            addJava();
        }
    }

    /** The summary does not name the folder, because it counts among the programs on the PATH. */
    private void addTargetsOf(Shims shims) {
        var folder = shell.folder(shims.variable(), shims.base());
        if (shell.path().stream().anyMatch(programs -> Files.isExecutable(programs.resolve(shims.manager())))
                && claim(folder)) {
            borrowing.toolchains.items().add(new Item(Kind.TOOL, folder.toString(), Layout.HOME + "/" + shims.base()));
        }
    }

    /** Returns whether the folder may be borrowed and has not been added before. */
    private boolean claim(Path real) {
        return Files.isDirectory(real) && !shell.home().startsWith(real) && addedFolders.add(real);
    }

    private void add(Fallback fallback, Path folder, Path belowHome) {
        var real = UserShell.real(folder);
        if (!claim(real)) {
            return;
        }
        var item = new Item(Kind.TOOL, real.toString(), Path.of(Layout.HOME).resolve(belowHome).toString());
        var part = switch (fallback) {
            case TOOLCHAIN -> borrowing.toolchains;
            case LINK -> borrowing.dependencies;
            case PACKAGE_LINKS, NOTHING -> borrowing.withOverlays;
        };
        part.items().add(item);
        if (fallback == Fallback.PACKAGE_LINKS) {
            borrowing.withoutOverlays.items().add(new Item(Kind.PACKAGE_LINKS, item.from(), item.to()));
        }
        borrowing.mention(part,
                belowHome.getNameCount() > 1 && belowHome.getName(0).toString().matches("\\.(cargo|npm|m2|gradle)")
                        ? "caches in ~/" + belowHome.getName(0)
                        : shell.display(real));
    }

    /**
     * Borrows the files that select tool versions. Only the {@code [tools]} section of mise's settings is taken, because the rest may hold secrets. mise
     * is told to trust all paths, because it trusts a project by its path, and a step may see the project at another path.
     */
    private void addVersionFiles() throws IOException {
        var parentFolders = Stream.iterate(borrowing.scope.root().getParent(), Objects::nonNull, Path::getParent)
                .filter(folder -> folder.startsWith(shell.home()));
        for (var folder : Stream.concat(parentFolders, Stream.of(shell.home())).distinct().toList()) {
            for (var name : Stream.concat(VERSION_FILES.stream(), MISE_FILES.stream()).toList()) {
                var text = UserShell.text(folder.resolve(name));
                var versions = VERSION_FILES.contains(name)
                        ? text
                        : MISE_VERSIONS.matcher(text)
                                .results()
                                .map(found -> found.group())
                                .collect(Collectors.joining());
                if (!versions.isEmpty() && !Secrets.appearIn(versions)) {
                    borrowing.toolchains.items()
                            .add(new Item(Kind.TEXT, versions, borrowing.scope.place(folder.resolve(name))));
                }
            }
        }
        if (addedFolders.contains(shell.folder("MISE_DATA_DIR", ".local/share/mise"))) {
            borrowing.toolchains.variables().put("MISE_TRUSTED_CONFIG_PATHS", "/");
        }
    }

    /**
     * Sets pnpm's store explicitly. If its default store is on another mount than the project, pnpm chooses another store, and then refuses to add a
     * package.
     */
    private void addPnpmStore() {
        var defaultFolder = Files.exists(shell.home().resolve("Library/pnpm")) ? "Library/pnpm" : ".local/share/pnpm";
        var store = UserShell.real(shell.folder("PNPM_HOME", defaultFolder).resolve("store")).toString();
        borrowing.withoutOverlays.items()
                .add(new Item(Kind.REPLACED, store, Layout.HOME + "/" + defaultFolder + "/store"));
        Stream.of("npm", "pnpm")
                .forEach(prefix -> borrowing.dependencies.variables().put(prefix + "_config_store_dir", store));
        borrowing.dependencies.variables().put("pnpm_config_verify_deps_before_run", "false");
    }

    /** Yarn's Plug'n'Play refuses an archive behind a link, so a step without overlays gets copies of the archives that the project uses. */
    private void addYarnArchives(Path pnpFile) throws IOException {
        var cache = UserShell.real(shell.folder("YARN_GLOBAL_FOLDER", ".yarn/berry").resolve("cache"));
        if (!Files.isRegularFile(pnpFile) || !Files.isDirectory(cache)) {
            return;
        }
        borrowing.withoutOverlays.readable().add(cache.toString());
        YARN_ARCHIVE.matcher(Files.readString(pnpFile, StandardCharsets.ISO_8859_1))
                .results()
                .map(found -> cache.resolve(found.group(1)))
                .distinct()
                .forEach(archive -> borrowing.withoutOverlays.items()
                        .add(new Item(Kind.COPY, archive.toString(), borrowing.scope.place(archive))));
    }

    /** Without overlays, the user's artifacts are a read-only source from which the step fills its own folder. */
    private void addJava() throws IOException {
        var jdk = shell.folder("JAVA_HOME", ".sdkman/candidates/java/current");
        if (Files.exists(jdk.resolve("bin/java"))) {
            borrowing.toolchains.readable().add(jdk.toString());
            borrowing.toolchains.variables().put("JAVA_HOME", jdk.toString());
        }
        var withoutOverlays = borrowing.withoutOverlays;
        var caches = shell.folder("GRADLE_USER_HOME", ".gradle").resolve("caches");
        if (borrowing.has(GRADLE) && Files.isDirectory(caches.resolve("modules-2"))) {
            withoutOverlays.readable().add(caches.resolve("modules-2").toString());
            withoutOverlays.variables().put("GRADLE_RO_DEP_CACHE", caches.toString());
        }
        if (borrowing.has(GRADLE)) {
            borrowing.toolchains.items()
                    .add(new Item(Kind.TEXT, OfflineSettings.GRADLE_INIT_SCRIPT,
                            Layout.HOME + "/.gradle/init.d/offline.gradle"));
        }
        var home = shell.home();
        var configuredRepository = Pattern.compile("<localRepository>\\s*(.+?)\\s*<")
                .matcher(UserShell.text(home.resolve(".m2/settings.xml")).replaceAll("(?s)<!--.*?-->", ""));
        var repository = UserShell.real(
                home.resolve(
                        configuredRepository.find()
                                ? configuredRepository.group(1).replace("${user.home}", home.toString())
                                : ".m2/repository"));
        if (borrowing.has(MAVEN) && Files.isDirectory(repository)) {
            add(Fallback.NOTHING, repository, Path.of(".m2/repository"));
            borrowing.withOverlays.variables().put("MAVEN_OPTS", MAVEN_ANY_ORIGIN);
            withoutOverlays.readable().add(repository.toString());
            withoutOverlays.variables().put("MAVEN_OPTS", "-Daether.offline.protocols=file");
            withoutOverlays.items()
                    .add(new Item(Kind.TEXT,
                            MAVEN_SETTINGS.formatted(
                                    MAVEN_REPOSITORY.formatted(repository.toUri().toString().replace("&", "&amp;"))),
                            Layout.HOME + "/.m2/settings.xml"));
        }
    }
}

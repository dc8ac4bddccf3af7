package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.environment.Borrowed.Kind;
import io.claudeflow.swarm.workspace.environment.CredentialFiles;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Lists the ignored files and folders that tools write into a project. All other ignored paths may be private, so they stay hidden from the task. */
final class ProjectFolders {
    private static final Pattern DEPENDENCIES = Pattern.compile(
            "node_modules|bower_components|vendor|deps|__pypackages__|Pods|elm-stuff|vcpkg_installed|\\.(yarn|pnp|pnpm-store|bundle|eggs)");
    private static final Pattern BUILD_OUTPUT = Pattern.compile(
            "_?build([-_.]?(dir|debug|release|\\w*test\\w*))?|cmake-build-.+|CMakeFiles|dist(-.+)?|out|target|lib|es|esm|cjs|types|bin|obj|gen|_*generated_*"
                    + "|zig-(cache|out)|autom4te\\.cache|.*\\.egg-info"
                    + "|\\.(build|next|nuxt|svelte-kit|output|astro|angular|react-router|turbo|nx|parcel-cache|docusaurus|gradle|tox|nox|pixi|dart_tool|stack-work|zig-cache|deps|libs)");
    private static final List<String> BUILD_MARKERS = List.of("CACHEDIR.TAG", "CMakeCache.txt", "build.ninja",
            "config.status");
    private static final Pattern COMPILED = Pattern.compile(".*\\.(so(\\.\\d+)*|dylib|node|wasm|tsbuildinfo)"
            + "|Makefile|config\\.status|libtool|CMakeCache\\.txt|(cmake_install|CTestTestfile)\\.cmake");
    private static final Pattern GENERATED = Pattern.compile(String.join("|",
            ".*\\.lock|package-lock\\.json|pnpm-lock\\.yaml|go\\.(sum|work|work\\.sum)|\\.pnp\\..*|install-state\\.gz|build-state\\.yml",
            "\\.(tool-versions|(python|node|ruby)-version|nvmrc)", "_*version_*\\.pyi?",
            ".*(\\.d\\.ts|_pb2(_grpc)?\\.pyi?|[._](pb|gen|generated)\\.\\w+)",
            "configure|Makefile\\.in|(aclocal|libtool|lt.*)\\.m4|config\\.(h\\.in|guess|sub)|install-sh|ltmain\\.sh|missing|compile|depcomp|test-driver|stamp-h1"));
    /** Matches files and folders that no check needs and that no user would miss, such as caches, logs and editor settings. */
    private static final Pattern LITTER = Pattern.compile(
            "__pycache__|\\.(git|DS_Store|idea|vscode|coverage|hypothesis|eslintcache|nyc_output|(pytest|mypy|ruff)_cache)|coverage|htmlcov|.*\\.(pyc|log|o|lo|d|class|swp|iml)");

    private ProjectFolders() {}

    /**
     * Returns how an ignored path is borrowed, or empty if it is not borrowed. A symbolic link is borrowed only if it leads to a folder of the same
     * kind.
     */
    static Optional<Kind> kind(Path path) {
        var real = UserShell.real(path);
        var name = FileTrees.name(path);
        if (isLitter(path) || CredentialFiles.matches(path)) {
            return Optional.empty();
        }
        if (!Files.isDirectory(real)) {
            if (name.endsWith(".d.ts") && Files.exists(path.resolveSibling(name.replace(".d.ts", ".ts")))) {
                // This declaration file would describe its TypeScript source as it was before a patch.
                return Optional.empty();
            }
            return Optional.of(COMPILED.matcher(name).matches() ? Kind.BUILD_OUTPUT : Kind.COPY)
                    .filter(kind -> real.equals(path) && (kind == Kind.BUILD_OUTPUT || GENERATED.matcher(name).matches()
                            || name.equals("config.h") && Files.exists(path.resolveSibling("config.status"))));
        }
        if (Files.exists(real.resolve("pyvenv.cfg"))) {
            return Optional.of(Kind.VIRTUAL_ENVIRONMENT);
        }
        if (Files.exists(real.resolve("conda-meta"))) {
            return Optional.of(Kind.TOOL);
        }
        if (DEPENDENCIES.matcher(name).matches() && real.endsWith(name)
                || path.resolveSibling("").endsWith(".yarn") && real.equals(path)) {
            return Optional.of(Kind.DEPENDENCIES);
        }
        if (Files.exists(real.resolve("install-sh")) && real.equals(path)) {
            // Autotools keep their scripts there.
            return Optional.of(Kind.COPY);
        }
        return Optional.of(Kind.BUILD_OUTPUT)
                .filter(_ -> BUILD_OUTPUT.matcher(name).matches() && real.equals(path)
                        || BUILD_MARKERS.stream().map(real::resolve).anyMatch(Files::exists));
    }

    static boolean isLitter(Path path) {
        return LITTER.matcher(FileTrees.name(path)).matches();
    }
}

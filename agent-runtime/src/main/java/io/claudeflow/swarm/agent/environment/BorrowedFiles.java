package io.claudeflow.swarm.agent.environment;

import io.claudeflow.swarm.agent.files.Folder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Puts borrowed dependencies into a step's folder so that they use its sources, and so that installing more changes nothing of the user's. */
public final class BorrowedFiles {
    private static final int MAX_SCRIPT_BYTES = 256 << 10;
    private static final Pattern NATIVE_SOURCE = Pattern.compile(".*\\.(c|cc|cpp|cxx|h|hpp|pyx|pxd|rs|f90)");
    /** Borrowed build output gets this time, so that build tools take it for older than the sources. */
    private static final FileTime OUTDATED = FileTime.from(Instant.parse("2000-01-01T00:00:00Z"));
    /** In node_modules, the other folders that begin with a dot are caches. */
    private static final Set<String> PACKAGE_STORES = Set.of(".pnpm", ".store", ".bun", ".prisma");

    private final Folder step;
    private final boolean sandboxed;
    /** By a path of the user, the path that replaces it. Longer paths come first. */
    private final Map<String, String> moved = new TreeMap<>(Comparator.reverseOrder());
    private final List<String> buildOutput = new ArrayList<>();
    private boolean hasWorkFiles;

    public BorrowedFiles(Path step, Map<String, String> projects, boolean sandboxed) {
        this.step = new Folder(step);
        this.sandboxed = sandboxed;
        projects.forEach((from, to) -> moved.put(from, step.resolve(to).toString()));
    }

    /** Call it before any command of the step has run. What the folder has already stays as it is. */
    public void add(Borrowed.Item item) throws IOException {
        var to = step.resolve(item.to());
        if (Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Files.createDirectories(to.resolveSibling(""));
        hasWorkFiles |= item.to().startsWith(Borrowed.WORK);
        switch (item.kind()) {
            case TEXT -> Files.writeString(to, item.from());
            case COPY -> FileTrees.copy(source(item), to);
            case LINK -> link(source(item), to);
            case NODE_MODULES -> nodeModules(source(item), to);
            case VIRTUAL_ENVIRONMENT -> virtualEnvironment(source(item), to);
            case BUILD_OUTPUT -> {
                FileTrees.copy(source(item), to);
                for (var file : FileTrees.files(to)) {
                    Files.setLastModifiedTime(file, OUTDATED);
                }
                buildOutput.add(item.to().substring(Borrowed.WORK.length()));
            }
        }
    }

    /** Whether it has added something to the working directory. */
    public boolean hasWorkFiles() {
        return hasWorkFiles;
    }

    private static Path source(Borrowed.Item item) throws IOException {
        var from = Path.of(item.from());
        if (!Files.exists(from)) {
            throw new IOException(
                    "the task borrows " + from + ", which is gone; install it again, or submit the task again");
        }
        return from;
    }

    /** The borrowed build output of these changed files that no command has built again. */
    public List<String> outdated(NavigableSet<String> changed) throws IOException {
        var outdated = new ArrayList<String>();
        for (var path : buildOutput) {
            var folder = step.resolve(Borrowed.WORK + path);
            var sources = path.substring(0, path.lastIndexOf('/') + 1);
            if (changed.stream()
                    .anyMatch(file -> path.endsWith(".so")
                            ? NATIVE_SOURCE.matcher(file).matches()
                            : file.startsWith(sources))
                    && Files.exists(folder)
                    && FileTrees.files(folder)
                            .stream()
                            .allMatch(file -> file.toFile().lastModified() == OUTDATED.toMillis())) {
                outdated.add(path);
            }
        }
        return outdated;
    }

    private void link(Path from, Path to) throws IOException {
        if (sandboxed) {
            Files.createSymbolicLink(to, from);
        } else {
            FileTrees.copy(from, to);
        }
    }

    /** The packages of a workspace are links, which then lead into the copy. */
    private void nodeModules(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        for (var child : FileTrees.children(from)) {
            var name = FileTrees.name(child);
            if (!Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                translate(child, to.resolve(name));
            } else if (name.startsWith("@") || name.equals(".bin")) {
                nodeModules(child, to.resolve(name));
            } else if (!name.startsWith(".") || PACKAGE_STORES.contains(name)) {
                link(child, to.resolve(name));
            }
        }
    }

    /**
     * Makes an empty environment that also imports from the user's. Python does not run the .pth files of such a further folder, so the new
     * environment gets copies of them, in which editable installs name the step's sources.
     */
    private void virtualEnvironment(Path from, Path to) throws IOException {
        moved.put(from.toString(), to.toString());
        FileTrees.copy(from.resolve("pyvenv.cfg"), to.resolve("pyvenv.cfg"));
        var programs = Files.createDirectory(to.resolve("bin"));
        for (var program : FileTrees.children(from.resolve("bin"))) {
            translate(program, programs.resolve(FileTrees.name(program)));
        }
        Files.createSymbolicLink(to.resolve("lib64"), Path.of("lib"));
        for (var packages : sitePackages(from)) {
            var own = Files.createDirectories(to.resolve(from.relativize(packages)));
            Files.writeString(own.resolve("01-borrowed.pth"), packages + "\n");
            for (var file : FileTrees.children(packages)) {
                // The -nspkg.pth files of old namespace packages work only in their own folder, and Python 3 does not need them.
                if (isPathFile(file) && !FileTrees.name(file).endsWith("-nspkg.pth")) {
                    translate(file, own.resolve(FileTrees.name(file)));
                }
            }
        }
    }

    public static List<Path> sitePackages(Path environment) {
        return FileTrees.children(environment.resolve("lib"))
                .stream()
                .map(version -> version.resolve("site-packages"))
                .filter(Files::isDirectory)
                .toList();
    }

    /** Whether a file of site-packages may name the sources of an editable install. */
    public static boolean isPathFile(Path file) {
        return FileTrees.name(file).matches(".*\\.pth|_+editable.*\\.py");
    }

    /** Copies a link or a text with the step's paths instead of the user's. */
    private void translate(Path from, Path to) throws IOException {
        if (Files.isSymbolicLink(from)) {
            Files.createSymbolicLink(to, Path.of(translate(Files.readSymbolicLink(from).toString())));
            return;
        }
        var text = Files.isRegularFile(from) && Files.size(from) <= MAX_SCRIPT_BYTES
                ? new String(Files.readAllBytes(from), StandardCharsets.UTF_8)
                : "\0";
        if (text.contains("\0") || text.contains("\uFFFD")) {
            link(from, to);
            return;
        }
        // The new path of the interpreter may be too long for the first line, or have a space. pip writes the same lines in that case.
        Files.writeString(to,
                translate(text).replaceFirst("\\A#!(" + Pattern.quote(step.root().toString()) + ".*/python[\\d.]*)(.*)",
                        "#!/bin/sh\n'''exec' \"$1\"$2 \"\\$0\" \"\\$@\"\n' '''"));
        var _ = to.toFile().setExecutable(Files.isExecutable(from));
    }

    private String translate(String text) {
        return moved.isEmpty()
                ? text
                : Pattern
                        .compile(moved.keySet()
                                .stream()
                                .map(Pattern::quote)
                                .collect(Collectors.joining("|", "(?<![\\w.-])(", ")(?![\\w.-])")))
                        .matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement(moved.getOrDefault(found.group(), "")));
    }
}

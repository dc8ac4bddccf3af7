package io.claudeflow.swarm.workspace.input;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.conflict.Conflict;
import io.claudeflow.swarm.workspace.conflict.Conflicts;
import io.claudeflow.swarm.workspace.files.FileTimes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.FolderScan;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import io.claudeflow.swarm.workspace.secret.SearchedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The files that {@code --input} names, by their paths in a step's working directory. */
public final class InputFiles {

    public static final int NAMED = 5;

    private final NavigableMap<String, FileVersion> files = new TreeMap<>();
    private final Set<String> leftOut = new TreeSet<>(
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    private final Map<String, Path> origins = new HashMap<>();
    private final Map<Path, String> folders = new TreeMap<>();
    private final List<Path> ignored = new ArrayList<>();
    private final Set<Path> outerIgnoreFiles = new TreeSet<>();
    private final Set<String> emptyFolders = new TreeSet<>();
    private final Map<String, Path> links = new TreeMap<>();
    private Conflicts conflicts = Conflicts.NONE;
    private boolean withholdsTracked;
    private boolean outside;

    /** A path below the directory keeps its place, and any other one keeps only its last name. Throws Invalid. */
    public InputFiles(Path directory, List<Path> paths) throws InterruptedException {
        for (var path : paths) {
            try {
                var absolute = directory.resolve(path).normalize();
                outside |= !absolute.startsWith(directory);
                add(absolute.startsWith(directory) ? directory : absolute.resolveSibling(""), absolute);
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.INVALID,
                        "--input " + path + ": "
                                + (e instanceof NoSuchFileException
                                        ? "there is no " + e.getMessage()
                                        : e instanceof FileSystemException ? e : e.getMessage()),
                        e);
            }
        }
    }

    private void add(Path root, Path named) throws IOException, InterruptedException {
        var relative = root.relativize(named).toString();
        if (!Files.isDirectory(named)) {
            put(relative, named.toRealPath());
            return;
        }
        var start = relative.isEmpty() ? "" : relative + "/";
        var repository = new UserRepository(named);
        var tracked = repository.tracked();

        var excluded = repository.ignored();
        var real = named.toRealPath();
        // The scan reads only the rules in the root and below it.
        var realRoot = root.toRealPath();
        repository.foldersAbove()
                .stream()
                .filter(above -> !above.startsWith(realRoot))
                .forEach(above -> outerIgnoreFiles.add(above.resolve(SwarmIgnore.NAME)));
        var outerIgnore = new SwarmIgnore(outerIgnoreFiles);
        var scan = FolderScan.of(root, start, (path, ownRule) -> {
            var inside = path.substring(start.length());
            var rule = ownRule != FolderScan.Ignored.INCLUDED && outerIgnore.names(real.resolve(inside))
                    ? FolderScan.Ignored.BY_SWARM
                    : ownRule;
            if (rule == FolderScan.Ignored.BY_SWARM) {
                withholdsTracked |= FolderScan.covers(tracked, inside);
            }
            return rule == FolderScan.Ignored.INCLUDED
                    || rule != FolderScan.Ignored.BY_SWARM && (FolderScan.covers(tracked, inside)
                            || !rule.excludes() && !excluded.contains(inside) && !SearchedFile.isPersonal(path)
                                    && !Files.exists(root.resolve(path).resolve("pyvenv.cfg")));
        });
        folders.put(real, start);
        scan.leftOut().forEach(path -> ignored.add(real.resolve(path.substring(start.length()))));
        scan.emptyFolders().forEach(folder -> emptyFolders.add(folder + "/"));
        if (scan.files().isEmpty() && !start.isEmpty()) {
            emptyFolders.add(start);
        }
        if (!tracked.isEmpty() || Files.exists(named.resolve(".git"))) {
            emptyFolders.add(ZipFiles.REPOSITORY);
        }
        var ownOutputs = ownOutputs();
        for (var path : scan.files()) {
            if (ownOutputs.contains(realRoot.resolve(path))) {
                leftOut.add(path);
            } else {
                put(path, root.resolve(path));
            }
        }
        leftOut.addAll(scan.leftOut());
        var outer = repository.outerRules();
        if (!outer.isEmpty()) {
            files.putIfAbsent(start + FolderScan.OUTER_RULES, FileVersion.of(outer.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** The files to which this process prints, as after {@code 2> log.txt}. They grow during the upload, and are no part of the project. */
    private static Set<Path> ownOutputs() throws IOException {
        var outputs = new HashSet<Path>();
        for (var stream : List.of(Path.of("/dev/stdout"), Path.of("/dev/stderr"))) {
            try {
                outputs.add(stream.toRealPath());
            } catch (FileSystemException e) {
                // The stream is a pipe or a socket, which has no path.
            }
        }
        return outputs;
    }

    private void put(String path, Path file) throws IOException {
        Folder.check(path);
        if (!origins.computeIfAbsent(path, _ -> file).equals(file)) {
            throw new IOException("another input has " + path + " too");
        }
        files.put(path, FileVersion.of(file));
        if (Files.isSymbolicLink(file)) {
            links.put(path, Path.of(path).resolveSibling(Files.readSymbolicLink(file)).normalize());
        }
    }

    /** Adds the conflicts that a stopped merge has in these files. Throws Invalid. */
    public void addConflicts(Path directory) throws InterruptedException {
        var merge = outside ? Optional.<StoppedMerge>empty() : StoppedMerge.in(directory);
        try {
            conflicts = merge.isEmpty() ? Conflicts.NONE : merge.get().conflicts(origins::containsKey);
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "the conflicts cannot be read: " + e.getMessage(), e);
        }
    }

    /** The files, their conflicts and the empty folders. */
    public NavigableMap<String, FileVersion> archive() {
        var archive = new TreeMap<>(files);
        archive.putAll(conflicts.archive());
        emptyFolders.forEach(folder -> archive.put(folder, FileVersion.of(new byte[0])));
        return archive;
    }

    /** By the real path of each folder that was named, its place in the working directory. */
    public Map<Path, String> folders() {
        return folders;
    }

    /** Where the files are on this machine. */
    public Collection<Path> origins() {
        return origins.values();
    }

    /** The order of the files' times. It is not in the upload, whose name depends only on the content. Blocks. */
    public Map<String, Integer> timeRanks() throws IOException {
        return FileTimes.ranks(origins);
    }

    /** What is left out, below the real paths of the folders. */
    public List<Path> ignored() {
        return ignored;
    }

    /** Where a .swarmignore above the inputs would apply to them. */
    public Set<Path> outerIgnoreFiles() {
        return outerIgnoreFiles;
    }

    /** Whether a .swarmignore leaves out a file that git tracks. */
    public boolean withholdsTracked() {
        return withholdsTracked;
    }

    public NavigableMap<String, FileVersion> files() {
        return files;
    }

    /** What is left out or needs care, for the end of a summary. Each remark begins with a semicolon. */
    public String remarks() {
        var missing = leftOut.stream().filter(path -> !FolderScan.covers(files.navigableKeySet(), path)).toList();
        var leaving = links.entrySet()
                .stream()
                .filter(link -> !has(link.getValue().toString()))
                .map(Map.Entry::getKey)
                .toList();
        var conflicted = conflicts.files().stream().map(Conflict::path).toList();
        return (conflicted.isEmpty()
                ? ""
                : "; conflicts of the " + conflicts.operation() + ": " + some(NAMED, conflicted))
                + (missing.isEmpty() ? "" : "; left out: " + some(NAMED, missing))
                + (leaving.isEmpty() ? "" : "; links whose targets are not among the inputs: " + some(NAMED, leaving))
                + (outside
                        ? "; a path outside this folder keeps its last name, so apply a patch in it with: git apply -p2"
                        : "");
    }

    private boolean has(String path) {
        return path.isEmpty() || files.containsKey(path) || emptyFolders.contains(path + "/")
                || FolderScan.covers(files.navigableKeySet(), path + "/");
    }

    /** The first {@code limit} paths, and the number of the others. */
    public static String some(int limit, Collection<String> paths) {
        return paths.stream().limit(limit).collect(Collectors.joining(", ")).replaceAll("\\p{Cc}", "?")
                + (paths.size() > limit ? " and " + (paths.size() - limit) + " more" : "");
    }

    /** False for a file that is added to the inputs, such as the ignore rules of the folders above them. */
    public boolean isUsersFile(String path) {
        return origins.containsKey(path);
    }
}

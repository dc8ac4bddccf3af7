package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.FolderScan;
import io.claudeflow.swarm.workspace.files.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Makes a git repository for the commands of a step. Its index has the inputs, so {@code git diff} shows the step's own changes. The agent never
 * reads it (ADR 24). The files go to git as a stream, so no attribute, filter or ignore rule applies to them. Call it before any command of
 * the step has run.
 *
 * @param ignored paths below the top of the repository
 * @param untouched whether the file at such a path is known to have that content, so that git need not read it
 */
public record TemporaryRepository(Git git, Collection<String> ignored, BiPredicate<String, FileVersion> untouched) {
    /** The settings that git needs for a commit. */
    public static final String IDENTITY = "[user]\nname = Swarm\nemail = swarm@localhost\n";
    private static final String SETTINGS = IDENTITY + "[gc]\nauto = 0\n[core]\ncompression = 1\nexcludesFile = "
            + FolderScan.OUTER_RULES + "\n";
    private static final String INPUTS = "refs/swarm/inputs";
    /** Not all libraries for git read the objects of another folder, so a small history is copied. */
    private static final long MAX_COPIED_BYTES = 32 << 20;
    /** Git would hold such a file in its memory, and hash it twice. */
    private static final long LARGE_FILE_BYTES = 1 << 20;
    private static final int BUFFER_BYTES = 64 << 10;
    /** The name in git of each input, for as long as the agent's cache has it. */
    private static final Map<FileVersion.Content, String> IDS = Collections.synchronizedMap(new WeakHashMap<>());

    /** Makes one with the inputs as its only commit. */
    public void create(Map<String, FileVersion> inputs) throws IOException {
        init("", "ref: refs/heads/main");
        commit("refs/heads/main", "", "", inputs, "SHA-1", Set.of());
        fillIndex("HEAD", "", inputs, "SHA-1");
    }

    /**
     * Makes one with the user's commits.
     *
     * @param objects the folder of {@link HistoryCache}, which commands have to be able to read
     * @param prefix the folder of the inputs, with a slash at its end; empty at the top
     * @param submodules the commit of each, by its path from the top
     */
    public void create(Borrowed.History history, Path objects, String prefix, Map<String, FileVersion> inputs,
            Map<String, String> submodules)
            throws IOException {
        var branch = history.branch();
        var folder = init(history.head(), branch == null ? history.head() : "ref: " + branch);
        var packs = FileTrees.children(objects.resolve("pack"));
        if (packs.stream().mapToLong(pack -> pack.toFile().length()).sum() > MAX_COPIED_BYTES) {
            Files.writeString(folder.resolve("objects/info/alternates"), objects + "\n");
        } else {
            for (var pack : packs) {
                Files.copy(pack, folder.resolve("objects/pack").resolve(FileTrees.name(pack)));
            }
        }
        if (!history.shallow().isEmpty()) {
            Files.write(folder.resolve("shallow"), history.shallow());
        }
        Files.write(folder.resolve("packed-refs"),
                history.refs().entrySet().stream().map(ref -> ref.getValue() + " " + ref.getKey()).toList());
        git.run("update-ref", "HEAD", history.head());
        var algorithm = history.head().length() > 40 ? "SHA-256" : "SHA-1";
        var committed = new HashSet<>(List.of(git.read(_ -> {}, "ls-tree", "-r", "-z", "HEAD").split("\0", -1)));
        commit(INPUTS, "from " + history.head() + "\n"
                + (prefix.isEmpty() ? "deleteall" : "D " + Git.quote(prefix.replaceFirst("/$", "")))
                + "\n"
                + submodules.entrySet()
                        .stream()
                        .map(module -> "M 160000 " + module.getValue() + " "
                                + Git.quote(module.getKey()) + "\n")
                        .collect(Collectors.joining()),
                prefix, inputs, algorithm, committed);
        fillIndex(INPUTS, prefix, inputs, algorithm);
        git.run("update-ref", "-d", INPUTS);
    }

    private void fillIndex(String commit, String prefix, Map<String, FileVersion> inputs, String algorithm)
            throws IOException {
        git.run("read-tree", commit);
        GitIndex.markUnchanged(git.folder(), algorithm, path -> {
            var input = path.startsWith(prefix) ? inputs.get(path.substring(prefix.length())) : null;
            return input != null && untouched.test(path, input);
        });
        git.run("update-index", "-q", "--refresh");
    }

    private Path init(String objectId, String head) throws IOException {
        git.init(objectId);
        var folder = git.folder().resolve(".git");
        Files.writeString(folder.resolve("HEAD"), head + "\n");
        Files.writeString(folder.resolve("config"), SETTINGS, StandardOpenOption.APPEND);
        Files.write(Files.createDirectory(folder.resolve("info")).resolve("exclude"),
                ignored.stream().map(path -> "/" + path).toList());
        return folder;
    }

    /** @param committed the records of {@code git ls-tree} for the files that the repository has already */
    private void commit(String ref, String start, String prefix, Map<String, FileVersion> files, String algorithm,
            Set<String> committed) throws IOException {
        var stored = new HashMap<String, String>();
        for (var file : files.entrySet()) {
            var version = file.getValue();
            if (!committed.isEmpty() || version.size() >= LARGE_FILE_BYTES) {
                var id = id(version, algorithm);
                if (committed.contains(mode(version) + " blob " + id + "\t" + prefix + file.getKey())) {
                    stored.put(file.getKey(), id);
                } else if (version.size() >= LARGE_FILE_BYTES) {
                    store(version, id);
                    stored.put(file.getKey(), id);
                }
            }
        }
        git.run(out -> {
            // A fixed time gives all steps the same commit, and so the same version where that comes from git.
            Git.write(out,
                    "commit " + ref + "\ncommitter Swarm <swarm@localhost> 946684800 +0000\ndata 6\nInputs\n" + start);
            for (var file : files.entrySet()) {
                Git.write(out, "M " + mode(file.getValue()) + " " + stored.getOrDefault(file.getKey(), "inline") + " "
                        + Git.quote(prefix + file.getKey()) + "\n");
                if (!stored.containsKey(file.getKey())) {
                    Git.write(out, "data " + file.getValue().size() + "\n");
                    file.getValue().copyTo(out);
                    Git.write(out, "\n");
                }
            }
        }, "-c", "pack.compression=0", "fast-import", "--quiet", "--depth=0");
    }

    private static String mode(FileVersion file) {
        return Integer.toOctalString(file.mode().bits());
    }

    private static String id(FileVersion file, String algorithm) throws IOException {
        if (!algorithm.equals("SHA-1")) {
            return file.id(algorithm);
        }
        var id = IDS.get(file.content());
        if (id == null) {
            id = file.id(algorithm);
            IDS.put(file.content(), id);
        }
        return id;
    }

    /** Writes a loose object. It lasts only as long as the step, so it is not worth compressing. */
    private void store(FileVersion file, String id) throws IOException {
        var folder = Files.createDirectories(git.folder().resolve(".git/objects").resolve(id.substring(0, 2)));
        try (var deflater = new Deflater(Deflater.NO_COMPRESSION);
                var out = new DeflaterOutputStream(Files.newOutputStream(folder.resolve(id.substring(2))), deflater,
                        BUFFER_BYTES)) {
            file.copyAsBlob(out);
        }
    }
}

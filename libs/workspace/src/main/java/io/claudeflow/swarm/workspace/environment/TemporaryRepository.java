package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.FolderScan;
import io.claudeflow.swarm.workspace.files.Git;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Makes a git repository for the commands of a step. Its index has the inputs, so {@code git diff} shows the step's own changes. The agent never
 * reads it (ADR 24). The files go to git as a stream, so no attribute, filter or ignore rule applies to them. Call it before any command of
 * the step has run.
 *
 * @param ignored paths below the top of the repository
 */
public record TemporaryRepository(Git git, Collection<String> ignored) {
    /** The settings that git needs for a commit. */
    public static final String IDENTITY = "[user]\nname = Swarm\nemail = swarm@localhost\n";
    private static final String SETTINGS = IDENTITY + "[gc]\nauto = 0\n[core]\ncompression = 1\nexcludesFile = "
            + FolderScan.OUTER_RULES + "\n";
    private static final String INPUTS = "refs/swarm/inputs";
    /** Not all libraries for git read the objects of another folder, so a small history is copied. */
    private static final long MAX_COPIED_BYTES = 32 << 20;

    /** Makes one with the inputs as its only commit. */
    public void create(Map<String, FileVersion> inputs) throws IOException {
        init("", "ref: refs/heads/main");
        commit("refs/heads/main", "", "", inputs);
        git.run("reset", "--quiet");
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
        commit(INPUTS, "from " + history.head() + "\n"
                + (prefix.isEmpty() ? "deleteall" : "D " + Git.quote(prefix.replaceFirst("/$", "")))
                + "\n"
                + submodules.entrySet()
                        .stream()
                        .map(module -> "M 160000 " + module.getValue() + " "
                                + Git.quote(module.getKey()) + "\n")
                        .collect(Collectors.joining()),
                prefix, inputs);
        git.run("read-tree", INPUTS);
        git.run("update-ref", "-d", INPUTS);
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

    private void commit(String ref, String start, String prefix, Map<String, FileVersion> files) throws IOException {
        git.run(out -> {
            // A fixed time gives all steps the same commit, and so the same version where that comes from git.
            Git.write(out,
                    "commit " + ref + "\ncommitter Swarm <swarm@localhost> 946684800 +0000\ndata 6\nInputs\n" + start);
            for (var file : files.entrySet()) {
                Git.write(out, "M " + Integer.toOctalString(file.getValue().mode().bits()) + " inline "
                        + Git.quote(prefix + file.getKey()) + "\ndata " + file.getValue().size()
                        + "\n");
                file.getValue().copyTo(out);
                Git.write(out, "\n");
            }
        }, "fast-import", "--quiet", "--depth=0");
    }
}

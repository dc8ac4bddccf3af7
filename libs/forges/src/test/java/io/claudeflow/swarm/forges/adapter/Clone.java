package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** A person's repository with the branch main. It has only an index, so names that are not ASCII do not depend on the locale. */
final class Clone {
    private final Path folder;
    private final String remote;

    /** A file with its mode in git. Each character of the content is one byte. */
    record File(String path, int mode, String content) {
        static File plain(String path, String content) {
            return new File(path, 0100644, content);
        }
    }

    Clone(Path folder, String url, String token) {
        this.folder = folder;
        this.remote = url.replace("://", "://maintainer:" + token + "@") + ".git";
        git("init", "-q", "-b", "main");
    }

    String git(String... arguments) {
        return Programs.text(folder, Stream.concat(Stream.of("git"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Changes the index, and returns its tree. The mode 0 deletes a file. */
    String stage(File... files) {
        var lines = new StringBuilder();
        for (var file : files) {
            var id = Programs.run(folder, file.content().getBytes(ISO_8859_1), Map.of(),
                    List.of("git", "hash-object", "-w", "--stdin"));
            lines.append(Integer.toOctalString(file.mode()))
                    .append(' ')
                    .append(new String(id, UTF_8).strip())
                    .append('\t')
                    .append(file.path())
                    .append('\0');
        }
        Programs.run(folder, lines.toString().getBytes(UTF_8), Map.of(),
                List.of("git", "update-index", "-z", "--index-info"));
        return git("write-tree");
    }

    /** Commits the files on top of the last commit, pushes that to the branch, and returns it. */
    String push(String branch, File... files) {
        stage(files);
        git("commit", "-q", "--allow-empty", "-m", "Change");
        git("push", "-q", remote, "HEAD:refs/heads/" + branch);
        return git("rev-parse", "HEAD");
    }

    void delete(String branch) {
        git("push", "-q", remote, ":refs/heads/" + branch);
    }

    /** Returns the commit, the tree and the parents of the branch on the server. */
    List<String> fetch(String branch) {
        git("-c", "fetch.fsckObjects=true", "fetch", "-q", remote, branch);
        return List.of(git("log", "-1", "--format=%H %T %P", "FETCH_HEAD").split(" ", -1));
    }

    /** Writes changes as an agent does. The paths begin with {@code a/} or {@code b/}. */
    Path changes(File... files) throws IOException {
        var archive = Files.createTempFile(folder, "changes", ".zip");
        try (var zip = new ZipArchiveOutputStream(Files.newOutputStream(archive))) {
            for (var file : files) {
                var entry = new ZipArchiveEntry(file.path());
                entry.setUnixMode(file.mode());
                zip.putArchiveEntry(entry);
                zip.write(file.content().getBytes(ISO_8859_1));
                zip.closeArchiveEntry();
            }
        }
        return archive;
    }
}

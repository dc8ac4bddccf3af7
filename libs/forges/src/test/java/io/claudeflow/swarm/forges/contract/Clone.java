package io.claudeflow.swarm.forges.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** A person's copy of a repository. */
public interface Clone {
    /** A file with its mode in git. Each character of the content is one byte. */
    record File(String path, int mode, String content) {
        public static File plain(String path, String content) {
            return new File(path, 0100644, content);
        }
    }

    Path folder();

    /** Changes the index, and returns its tree. The mode 0 deletes a file. */
    String stage(File... files);

    /** Commits the files on top of the last commit, pushes that to the branch, and returns it. */
    String push(String branch, File... files);

    /** Makes a commit that has been fetched the last one, and puts its tree into the index. */
    void reset(String commit);

    void delete(String branch);

    /** Returns the commit, the tree and the parents of the branch on the server. */
    List<String> fetch(String branch);

    /** Writes changes as an agent does. The paths begin with {@code a/} or {@code b/}. */
    default Path changes(File... files) throws IOException {
        var archive = Files.createTempFile(folder(), "changes", ".zip");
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

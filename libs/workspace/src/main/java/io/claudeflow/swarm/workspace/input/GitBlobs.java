package io.claudeflow.swarm.workspace.input;

import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Git;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** Reads the contents of files from the user's repository, by their object names. Blocks. */
record GitBlobs(UserRepository repository) {
    /** So many names fit into a pipe, so writing them never waits for git's output to be read. */
    private static final int NAMES_PER_CALL = 200;
    /** A larger file is not kept in memory, and git reads it again whenever it is needed. */
    private static final int MAX_KEPT_BYTES = 1 << 20;

    Map<String, FileVersion> read(List<String> ids) throws IOException {
        var contents = new HashMap<String, FileVersion>();
        for (var some : ids.stream().distinct().gather(Gatherers.windowFixed(NAMES_PER_CALL)).toList()) {
            var process = repository.start("cat-file", "--batch");
            try (var in = new BufferedInputStream(process.getInputStream())) {
                try (var out = process.getOutputStream()) {
                    Git.write(out, String.join("\n", some) + "\n");
                }
                for (var id : some) {
                    contents.put(id, next(id, in));
                }
            }
        }
        return contents;
    }

    private FileVersion next(String id, InputStream in) throws IOException {
        var header = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            header.append((char) next);
        }
        var start = id + " blob ";
        if (!header.toString().startsWith(start)) {
            throw new IOException("git cannot read the object " + id);
        }
        long size = Long.parseLong(header.substring(start.length()));
        if (size > MAX_KEPT_BYTES) {
            in.skipNBytes(size + 1);
            return new FileVersion(FileVersion.Mode.PLAIN, size,
                    () -> repository.start("cat-file", "blob", id).getInputStream());
        }
        var file = FileVersion.of(in.readNBytes((int) size));
        in.skipNBytes(1);
        return file;
    }
}

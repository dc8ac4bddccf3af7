package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The file of an item. It is read only when its content is needed.
 *
 * @param name the file's name, which tells the format of some files
 * @param digest the SHA-256 of the content
 * @param source the upload or the path from which the content is read; empty: the content is in the heap
 */
public record Original(String name, FileVersion file, String digest, String source) {
    static Original of(String name, FileVersion file, String source) throws IOException {
        return new Original(name, file, file.digest(), source);
    }

    static Original of(String name, Path file) throws IOException {
        return of(name, FileVersion.of(file), file.toString());
    }

    /** An item that is no file, such as the row of a table. */
    static Original ofText(String text) throws IOException {
        return of("item.txt", FileVersion.of(text.getBytes(StandardCharsets.UTF_8)), "");
    }

    /** Whether the run has got this content, as far as the run tells. A file with the item's name may have changed since. */
    boolean fits(JsonNode run) {
        return RunContents.of(run).isEmpty() || RunContents.of(run).equals(digest);
    }
}

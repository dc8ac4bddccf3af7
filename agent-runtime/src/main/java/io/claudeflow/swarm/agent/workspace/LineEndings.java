package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A step gets the files of a commit as git stores them, so nothing converts the line endings that it writes. */
final class LineEndings {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern NORMALIZES = Pattern.compile("(?m)^[^#\n]*\\s(text|eol=)");

    private LineEndings() {}

    /** The first text file that has gained CRLF in a repository whose attributes ask git to store text with LF. */
    static Optional<String> firstNotNormalized(Changes changes, Map<String, FileVersion> inputs) throws IOException {
        if (NORMALIZES.matcher(text(inputs.get(".gitattributes"))).find()) {
            for (var file : changes.after().entrySet()) {
                var after = text(file.getValue());
                if (after.contains("\r\n") && !after.contains("\0")
                        && !text(changes.before().get(file.getKey())).contains("\r\n")) {
                    return Optional.of(file.getKey());
                }
            }
        }
        return Optional.empty();
    }

    private static String text(@Nullable FileVersion file) throws IOException {
        return file == null ? "" : new String(file.head(MAX_BYTES), StandardCharsets.ISO_8859_1);
    }
}

package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A model sees stars in the place of a secret, and may write them back when it rewrites a file. A command may write the secret itself. */
final class MaskedEdits {
    /** No model writes a larger file. */
    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final Pattern STARS = Pattern.compile(SecretMask.STARS, Pattern.LITERAL);

    private MaskedEdits() {}

    /** The first file that had a secret, and has more stars than before. */
    static Optional<String> first(Changes changes, SecretMask mask) throws IOException {
        if (mask.variables().isEmpty()) {
            return Optional.empty();
        }
        for (var path : changes.before().keySet()) {
            var before = text(changes.before().get(path));
            if (!mask.variablesIn(before).isEmpty() && stars(text(changes.after().get(path))) > stars(before)) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** The first file that has a secret which it did not have before. */
    static Optional<String> firstWithNewSecret(Changes changes, SecretMask mask) throws IOException {
        for (var file : mask.variables().isEmpty() ? Set.<String>of() : changes.after().keySet()) {
            if (!mask.variablesIn(text(changes.before().get(file)))
                    .containsAll(mask.variablesIn(text(changes.after().get(file))))) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    private static String text(@Nullable FileVersion file) throws IOException {
        return file == null || file.size() > MAX_FILE_BYTES ? "" : new String(file.bytes(), StandardCharsets.UTF_8);
    }

    private static long stars(String text) {
        return STARS.matcher(text).results().count();
    }
}

package io.claudeflow.swarm.jobs.table.items;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.input.InputFiles;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Chooses the inputs that {@code --each} makes the items of a task. */
public final class ItemPattern {
    private static final Predicate<String> METADATA = Pattern
            .compile("(^|/)(\\._[^/]*|~\\$[^/]*|Thumbs\\.db|desktop\\.ini)$")
            .asPredicate();

    private ItemPattern() {}

    /** Whether that file holds only the data of a file manager or an editor. */
    public static boolean isMetadata(String path) {
        return METADATA.test(path);
    }

    /**
      * The paths that a pattern matches. Throws Invalid if there is none.
    */
    public static List<String> matching(InputFiles inputs, String glob, Consumer<String> notices) {
        var paths = inputs.files()
                .keySet()
                .stream()
                .filter(inputs::isUsersFile)
                .collect(Collectors.partitioningBy(matcher(glob)));
        var found = paths.getOrDefault(true, List.of());
        var anyCase = matcher(glob.toLowerCase(Locale.ROOT));
        var otherCase = paths.getOrDefault(false, List.of())
                .stream()
                .filter(path -> anyCase.test(path.toLowerCase(Locale.ROOT)))
                .toList();
        if (!otherCase.isEmpty()) {
            notices.accept(
                    "swarm: warning: --each tells upper from lower case, so it leaves out "
                            + InputFiles.some(InputFiles.NAMED, otherCase)
                            + "; a pattern such as '*.{txt,TXT}' matches both");
        }
        var metadata = found.stream().filter(METADATA).toList();
        if (!metadata.isEmpty()) {
            notices.accept("swarm: these files hold only the data of a file manager or an editor, and are no items: "
                    + InputFiles.some(InputFiles.NAMED, metadata));
        }
        if (found.size() == metadata.size()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "--each " + glob + " matches none of the inputs, which are: "
                            + InputFiles.some(InputFiles.NAMED, inputs.files().keySet()));
        }
        return found.stream().filter(METADATA.negate()).toList();
    }

    private static Predicate<String> matcher(String glob) {
        try {
            return ItemSettings.matcher(glob);
        } catch (PatternSyntaxException e) {
            throw new SwarmException(ErrorCode.INVALID, "--each " + glob + ": " + e.getDescription(), e);
        }
    }
}

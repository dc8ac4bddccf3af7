package io.claudeflow.swarm.workspace.check;

import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Makes patches from the cells of a table, in which ¶ ends a line and → is a tab. */
final class Patches {
    private Patches() {}

    static Changes of(String path, @Nullable String before, @Nullable String after) throws IOException {
        var changes = new Changes();
        changes.put(path, file(before), file(after));
        return changes;
    }

    static Changes of(Changes first, Changes second) throws IOException {
        first.add(second);
        return first;
    }

    static String text(String cell) {
        return cell.replace('¶', '\n').replace('→', '\t') + "\n";
    }

    private static @Nullable FileVersion file(@Nullable String cell) {
        return cell == null ? null : FileVersion.of(text(cell).getBytes(StandardCharsets.UTF_8));
    }
}

package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.NavigableMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The item of a step, whether the ledger has its text or only its name in the upload {@code spec.each.data}.
 *
 * @param data its text, or the path of its file
 * @param text the same; null: it is too long for a variable, or has a character with the code 0
 * @param file its own file, which is not among the inputs; null: it has none
 * @param onStandardInput whether a script gets the data there too
 */
public record StepItem(FileVersion data, @Nullable String text, @Nullable FileVersion file, boolean onStandardInput) {
    private static final int MAX_VARIABLE_BYTES = 100_000;

    static StepItem read(String name, ItemSettings.Each each, NavigableMap<String, FileVersion> upload)
            throws IOException {
        boolean stdin = Objects.requireNonNullElse(each.stdin(), each.data() != null);
        var folder = ItemSettings.FILES + name + "/";
        var file = upload.ceilingEntry(folder);
        if (file != null && file.getKey().startsWith(folder)) {
            var path = file.getKey().substring(folder.length());
            return new StepItem(FileVersion.of(path.getBytes(StandardCharsets.UTF_8)), path, file.getValue(), stdin);
        }
        var data = upload.getOrDefault(ItemSettings.TEXTS + name,
                FileVersion.of(name.getBytes(StandardCharsets.UTF_8)));
        if (data.size() > MAX_VARIABLE_BYTES) {
            return new StepItem(data, null, null, stdin);
        }
        var bytes = data.bytes();
        var text = new String(bytes, StandardCharsets.UTF_8);
        return new StepItem(FileVersion.of(bytes), text.indexOf('\0') >= 0 ? null : text, null, stdin);
    }
}

package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.FolderScan;
import io.claudeflow.swarm.workspace.files.SameContent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the items of a task share on one agent, so that the work for each item does not grow with their number. Any thread; blocks. */
public final class ItemCache {
    private static final int MAX_TASKS = 8;

    /** The agent's own model. */
    final AnsweringModel model;
    private final LruCache<String, SharedInputs> byTask = new LruCache<>(MAX_TASKS);

    /**
     * @param digest of their names, modes and content; empty for a task without reuse
     * @param sameContent for each document that has duplicates, the names of all of them
     */
    record SharedInputs(List<String> paths, String digest, Map<String, List<String>> sameContent) {}

    /** @param settings those that can change a result. They are part of the key of each kept result, so a change of their form makes users pay again. */
    record AnsweringModel(String settings, boolean takesPdf, @Nullable Integer context) {
        static AnsweringModel of(@Nullable AgentModel model) {
            return model == null
                    ? new AnsweringModel("", false, null)
                    : new AnsweringModel(
                            Json.write(Arrays.asList(model.choice().provider(), model.choice().model(),
                                    model.choice().api(),
                                    model.choice().options(), model.context(), model.instructions(), model.takesPdf())),
                            Boolean.TRUE.equals(model.takesPdf()), model.context());
        }
    }

    public ItemCache(@Nullable AgentModel model) {
        this.model = AnsweringModel.of(model);
    }

    /** The inputs of a task never change once it has begun. */
    synchronized SharedInputs shared(String taskUid, @Nullable String isolated, ItemSettings settings,
            NavigableMap<String, FileVersion> inputs)
            throws IOException {
        var key = taskUid + " " + isolated;
        var known = byTask.find(key).orElse(null);
        if (known == null) {
            var files = new TreeMap<>(inputs);
            Optional.ofNullable(isolated).map(ItemSettings::matcher).ifPresent(files.keySet()::removeIf);
            var sameContent = new HashMap<String, List<String>>();
            if (settings.extractsDocuments()) {
                SameContent.groups(inputs).forEach(names -> names.forEach(name -> sameContent.put(name, names)));
            }
            known = new SharedInputs(List.copyOf(files.keySet()), settings.reuse() == null ? "" : digest(files),
                    sameContent);
            byTask.put(key, known);
        }
        return known;
    }

    static String digest(NavigableMap<String, FileVersion> files) throws IOException {
        var digest = Sha256.digest();
        for (var file : files.entrySet()) {
            // It lists what git ignores at the moment, which no step gets.
            if (!file.getKey().endsWith(FolderScan.OUTER_RULES)) {
                digest.update((file.getKey() + "\0" + file.getValue().mode() + file.getValue().digest())
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}

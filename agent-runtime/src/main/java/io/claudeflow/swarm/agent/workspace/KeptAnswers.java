package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Looks for the kept result of one item under several keys, and asks the shared memory once for each. One thread; blocks. */
final class KeptAnswers {
    /** Only a file with many duplicates has more keys. */
    private static final int MAX_AT_ONCE = 32;

    private final ArchiveClient memory;
    private final String prefix;
    private final Predicate<ItemSettings.Kept> usable;
    private final Map<String, Optional<byte[]>> fetched = new HashMap<>();

    /** @param name the task's name for its kept results */
    KeptAnswers(ArchiveClient memory, String name, Predicate<ItemSettings.Kept> usable) {
        this.memory = memory;
        this.usable = usable;
        prefix = "/v1/memory/" + ItemSettings.REUSE_NAMESPACE + "/" + name + "/";
    }

    /** Fetches the results under these keys in one round trip, for the later calls of {@link #first}. */
    void prefetch(List<String> keys) throws IOException {
        var unknown = keys.stream().distinct().filter(key -> !fetched.containsKey(key)).limit(MAX_AT_ONCE).toList();
        var results = memory.findAll(unknown.stream().map(prefix::concat).toList());
        for (int at = 0; at < unknown.size(); at++) {
            fetched.put(unknown.get(at), results.get(at));
        }
    }

    /** Returns the usable result with the first of these keys that has one. */
    Optional<ItemSettings.Kept> first(List<String> keys) throws IOException {
        for (int at = 0; at < keys.size(); at++) {
            if (!fetched.containsKey(keys.get(at))) {
                prefetch(keys.subList(at, keys.size()));
            }
            var kept = fetched.getOrDefault(keys.get(at), Optional.empty())
                    .map(json -> Json.read(new String(json, StandardCharsets.UTF_8), ItemSettings.Kept.class))
                    .filter(usable);
            if (kept.isPresent()) {
                return kept;
            }
        }
        return Optional.empty();
    }
}

package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the run of an item. The runs of a large table may be in a file, and a correction gives a new list in the same order. So this class remembers the
 * positions in the last list that it has searched, and checks a position before it uses it.
 */
final class RunIndex {
    private volatile Map<String, Integer> positions = Map.of();

    /** Returns the first run of the item. */
    Optional<JsonNode> find(List<JsonNode> runs, String item) {
        var known = positions.get(item);
        if (known != null && known < runs.size() && runs.get(known).path("item").asText().equals(item)) {
            return Optional.of(runs.get(known));
        }
        var all = new HashMap<String, Integer>();
        for (int at = 0; at < runs.size(); at++) {
            all.putIfAbsent(runs.get(at).path("item").asText(), at);
        }
        positions = all;
        return Optional.ofNullable(all.get(item)).filter(_ -> !item.isEmpty()).map(runs::get);
    }
}

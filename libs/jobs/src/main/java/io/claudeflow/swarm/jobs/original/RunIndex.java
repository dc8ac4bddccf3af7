package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the run of an item. The runs of a large table are in a file, and a correction gives a new list in the same order. So this class remembers the
 * positions in the last list that it has searched, and checks a position before it uses it.
 */
final class RunIndex {
    private volatile Map<String, Integer> positions = Map.of();

    /** Returns the first run of the item. Throws NotFound. */
    JsonNode find(List<JsonNode> runs, String item) {
        var known = positions.get(item);
        if (known != null && known < runs.size() && runs.get(known).path("item").asText().equals(item)) {
            return runs.get(known);
        }
        var all = new HashMap<String, Integer>();
        for (int at = 0; at < runs.size(); at++) {
            all.putIfAbsent(runs.get(at).path("item").asText(), at);
        }
        positions = all;
        var position = all.get(item);
        if (position == null || item.isEmpty()) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "This table has no such document.");
        }
        return runs.get(position);
    }
}

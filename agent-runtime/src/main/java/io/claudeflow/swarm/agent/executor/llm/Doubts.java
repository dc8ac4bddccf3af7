package io.claudeflow.swarm.agent.executor.llm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The reasons to check an item, other than values that its text lacks. Each one is a clause without a full stop.
 *
 * @param ofItem such as a list that seems to lack rows
 * @param ofValues by the JSON pointer of the value, such as one that breaks its format
 */
record Doubts(List<String> ofItem, Map<String, String> ofValues) {
    static final Doubts NONE = new Doubts(List.of(), Map.of());

    boolean isEmpty() {
        return ofItem.isEmpty() && ofValues.isEmpty();
    }

    Doubts and(Doubts other) {
        var values = new LinkedHashMap<>(ofValues);
        values.putAll(other.ofValues);
        return new Doubts(Stream.concat(ofItem.stream(), other.ofItem.stream()).distinct().toList(), values);
    }

    Doubts masked(UnaryOperator<String> mask) {
        var values = new LinkedHashMap<>(ofValues);
        values.replaceAll((_, doubt) -> mask.apply(doubt));
        return new Doubts(ofItem.stream().map(mask).toList(), values);
    }
}

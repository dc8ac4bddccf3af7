package io.claudeflow.swarm.mesh.decision;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings for a decision: fields of {@code spec.consensus} by their path ({@code threshold}, {@code voters.max}) with their values as
 * text, lists joined by commas. A missing field is taken from the next level: the task, the cluster, then the defaults. The hive-mind
 * parses and checks the fields when a decision opens.
 */
public record DecisionSettings(Map<String, String> fields) {
    public static final DecisionSettings NONE = new DecisionSettings(Map.of());

    public DecisionSettings {
        // Sorted, so that equal settings have the same serialised bytes in every JVM.
        SortedMap<String, String> sorted = new TreeMap<>(fields);
        fields = Collections.unmodifiableSortedMap(sorted);
    }

    /** These settings, with missing fields taken from the others. */
    public DecisionSettings over(DecisionSettings below) {
        var all = new TreeMap<>(below.fields);
        all.putAll(fields);
        return new DecisionSettings(all);
    }

    /** A copy with this field, unless it is set already. */
    public DecisionSettings or(String field, String value) {
        return over(new DecisionSettings(Map.of(field, value)));
    }
}

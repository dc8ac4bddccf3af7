package io.claudeflow.swarm.mesh.hivemind;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** The labels of a warm agent: it takes the steps of other types while no ordinary agent is free for them. */
public final class WarmLabels {
    /** The type in its name and spec. */
    public static final String TYPE = "warm";

    private static final String WARM = "swarm.claudeflow.io/warm";
    private static final String FOR_TYPE = "warm.swarm.claudeflow.io/";

    private WarmLabels() {}

    public static Map<String, String> of(Collection<String> types) {
        var labels = new TreeMap<>(Map.of(WARM, "true"));
        types.forEach(type -> labels.put(FOR_TYPE + type, "true"));
        return labels;
    }

    public static boolean warm(Map<String, String> labels) {
        return labels.containsKey(WARM);
    }

    static boolean covers(Map<String, String> labels, String type) {
        return warm(labels) && labels.containsKey(FOR_TYPE + type);
    }
}

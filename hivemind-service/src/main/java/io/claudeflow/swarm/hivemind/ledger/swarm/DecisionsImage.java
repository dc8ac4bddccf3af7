package io.claudeflow.swarm.hivemind.ledger.swarm;

import io.claudeflow.swarm.voting.Decision;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of an image that concerns decisions.
 *
 * @param decisions by id
 * @param totals    how many have closed so far, by mode and outcome: {@code majority/Approved}
 */
public record DecisionsImage(Queen queen, List<Decision> decisions, Map<String, Long> totals) {
    public static final DecisionsImage NONE = new DecisionsImage(Queen.NOBODY, List.of(), Map.of());

    public DecisionsImage {
        decisions = List.copyOf(decisions);
        totals = Collections.unmodifiableMap(new TreeMap<>(totals));
    }
}

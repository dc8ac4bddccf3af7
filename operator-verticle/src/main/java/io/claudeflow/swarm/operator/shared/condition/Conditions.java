package io.claudeflow.swarm.operator.shared.condition;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds and searches lists of Kubernetes conditions. */
public final class Conditions {
    private Conditions() {}

    /**
     * Converts facts to conditions. A condition with an unchanged status keeps its transition time; others get {@code now}, in whole
     * seconds.
     *
     * @param current the present conditions, of any writer
     */
    public static List<Condition> of(List<ConditionState> facts, List<Condition> current, long generation,
            Instant now) {
        return facts.stream().map(fact -> {
            var before = find(current, fact.type());
            boolean same = before.isPresent() && before.get().getStatus().equals(fact.status().word());
            return new ConditionBuilder().withType(fact.type())
                    .withStatus(fact.status().word())
                    .withReason(fact.reason())
                    .withMessage(fact.message())
                    .withObservedGeneration(generation)
                    .withLastTransitionTime(same
                            ? before.get().getLastTransitionTime()
                            : now.truncatedTo(ChronoUnit.SECONDS).toString())
                    .build();
        }).toList();
    }

    /** The conditions with the changed ones in the places of their types; new types come last. */
    public static List<Condition> replace(List<Condition> conditions, List<Condition> changed) {
        var byType = new LinkedHashMap<String, Condition>();
        Stream.concat(conditions.stream(), changed.stream()).forEach(one -> byType.put(one.getType(), one));
        return List.copyOf(byType.values());
    }

    public static Optional<Condition> find(Collection<Condition> conditions, String type) {
        return conditions.stream().filter(condition -> condition.getType().equals(type)).findFirst();
    }

    /** Whether there is a condition of that type with status True. */
    public static boolean holds(Collection<Condition> conditions, String type) {
        return find(conditions, type).map(condition -> condition.getStatus().equals("True")).orElse(false);
    }
}

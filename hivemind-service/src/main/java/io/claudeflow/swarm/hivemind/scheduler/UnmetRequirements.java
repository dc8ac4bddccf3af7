package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains which requirement of a step no agent meets. */
public final class UnmetRequirements {
    private static final int SHOWN = 10;

    private UnmetRequirements() {}

    /** Why none of these agents matches, whatever its name; empty: one of them does. */
    public static Optional<String> of(AgentRequirements requirements, Collection<AgentDeclaration> agents) {
        if (agents.isEmpty()) {
            return Optional.of("the swarm has no agents");
        }
        var left = List.copyOf(agents);
        var who = "agent";
        var type = requirements.type();
        if (type != null) {
            left = left.stream().filter(agent -> agent.actsAs(type)).toList();
            who = "agent of type " + type;
            if (left.isEmpty()) {
                return Optional.of("no " + who + others(agents, agent -> Stream.of(agent.type())));
            }
        }
        for (var capability : requirements.capabilities().stream().sorted().toList()) {
            var able = left.stream().filter(agent -> agent.capabilities().contains(capability)).toList();
            if (able.isEmpty()) {
                return Optional.of("every " + who + " lacks capability " + capability
                        + others(left, agent -> agent.capabilities().stream()));
            }
            left = able;
            who += (who.contains(" with ") ? " and " : " with capability ") + capability;
        }
        for (var label : requirements.labels().entrySet().stream().sorted(Map.Entry.comparingByKey()).toList()) {
            left = left.stream().filter(agent -> label.getValue().equals(agent.labels().get(label.getKey()))).toList();
            if (left.isEmpty()) {
                return Optional.of("no " + who + " has the label " + label.getKey() + "=" + label.getValue());
            }
        }
        return Optional.empty();
    }

    /** The values that exist instead. */
    private static String others(Collection<AgentDeclaration> agents,
            Function<AgentDeclaration, Stream<String>> words) {
        var all = agents.stream().flatMap(words).distinct().sorted().toList();
        return all.isEmpty()
                ? ""
                : all.stream()
                        .limit(SHOWN)
                        .collect(Collectors.joining(", ", "; there are ",
                                all.size() > SHOWN ? " and " + (all.size() - SHOWN) + " more" : ""));
    }
}

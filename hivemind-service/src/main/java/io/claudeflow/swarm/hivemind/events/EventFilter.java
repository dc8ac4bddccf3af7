package io.claudeflow.swarm.hivemind.events;

import io.claudeflow.swarm.mesh.token.Caller;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events that a subscriber has asked for and may see.
 *
 * @param subject a name or a UID; null: any
 */
public record EventFilter(Caller caller, Set<EventType> types, @Nullable String subject) {
    public EventFilter {
        types = Set.copyOf(types);
    }

    public boolean matches(SwarmEvent event) {
        return types.contains(event.type()) && visible(event.audience())
                && (subject == null || subject.equals(event.subject()) || subject.equals(event.data().uid()));
    }

    private boolean visible(String audience) {
        return audience.equals(SwarmEvent.EVERYBODY) || switch (caller) {
            case Caller.Person(var account) -> audience.equals(SwarmEvent.PEOPLE) || audience.equals(account);
            case Caller.Agent agent -> audience.equals(agent.account());
        };
    }
}

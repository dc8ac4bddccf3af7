package io.claudeflow.swarm.hivemind.events;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The types of events. */
public enum EventType {
    TASK_SUBMITTED,
    TASK_STARTED,
    TASK_SUSPENDED,
    TASK_RESUMED,
    TASK_COMPLETED,
    TASK_FAILED,
    TASK_CANCELLED, //
    STEP_ASSIGNED,
    STEP_STARTED,
    STEP_INTERRUPTED,
    STEP_COMPLETED,
    STEP_FAILED,
    STEP_SKIPPED,
    STEP_CANCELLED, //
    AGENT_DECLARED,
    AGENT_LOST,
    AGENT_RETURNED,
    AGENT_REMOVED, //
    DECISION_OPENED,
    DECISION_VOTED,
    DECISION_RUNOFF,
    DECISION_PROVISIONAL,
    DECISION_CLOSED, //
    TOPOLOGY_CHANGED,
    TOPOLOGY_CROWNED;

    private static final String PREFIX = "swarm.";

    private final String word = PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '.');

    /** The type of the CloudEvent, for example {@code swarm.task.failed}. */
    public String word() {
        return word;
    }

    /**
     * The types that a list such as {@code agent,task.failed} names; the prefix {@code swarm.} is optional. Throws IllegalArgumentException
     * if an element names none.
     */
    public static Set<EventType> named(String list) {
        var types = EnumSet.noneOf(EventType.class);
        for (var name : list.split(",", -1)) {
            var prefix = (name.startsWith(PREFIX) ? name : PREFIX + name) + ".";
            var named = Arrays.stream(values()).filter(type -> (type.word + ".").startsWith(prefix)).toList();
            if (named.isEmpty()) {
                throw new IllegalArgumentException("no event has the type " + name);
            }
            types.addAll(named);
        }
        return types;
    }
}

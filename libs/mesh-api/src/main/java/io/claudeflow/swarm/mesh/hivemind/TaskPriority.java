package io.claudeflow.swarm.mesh.hivemind;

import java.util.Map;

/** Priorities of tasks: numbers from 0 to 100, higher first, and the words for four of them. */
public final class TaskPriority {
    public static final int DEFAULT = 50;
    /** The words that a task may say instead of a number. */
    public static final Map<String, Integer> WORDS = Map.of("low", 25, "medium", DEFAULT, "high", 75, "critical", 100);

    private TaskPriority() {}
}

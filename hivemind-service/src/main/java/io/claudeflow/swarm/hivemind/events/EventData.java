package io.claudeflow.swarm.hivemind.events;

import org.jspecify.annotations.Nullable;

/** The details of an event. A null component is left out of its JSON. */
public sealed interface EventData {
    /** The UID of the task or the agent, or the id of the decision; empty: the event is about the whole swarm. */
    String uid();

    /** Of a task. */
    record OfTask(String uid, @Nullable String reason, @Nullable Integer exitCode, @Nullable String message,
            @Nullable String submittedBy) implements EventData {}

    /**
     * Of an attempt at a step.
     *
     * @param uid  of its task
     * @param step the subtask, with its item; null: the task's own script
     * @param remaining the steps of the task that have not ended; null: it has no subtasks
     */
    record OfStep(String uid, @Nullable String step, int attempt, @Nullable String agent, @Nullable String message,
            @Nullable Integer remaining) implements EventData {}

    /** Of an agent. */
    record OfAgent(String uid, String agentType) implements EventData {}

    /**
     * Of a decision.
     *
     * @param agent that has voted; its choice is secret until the decision is made
     */
    record OfDecision(String uid, String question, int round, @Nullable String agent, @Nullable String outcome,
            @Nullable String option) implements EventData {}

    /** Of the topology. */
    record OfTopology(String topology, @Nullable String queen) implements EventData {
        @Override
        public String uid() {
            return "";
        }
    }
}

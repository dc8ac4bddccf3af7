package io.claudeflow.swarm.mesh.hivemind;

import org.jspecify.annotations.Nullable;

/**
 * The state of a decision.
 *
 * @param id      of the decision
 * @param state   {@code Electing} for a task that several agents run while there are too few of them, else the decision's own state:
 * {@code Scheduled}, {@code Open}, {@code Provisional}, {@code Closed}
 * @param outcome {@code Selected}, {@code NoMajority} and so on; null: none yet
 * @param option  the name of the selected option; null: none
 * @param margin  the lead of the first option as a share of the votes, for example {@code 0.5}; null: no votes counted yet
 * @param message a sentence about the voters or the outcome
 */
public record DecisionState(String id, String state, @Nullable String outcome, @Nullable String option,
        @Nullable String margin,
        String message) {}

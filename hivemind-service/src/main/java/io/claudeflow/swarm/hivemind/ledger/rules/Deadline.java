package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.voting.Decision;
import java.util.Comparator;
import java.util.Optional;

/** A deadline of a step, of a whole task or of a decision. */
record Deadline(long time, String taskUid, String path) {
    /** Path for the deadline of the whole task; no step's path begins with a slash. */
    static final String WHOLE = "/";
    /** Path for the deadline of a decision, whose id takes the place of the task's UID. */
    static final String DECISION = "//";

    static final Comparator<Deadline> ORDER = Comparator.comparingLong(Deadline::time)
            .thenComparing(Deadline::taskUid)
            .thenComparing(Deadline::path);

    /** The end of a decision's present round or veto period; empty: it has no deadline. */
    static Optional<Deadline> of(Decision decision) {
        return decision.round().deadline() == Step.NEVER
                ? Optional.empty()
                : Optional.of(new Deadline(decision.round().deadline(), decision.id(), DECISION));
    }
}

package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.Objects;
import java.util.Optional;

/** Ends a task after its baseline if it asks for that, so that no model is paid in vain. It needs feature level 10. Pure. */
public final class BaselineStop {
    private BaselineStop() {}

    public static boolean requested(Task task) {
        return isSet(task, VotingRules.STOP_IF_PASSING) || isSet(task, VotingRules.STOP_IF_MISSING);
    }

    /** Call it when the baseline has ended. Empty: the candidates run. */
    public static Optional<Task.TerminationRequest> of(Task task) {
        if (!Proofs.apply(task)) {
            return Optional.empty();
        }
        var baseline = Objects.requireNonNull(task.step(StepKey.BASELINE));
        // A follow-up inherits the field, and begins with a patch that passes.
        if (isSet(task, VotingRules.STOP_IF_PASSING) && Objects.equals(baseline.exitCode(), 0)
                && !StepTrait.INCOMPLETE.holds(baseline) && task.spec().workspace().continues() == null) {
            return Optional.of(new Task.TerminationRequest(Task.TerminationRequest.Kind.DECIDED,
                    "no candidate has run; the check passes before any change, and consensus.stopIfPassing is set"));
        }
        if (isSet(task, VotingRules.STOP_IF_MISSING)
                && Proofs.tests(baseline).finding() == TestFinding.CHECK_LACKS_DEPENDENCY) {
            return Optional.of(new Task.TerminationRequest(Task.TerminationRequest.Kind.UNDECIDED,
                    "no candidate has run; the check names something hidden or missing, and consensus.stopIfMissing is set"));
        }
        return Optional.empty();
    }

    private static boolean isSet(Task task, String field) {
        return "true".equals(task.spec().consensus().fields().get(field));
    }
}

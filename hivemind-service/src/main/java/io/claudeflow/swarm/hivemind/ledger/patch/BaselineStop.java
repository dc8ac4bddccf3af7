package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether a task ends after its baseline, so that no model is paid in vain. A check that merely fails does not end it, because that may be the bug. */
public final class BaselineStop {
    private BaselineStop() {}

    /** Call it when the baseline has ended, with the code and the message of its failure. Empty: the candidates run. */
    static Optional<Task.TerminationRequest> of(Task task, @Nullable String reason, String message) {
        var baseline = Objects.requireNonNull(task.step(StepKey.BASELINE));
        // A follow-up inherits the field, and begins with a patch that passes.
        if (isSet(task, VotingRules.STOP_IF_PASSING) && VoteSteps.hasBaselinePassed(task) && baseline.hasCompleted()
                && task.spec().workspace().continues() == null) {
            return Optional.of(new Task.TerminationRequest(Task.TerminationRequest.Kind.DECIDED,
                    "no candidate has run; the check passes before any change, and consensus.stopIfPassing is set"));
        }
        if (lacksDependency(task)) {
            return Optional.of(new Task.TerminationRequest(Task.TerminationRequest.Kind.UNDECIDED,
                    "no candidate has run; the check names something hidden or missing, and consensus.stopIfMissing is set"));
        }
        var obstacle = "NotStarted".equals(reason) || "QueueTimeout".equals(reason)
                ? Optional.of(StepKey.BASELINE + ": " + message)
                : Proofs.obstacle(task, baseline)
                        .filter(_ -> isSet(task, VotingRules.REQUIRE_PROOF))
                        .map(why -> "consensus.requireProof cannot be met, because " + why);
        return obstacle.map(why -> new Task.TerminationRequest(Task.TerminationRequest.Kind.UNDECIDED,
                "no candidate has run; " + why));
    }

    /** Whether {@code stopIfMissing} has ended the task. */
    public static boolean hasStoppedAsMissing(Task task) {
        var end = task.termination();
        return end != null && end.kind() == Task.TerminationRequest.Kind.UNDECIDED && lacksDependency(task);
    }

    private static boolean lacksDependency(Task task) {
        var baseline = task.step(StepKey.BASELINE);
        return baseline != null && isSet(task, VotingRules.STOP_IF_MISSING)
                && VoteSteps.tests(baseline).finding() == TestFinding.CHECK_LACKS_DEPENDENCY;
    }

    private static boolean isSet(Task task, String field) {
        return PatchSettings.isOn(task, field, false) && !OlderVotes.lacksProof(task);
    }
}

package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.Objects;
import java.util.Optional;

/** Ends a vote whose check seems to need the network, because further candidates would be paid in vain. A patch that has passed is not given up for that. */
public final class NetworkStop {
    private static final String ADVICE = " seems to need the network; open it with --network or spec.network: true, or go on without it with --no-network or spec.network: false";

    private NetworkStop() {}

    /** Call it when a step of the vote has ended. Empty: the vote goes on. */
    static Optional<Task.TerminationRequest> after(Task task, String path) {
        var step = Objects.requireNonNull(task.step(path));
        if (!stopsVote(step) || !VoteSteps.passed(task).isEmpty()
                || task.candidates().stream().anyMatch(candidate -> Repairs.testRequest(candidate).isPresent())) {
            return Optional.empty();
        }
        return Optional.of(new Task.TerminationRequest(Task.TerminationRequest.Kind.UNDECIDED,
                (path.equals(StepKey.BASELINE)
                        ? "no candidate has run; the check"
                        : "with the patch of " + StepKey.checkedBy(path) + ", the check") + ADVICE));
    }

    /** Whether the task has ended for this reason. */
    public static boolean hasStopped(Task task) {
        var end = task.termination();
        return end != null && end.kind() == Task.TerminationRequest.Kind.UNDECIDED
                && task.steps().stream().anyMatch(NetworkStop::stopsVote);
    }

    /** The runs that only qualify a verdict, such as proofs, stop nothing. */
    private static boolean stopsVote(Step step) {
        var output = step.finalOutput();
        return (step.path().equals(StepKey.BASELINE) || step.path().matches(StepKey.CHECK + "\\d+")) && output != null
                && output.tests().finding() == TestFinding.CHECK_LACKS_NETWORK;
    }
}

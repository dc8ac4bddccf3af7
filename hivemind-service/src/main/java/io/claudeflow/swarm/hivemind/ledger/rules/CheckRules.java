package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.decision.Voter;
import io.claudeflow.swarm.hivemind.decision.VotingRules;
import io.claudeflow.swarm.hivemind.ledger.patch.BaselineStop;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchVote;
import io.claudeflow.swarm.hivemind.ledger.patch.Proofs;
import io.claudeflow.swarm.hivemind.ledger.patch.Repairs;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders the steps of a vote on patches, as of feature level 8. The check first runs on the unchanged inputs, which is the baseline. Then the
 * candidates run, each followed by its check. If the baseline has passed, the check runs once more with the winner's files made invalid. The agents
 * report what these two extra runs have shown. From level 9 on, {@link Repairs} may add rounds. From level 10 on, {@link Proofs} may add a
 * run for each patch, and a proven winner needs no run with invalid files.
 */
final class CheckRules {
    private static final int TIME_LIMIT_FACTOR = 10;
    private static final Duration MIN_TIME_LIMIT = Duration.ofMinutes(2);

    private final LedgerState state;
    private final StepLifecycle attempts;

    CheckRules(LedgerState state, StepLifecycle attempts) {
        this.state = state;
        this.attempts = attempts;
    }

    List<Step> firstSteps(Task task, VotingRules rules) {
        return rules.hasCheckRules() && PatchVote.wantsBaseline(task)
                ? List.of(attempts.ready(task, StepKey.BASELINE))
                : candidates(task, rules);
    }

    /** Returns the first step of each candidate. A candidate whose patch was kept across a retry goes straight to its check. */
    private List<Step> candidates(Task task, VotingRules rules) {
        return PatchVote.electorate(rules)
                .stream()
                .map(Voter::name)
                .map(path -> attempts.ready(task,
                        PatchVote.current(task, path) == null ? path : path.replace(StepKey.CANDIDATE, StepKey.CHECK)))
                .toList();
    }

    /** A baseline ends the task only if its check could not start, if it rules out a proof that is required, or as a {@link BaselineStop}. Any other failure may be the bug. */
    void baselineEnded(Task task, VotingRules rules, StepLifecycle.Why why) {
        var obstacle = "NotStarted".equals(why.reason()) || "QueueTimeout".equals(why.reason())
                ? Optional.of(StepKey.BASELINE + ": " + why.message())
                : Proofs.obstacle(task)
                        .filter(_ -> Proofs.apply(task) && Proofs.required(task))
                        .map(reason -> "consensus.requireProof cannot be met, because " + reason);
        var stop = BaselineStop.of(task);
        if (stop.isPresent()) {
            attempts.end(task, stop.get());
        } else if (obstacle.isPresent()) {
            attempts.end(task, new Task.TerminationRequest(Task.TerminationRequest.Kind.UNDECIDED,
                    "no candidate has run; " + obstacle.get()));
        } else {
            state.put(task.and(candidates(task, rules)));
        }
    }

    /** Call it when no step is open. Returns whether a further round has begun. */
    boolean repair(Task task, VotingRules rules) {
        var next = Repairs.next(task, rules.repairs(), state.time);
        if (next.isEmpty()) {
            return false;
        }
        var rounds = next.stream()
                .map(step -> step.work().failedPatches())
                .max(Comparator.comparing(earlier -> earlier.getLast().next()))
                .orElseThrow();
        var why = switch (rounds.getLast().next()) {
            case REPAIR -> Repairs.testRequest(next.getFirst()).isEmpty()
                    ? "no patch has passed the check"
                    : "patches with new tests have failed the check";
            case ADD_TEST -> "no patch is proven";
            case WITHDRAW_TEST -> "candidates return to the patches that had passed";
        };
        var ready = task.and(Repairs.outdatedProofs(task, next))
                .and(next.stream().map(step -> attempts.ready(task, step)).toList());
        state.put(state.note(ready, "Retrying", null, 0, why + ", so round " + (rounds.size() + 1) + " begins"));
        return true;
    }

    /** Adds the runs that tell whether the patches that have passed are proven. */
    Task withProofs(Task task) {
        var missing = new Proofs(task).missingRuns();
        return missing.isEmpty() ? task : task.and(missing.stream().map(path -> attempts.ready(task, path)).toList());
    }

    /** The run with the winner's files made invalid, if it is needed. */
    Optional<Step> lastStep(Task task) {
        var baseline = task.step(StepKey.BASELINE);
        return task.steps()
                .stream()
                .filter(Step::isChosen)
                .filter(winner -> baseline != null && Objects.equals(baseline.exitCode(), 0) && winner.output() != null
                        && winner.output().patchBytes() > 0 && !new Proofs(task).isProven(winner.path()))
                .findFirst()
                .map(winner -> attempts.ready(task, winner.path().replace(StepKey.CANDIDATE, StepKey.INVALID)));
    }

    /**
     * Call it when a step has ended. It stops the steps that can no longer change the decision. Once only checks are left and one has passed, the
     * deadline of the task's own step is their time limit.
     */
    Task limit(Task task) {
        var open = open(task);
        var next = task;
        if (task.winner().isEmpty() && PatchVote.isCertain(task, open.size())) {
            for (var step : open) {
                next = stop(next, step, "it was stopped, because another patch has a majority");
            }
        }
        boolean onlyChecks = open.stream().allMatch(step -> step.path().startsWith(StepKey.CHECK));
        boolean onePassed = PatchVote.candidates(task).stream().anyMatch(one -> PatchVote.passed(task, one.name()));
        return withDeadline(next, onlyChecks && onePassed ? state.after(timeLimit(task)) : Step.NEVER);
    }

    /**
     * Stops the checks that have exceeded their time limit. Call it at the deadline that {@link #limit} has set. A check that had to wait for an agent
     * still gets the whole time.
     */
    Task stopOverdue(Task task) {
        var limit = timeLimit(task);
        long deadline = state.after(limit);
        var next = task;
        for (var step : open(task)) {
            long due = step.phase() == StepPhase.RUNNING ? step.work().since() + limit.toMillis() : Step.NEVER;
            if (due <= state.time) {
                next = stop(next, step, "its check was stopped after " + Durations.format(limit)
                        + ", because another one has passed much sooner");
            } else {
                deadline = Math.min(deadline, due);
            }
        }
        return withDeadline(next, deadline);
    }

    /** The time limit is a multiple of the longest completed check. The baseline counts too, because a patch that deletes tests passes quickly. */
    private static Duration timeLimit(Task task) {
        long longest = task.steps()
                .stream()
                .filter(step -> step.end() != null && step.end().kind() == Step.End.Kind.COMPLETED)
                .filter(step -> step.path().startsWith(StepKey.CHECK))
                .flatMap(step -> Stream.ofNullable(step.last()))
                .mapToLong(Step.LastAttempt::millis)
                .max()
                .orElse(0);
        return Duration
                .ofMillis(
                        Math.max(MIN_TIME_LIMIT.toMillis(), TIME_LIMIT_FACTOR * Math.min(longest, Integer.MAX_VALUE)));
    }

    private static List<Step> open(Task task) {
        return task.steps().stream().filter(step -> !step.path().isEmpty() && step.end() == null).toList();
    }

    private static Task withDeadline(Task task, long deadline) {
        return task.with(task.root().to(StepPhase.BLOCKED, open(task).isEmpty() ? Step.NEVER : deadline));
    }

    private static Task stop(Task task, Step step, String reason) {
        return task.with(step.ended(new Step.End(Step.End.Kind.CANCELLED, null, false, reason)));
    }
}

package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.DecisionTransitions;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.VotingRules;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes a vote on patches through the states that the package's documentation shows. The ledger calls it for each event of such a vote. */
public final class PatchVote {
    /** The reason of a decision whose first finalist has won, because no ballot has chosen a patch. */
    static final String NO_VERDICT = "NoVerdict";
    /** A baseline that fails sooner than this runs once more. */
    private static final Duration QUICK_BASELINE = Duration.ofMinutes(1);

    /** The tasks and decisions of the ledger. A vote's decision has the UID of its task. */
    public interface Store {
        @Nullable
        Task task(String uid);

        @Nullable
        Decision decision(String id);

        void put(Task task);

        void put(Decision decision);

        /** Returns the task with one more entry in its history. */
        Task note(Task task, String kind, @Nullable Assignment who, int attempt, String message);

        DecisionTransitions transitions();
    }

    /** Begins steps and ends tasks, by the rules that hold for every task. */
    public interface Lifecycle {
        /** Returns the step, waiting for an agent. */
        Step ready(Task task, Step step);

        /** Returns the step with that path, waiting for an agent. An earlier run of it is reset. */
        Step ready(Task task, String path);

        void end(Task task, Task.TerminationRequest request);

        /** Completes the task if its vote has selected an option, and fails it otherwise. */
        void endVote(Task task, Decision.Outcome.Kind kind, String message);
    }

    private final Store store;
    private final Lifecycle lifecycle;

    public PatchVote(Store store, Lifecycle lifecycle) {
        this.store = store;
        this.lifecycle = lifecycle;
    }

    public List<Step> firstSteps(Task task, VotingRules rules) {
        return PatchSettings.wantsBaseline(task) && !OlderVotes.lacksBaseline(rules)
                ? List.of(lifecycle.ready(task, StepKey.BASELINE))
                : candidates(task, rules);
    }

    /** Returns the coordinator or the parts of a wide failure, and else the first steps of the candidates. */
    private List<Step> nextWork(Task task, Decision decision) {
        var missing = Division.missingSteps(task);
        return missing.isEmpty()
                ? candidates(task, decision.rules())
                : missing.stream().map(path -> lifecycle.ready(task, path)).toList();
    }

    /** Returns the first step of each candidate, or only of the first candidate if they take turns. */
    private List<Step> candidates(Task task, VotingRules rules) {
        return PatchSettings.electorate(rules)
                .stream()
                .limit(PatchSettings.takesTurns(task) ? 1 : Long.MAX_VALUE)
                .map(voter -> firstStep(task, voter.name()))
                .toList();
    }

    /** A candidate whose patch was kept across a retry goes straight to its check. */
    private Step firstStep(Task task, String candidate) {
        return lifecycle.ready(task,
                VoteSteps.current(task, candidate) == null ? candidate : VoteSteps.pathOf(StepKey.CHECK, candidate));
    }

    /** The run that shows whether a baseline has failed only by chance. */
    private List<Step> secondBaseline(Task task) {
        var last = Objects.requireNonNull(task.step(StepKey.BASELINE)).last();
        return !OlderVotes.lacksGroups(task) && VoteSteps.hasBaselineFailed(task) && last != null
                && last.millis() < QUICK_BASELINE.toMillis()
                        ? List.of(lifecycle.ready(task, StepKey.BASELINE_AGAIN))
                        : List.of();
    }

    /** Whether a step that has timed out fails without another attempt. A patch that makes its check hang has failed like any other. */
    public static boolean isTimeoutFinal(Task task, Step step) {
        return step.path().startsWith(StepKey.CHECK) && !OlderVotes.lacksProof(task);
    }

    /**
     * Whether a candidate whose attempt has failed gets no other, because a further model is waiting. The gateway has already repeated the call, and a
     * model that never ends its answer would take ten minutes for each attempt.
     */
    public static boolean isPassedOver(Task task, Step step) {
        return step.path().startsWith(StepKey.CANDIDATE) && PatchSettings.takesTurns(task) && task.spec().usesLlm()
                && !Division.isMerge(task, step.path()) && !StepModels.isLast(task, step.path());
    }

    /**
     * Continues the vote after a step has ended and has no attempt left.
     *
     * @param reason the code of the step's failure; null if it has completed
     * @param content identifies the patch that the step has made or checked, see {@link Patches#content}; for a review, see {@link Review#stored}; for a
     *        coordinator, see {@link Division#plan}
     */
    public void stepEnded(Task task, String path, @Nullable String reason, String message, String content) {
        if (path.startsWith(StepKey.INVALID)) {
            end(task, Decision.Outcome.Kind.SELECTED);
            return;
        }
        var stop = NetworkStop.after(task, path);
        if (stop.isPresent()) {
            lifecycle.end(task, stop.get());
            return;
        }
        var decision = Objects.requireNonNull(store.decision(task.uid()));
        boolean completed = Objects.requireNonNull(task.step(path)).hasCompleted();
        if (path.equals(StepKey.BASELINE)) {
            BaselineStop.of(task, reason, message)
                    .ifPresentOrElse(request -> lifecycle.end(task, request),
                            () -> store.put(task.and(nextWork(task, decision)).and(secondBaseline(task))));
        } else if (path.equals(StepKey.COORDINATOR)) {
            var planned = completed ? withMessage(task, path, content) : task;
            store.put(planned.and(nextWork(planned, decision)));
        } else if (path.startsWith(StepKey.PART)) {
            store.put(Division.isUnderWay(task) ? task : task.and(candidates(task, decision.rules())));
        } else if (path.startsWith(StepKey.REVIEW) || path.equals(StepKey.BASELINE_AGAIN)) {
            advance(completed && path.startsWith(StepKey.REVIEW) ? withMessage(task, path, content) : task, decision);
            decisionChanged(settled(decision));
        } else if (completed && path.startsWith(StepKey.CANDIDATE) && task.spec().checked()) {
            advance(task.and(List.of(lifecycle.ready(task, VoteSteps.pathOf(StepKey.CHECK, path)))), decision);
        } else {
            advance(task, decision);
            if (decision.state() == Decision.State.SCHEDULED) {
                boolean passed = completed && !path.startsWith(StepKey.PROOF);
                decisionChanged(settled(passed ? withPatch(task, decision, path, content) : decision));
            }
        }
    }

    private static Task withMessage(Task task, String path, String message) {
        var step = Objects.requireNonNull(task.step(path));
        var end = Objects.requireNonNull(step.end());
        return task.with(step.ended(new Step.End(end.kind(), end.result(), end.truncated(), message)));
    }

    /** Begins the proofs that are missing, stops the steps that can no longer change the winner, and stores the task. */
    private void advance(Task task, Decision decision) {
        var next = task.and(new Proofs(task).missingRuns().stream().map(path -> lifecycle.ready(task, path)).toList());
        store.put(OlderVotes.lacksBaseline(decision.rules()) ? next : EarlyStop.afterStep(next, time()));
    }

    /** Records a patch that has passed as an option, in place of the same candidate's earlier patch. */
    private static Decision withPatch(Task task, Decision decision, String path, String content) {
        var patch = new Question.Option(path.startsWith(StepKey.CHECK) ? StepKey.checkedBy(path) : path, content);
        var options = decision.question().options();
        var others = options.stream().filter(option -> !option.name().equals(patch.name()));
        return decision.withOptions(OlderVotes.lacksProof(task)
                ? OlderVotes.rankWithoutProof(task, options, patch)
                : Stream.concat(others, Stream.of(patch)).toList());
    }

    /** Stops the checks that have run for too long. Call it at the deadline that {@link EarlyStop} has set. */
    public void timeLimitPassed(Task task) {
        var next = EarlyStop.stopOverdue(task, time());
        store.put(next);
        if (next.steps().stream().anyMatch(step -> step.path().startsWith(StepKey.INVALID) && step.end() != null)) {
            end(next, Decision.Outcome.Kind.SELECTED);
        } else {
            Optional.ofNullable(store.decision(task.uid())).map(this::settled).ifPresent(this::decisionChanged);
        }
    }

    /** How a task ends at its deadline if it has a winner. Only the run with invalid files is left then, which cannot change the result. */
    public static Optional<Task.TerminationRequest> endAtDeadline(Task task) {
        return task.winner()
                .map(_ -> new Task.TerminationRequest(Task.TerminationRequest.Kind.DECIDED, VoteSummary.message(task)));
    }

    /** Once no step is open, begins a further round, a review or a turn, or else returns the decision with its finalists. A single finalist is selected at once. */
    public Decision settled(Decision decision) {
        var task = store.task(decision.id());
        if (task == null || decision.state() != Decision.State.SCHEDULED || !VoteSteps.open(task).isEmpty()) {
            return decision;
        }
        var next = task.termination() == null
                ? withNextRound(task, decision.rules()).or(() -> withNextTurn(task))
                : Optional.<Task>empty();
        if (next.isPresent()) {
            store.put(next.get());
            return decision;
        }
        int passed = VoteSteps.passed(task).size();
        if (OlderVotes.lacksProof(task)) {
            return store.transitions().judge(decision, passed);
        }
        if (PatchSettings.takesTurns(task) && new Turns(task).isUnfinished()) {
            return store.transitions().end(decision, Decision.Outcome.Kind.NO_QUORUM, "Unfinished");
        }
        var proofs = new Proofs(task);
        return passed > 0 && PatchSettings.requiresProof(task) && !proofs.anyProven()
                ? store.transitions().end(decision, Decision.Outcome.Kind.NO_QUORUM, "NotProven")
                : store.transitions().judge(decision.withOptions(finalists(task, decision, proofs)), passed);
    }

    private Optional<Task> withNextRound(Task task, VotingRules rules) {
        var candidates = PatchSettings.takesTurns(task) ? new Turns(task).mayRepair() : VoteSteps.candidates(task);
        var round = Repairs.nextRound(task, candidates, rules.repairs(), time());
        if (round.isEmpty()) {
            return Optional.empty();
        }
        var next = task.and(Repairs.outdatedProofs(task, round))
                .and(round.stream().map(step -> lifecycle.ready(task, step)).toList());
        return Optional.of(store.note(next, "Retrying", null, 0, Repairs.announcement(round)));
    }

    /** Begins the review of the present candidate's patch, or else the next candidate. */
    private Optional<Task> withNextTurn(Task task) {
        if (!PatchSettings.takesTurns(task)) {
            return Optional.empty();
        }
        var turns = new Turns(task);
        return turns.missingReview()
                .map(path -> task.and(List.of(lifecycle.ready(task, path))))
                .or(() -> turns.next()
                        .map(path -> store.note(task.and(List.of(firstStep(task, path))), "Retrying", null, 0,
                                turns.announcement(path))));
    }

    /** Returns the distinct patches of the best rank, each named after the first candidate that has passed with it. Without a check, all patches rank alike. */
    private static List<Question.Option> finalists(Task task, Decision decision, Proofs proofs) {
        if (PatchSettings.takesTurns(task)) {
            var winner = new Turns(task).winner();
            return decision.question()
                    .options()
                    .stream()
                    .filter(option -> winner.equals(Optional.of(option.name())))
                    .toList();
        }
        var byRank = new TreeMap<PatchRank, Set<Question.Option>>();
        for (var option : decision.question().options()) {
            var verdict = proofs.verdicts().get(option.name());
            if (verdict != null) {
                byRank.computeIfAbsent(task.spec().checked() ? verdict.rank() : PatchRank.UNPROVEN,
                        _ -> new TreeSet<>(Patches.TIE_ORDER)).add(option);
            }
        }
        return byRank.isEmpty() ? List.of() : List.copyOf(byRank.firstEntry().getValue());
    }

    /** Stores the decision. If it has closed, marks the winner, and ends the task or begins the run with invalid files. */
    public void decisionChanged(Decision changed) {
        var decision = Jury.haveAllAbstained(changed) && !OlderVotes.lacksProof(changed.rules())
                ? store.transitions().decided(changed, Decision.Outcome.Kind.SELECTED, 0, NO_VERDICT)
                : changed;
        store.put(decision);
        var task = store.task(decision.id());
        var outcome = decision.outcome();
        if (task == null || task.terminal() || task.termination() != null || outcome == null) {
            return;
        }
        if (outcome.kind() != Decision.Outcome.Kind.SELECTED) {
            end(task, outcome.kind());
            return;
        }
        var winner = decision.question().options().get(Objects.requireNonNull(outcome.option())).name();
        var decided = withWinner(task, winner, decision);
        var invalid = VoteSteps.pathOf(StepKey.INVALID, winner);
        if (!needsRunWithInvalidFiles(decided, winner)) {
            end(decided, outcome.kind());
        } else if (task.step(invalid) == null) {
            store.put(EarlyStop.afterStep(decided.and(List.of(lifecycle.ready(decided, invalid))), time()));
        }
    }

    private static Task withWinner(Task task, String winner, Decision decision) {
        var step = Objects.requireNonNull(task.step(winner));
        var end = Objects.requireNonNull(step.end());
        var decided = task.with(step.ended(new Step.End(end.kind(), end.result(), end.truncated(), "", true, null)));
        return OlderVotes.lacksProof(task)
                ? decided
                : decided.with(task.root().with(task.root().work().with(Jury.summary(decision))));
    }

    /** If the check passes without the patch too and no run has shown the difference, the check may not even read the changed files. */
    private static boolean needsRunWithInvalidFiles(Task task, String winner) {
        var output = Objects.requireNonNull(task.step(winner)).output();
        return VoteSteps.hasBaselinePassed(task) && output != null && output.patchBytes() > 0
                && !new Proofs(task).isNoticedByCheck(winner);
    }

    private void end(Task task, Decision.Outcome.Kind kind) {
        lifecycle.endVote(task, kind, VoteSummary.message(task));
    }

    private long time() {
        return store.transitions().time();
    }
}

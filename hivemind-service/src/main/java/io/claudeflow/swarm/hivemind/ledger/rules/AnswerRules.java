package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.patch.PatchVote;
import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.DecisionTransitions;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tasks of strategy consensus: several agents do the same task, and the answer of each is its ballot. Two answers are equal when the leader
 * found the same digest for both. An answer that its check refuses, and a script that fails for good, count as abstentions. A lost agent is
 * not replaced. A task with inputs has a {@link PatchVote} instead.
 */
final class AnswerRules {
    private static final int SHOWN = 60;

    private final LedgerState state;
    private final StepLifecycle attempts;
    private final PatchVote patches;

    AnswerRules(LedgerState state, StepLifecycle attempts) {
        this.state = state;
        this.attempts = attempts;
        patches = new PatchVote(state, attempts);
    }

    /** Whether a check refused the answer, or the baseline's set-up failed. It is not retried: another attempt would give the same verdict. Neither is a cheaper model. */
    static boolean isFinalFailure(Task task, Step step, StepLifecycle.Why why) {
        return (step.path().startsWith(StepKey.CHECK) || PatchVote.isPassedOver(task, step))
                && "ExitCode".equals(why.reason())
                || step.path().startsWith(StepKey.BASELINE) && "NotStarted".equals(why.reason())
                        && Objects.requireNonNullElse(step.exitCode(), 0) > 0;
    }

    /** Whether a candidate's answer will never come, because its agent is lost. */
    static boolean losesAnswer(Task task, Step step, StepLifecycle.Why why) {
        return task.bindsAgent(step) && "AgentLost".equals(why.reason());
    }

    LedgerResult elect(LedgerCommand.Elect command) {
        var task = state.task(command.taskUid());
        if (task == null || task.terminal() || task.root().phase() != StepPhase.ELECTING) {
            return new LedgerResult.Done(state.seq());
        }
        var candidates = new ArrayList<Step>();
        boolean onPatches = task.spec().votesOnPatches();
        if (onPatches) {
            candidates.addAll(patches.firstSteps(task, command.rules()));
        } else {
            for (var voter : command.electorate()) {
                candidates.add(attempts.ready(task, StepKey.CANDIDATE + candidates.size())
                        .with(new Assignment(voter.agentUid(), voter.name(), "", "")));
            }
        }
        var question = new Question(task.about().name(), Question.Kind.ANSWERS, List.of());
        var about = new Decision.About(task.uid(), task.about().submitter(), task.uid(), question, state.wall());
        state.put(state.transitions()
                .open(about, command.rules(), onPatches ? command.electorate() : present(command.electorate()), true));
        var names = command.electorate().stream().map(Voter::name).collect(Collectors.joining(", "));
        var work = task.root()
                .work()
                .with(command.rules().usesProof() ? new Step.ProofVote(0, false, command.rules().usesGroups()) : null);
        state.put(state.note(task.with(task.root().to(StepPhase.BLOCKED, Step.NEVER).with(work)).and(candidates),
                "Opened", null, 0,
                "done and decided by " + names));
        return new LedgerResult.Done(state.seq());
    }

    /** The same voters with their present state: some may have been lost since the leader chose them. */
    List<Voter> present(List<Voter> electorate) {
        return electorate.stream().map(voter -> {
            var agent = state.agent(voter.agentUid());
            return voter.lost(agent == null || agent.lost());
        }).toList();
    }

    /** An agent that had still to answer was removed: its step fails. */
    void gone(Decision decision, String agentUid, String reason) {
        var task = state.task(decision.about().task());
        for (var step : task == null ? List.<Step>of() : task.steps()) {
            var by = step.assignment();
            if (Objects.requireNonNull(task).bindsAgent(step) && step.end() == null && by != null
                    && by.agentUid().equals(agentUid)) {
                attempts.end(task, step, TaskPhase.FAILED,
                        StepLifecycle.Why.of("AgentLost", "its agent is lost: " + reason));
            }
        }
    }

    /** Suspends or resumes the decision along with its task. */
    void suspended(Task task, boolean suspended) {
        var decision = state.decision(task.uid());
        if (decision != null && decision.state() == Decision.State.OPEN) {
            state.put(state.transitions().suspended(decision, suspended));
        }
    }

    /** A candidate's step, or a check, has ended for good. */
    void ended(Task task, String path, StepLifecycle.Why why) {
        if (task.termination() != null) {
            attempts.quiet(task);
        } else if (task.spec().votesOnPatches()) {
            patches.stepEnded(task, path, why.reason(), why.message(), why.digest());
        } else {
            count(task, Objects.requireNonNull(state.decision(task.uid())), path, why.digest());
        }
    }

    PatchVote patches() {
        return patches;
    }

    private void count(Task task, Decision decision, String path, String digest) {
        var number = path.substring(path.indexOf('/') + 1);
        var step = Objects.requireNonNull(task.step(path));
        var candidate = Objects.requireNonNull(task.step(StepKey.CANDIDATE + number));
        if (step.hasCompleted() && step == candidate && task.spec().checked()) {
            state.put(task.and(List.of(attempts.ready(task, StepKey.CHECK + number))));
            return;
        }
        state.put(task);
        var answer = candidate.resultOrEmpty();
        if (decision.rules().judged() && decision.state() == Decision.State.SCHEDULED) {
            store(settled(step.hasCompleted() ? withAnswer(decision, answer, answer) : decision));
        } else if (!decision.rules().judged() && decision.state() != Decision.State.PROVISIONAL) {
            var agent = Objects.requireNonNull(candidate.assignment()).agentUid();
            store(cast(decision, agent, task.key(candidate), step.hasCompleted() ? digest : null, answer));
        }
    }

    /** Adds an answer as an option, unless an option has that content already. */
    private static Decision withAnswer(Decision decision, String answer, String content) {
        var question = decision.question();
        return question.indexOfContent(content) >= 0
                ? decision
                : decision.with(question.and(new Question.Option(name(question, answer), content)));
    }

    /** Opens the vote on the answers once no agent works on one any more; lost agents are not waited for. */
    Decision settled(Decision decision) {
        var task = state.task(decision.about().task());
        if (task == null || !decision.rules().judged() || decision.state() != Decision.State.SCHEDULED) {
            return decision;
        }
        if (task.spec().votesOnPatches()) {
            return patches.settled(decision);
        }
        boolean working = task.tree().havingBackwards(StepTrait.OPEN).anyMatch(step -> {
            var by = step.assignment();
            var voter = by == null ? null : decision.voter(by.agentUid());
            boolean lost = step.path().startsWith(StepKey.CANDIDATE) && voter != null && voter.lost();
            return !step.path().isEmpty() && !lost;
        });
        return working ? decision : state.transitions().judge(decision, answered(task, decision));
    }

    /** How many agents have given an answer that counts. */
    private static int answered(Task task, Decision decision) {
        if (!decision.rules().judged()) {
            var tally = decision.tally();
            return tally.cast() - tally.abstained();
        }
        var answers = task.answers();
        return (int) decision.electorate()
                .stream()
                .filter(voter -> decision.question().indexOfContent(answers.getOrDefault(voter.agentUid(), "")) >= 0)
                .count();
    }

    private Decision cast(Decision decision, String agentUid, StepKey key, @Nullable String digest, String answer) {
        var now = state.transitions();
        var open = now.opened(decision);
        var voter = open.voter(agentUid);
        if (digest == null && (voter == null || voter.lost())) {
            return now.look(open);
        }
        if (digest == null) {
            return now.cast(open, agentUid, List.of(), key.toString(), "");
        }
        var next = withAnswer(open, answer, digest);
        return now.cast(next, agentUid, List.of(next.question().indexOfContent(digest)), key.toString(), "");
    }

    /** Whether an agent that is back may still vote. It may not if its answer was lost with it. */
    boolean mayStillVote(Decision decision, String agentUid) {
        var task = state.task(decision.about().task());
        return task == null || decision.rules().judged() || task.candidates().stream().noneMatch(step -> {
            var by = step.assignment();
            return by != null && by.agentUid().equals(agentUid) && StepTrait.FAILED.holds(step);
        });
    }

    /** An option's name as people see it: the first line of the answer, with a number if that name is taken. */
    private static String name(Question question, String answer) {
        var line = answer.strip().lines().findFirst().orElse("").replace('>', ' ').strip();
        var shown = line.length() <= SHOWN ? line : line.substring(0, SHOWN) + "...";
        return question.indexOf(shown) < 0 && !shown.equals(Question.ABSTAIN)
                ? shown
                : shown + " #" + (question.options().size() + 1);
    }

    /** Stores a decision's new state, and ends the task that waits for it once it is closed. */
    void store(Decision decision) {
        var task = state.task(decision.about().task());
        if (task != null && task.spec().votesOnPatches()) {
            patches.decisionChanged(decision);
            return;
        }
        state.put(decision);
        var outcome = decision.outcome();
        if (task == null || task.terminal() || task.termination() != null || outcome == null
                || decision.state() != Decision.State.CLOSED) {
            return;
        }
        boolean agreed = outcome.kind() == Decision.Outcome.Kind.SELECTED;
        if (task.birth().choice() != null) {
            boolean alike = agreed && decision.question().options().size() == 1
                    && answered(task, decision) == decision.electorate().size();
            state.histories.change(task.spec().script(), history -> history.answered(alike));
        }
        var tally = decision.tally();
        var message = DecisionTransitions.ONLY_ANSWER.equals(outcome.reason())
                ? "the only answer, of " + answered(task, decision) + " of " + tally.voters() + " agents"
                : agreed
                        ? "agreed on by " + decision.supporters(outcome.option()) + " of " + tally.voters()
                                + " agents, margin " + tally.margin()
                                + (outcome.isTieBroken() ? " (" + outcome.reason() + ")" : "")
                        : EnumNames.pascal(outcome.kind()) + ": " + tally.cast() + " of " + tally.voters()
                                + " agents came to "
                                + decision.question().options().size() + " answers" + advice(decision);
        attempts.endVote(task, outcome.kind(), message);
    }

    private static String advice(Decision decision) {
        if (decision.rules().judged() || decision.question().options().size() < 2) {
            return "";
        }
        return "; only equal answers count together, so " + (decision.rules().compareField() == null
                ? "set consensus.compareField to the field of a JSON answer that matters"
                : "check that each has the field that consensus.compareField names")
                + ", or let the models choose with consensus.judge: true";
    }

    /** The answer that was agreed on; null if there is none, or if the ledger no longer has the decision. */
    @Nullable
    String agreed(Task task) {
        var decision = state.decision(task.uid());
        var outcome = decision == null ? null : decision.outcome();
        if (decision == null || outcome == null || outcome.option() == null
                || outcome.kind() != Decision.Outcome.Kind.SELECTED) {
            return null;
        }
        if (decision.rules().judged()) {
            var option = decision.question().options().get(outcome.option());
            return task.spec().votesOnPatches()
                    ? Objects.requireNonNull(task.step(option.name())).resultOrEmpty()
                    : option.content();
        }
        var chosen = List.of(outcome.option());
        return decision.ballots()
                .stream()
                .filter(ballot -> ballot.ranking().equals(chosen))
                .map(ballot -> task.answer(ballot.agentUid()))
                .findFirst()
                .orElse(null);
    }

    /** Cancels the open decision of a task that ends for another reason. */
    void over(Task task) {
        var decision = task.spec().strategy() == Strategy.CONSENSUS ? state.decision(task.uid()) : null;
        if (decision != null && decision.state() != Decision.State.CLOSED) {
            state.put(state.transitions().end(decision, Decision.Outcome.Kind.CANCELLED, "the task has ended"));
        }
    }
}

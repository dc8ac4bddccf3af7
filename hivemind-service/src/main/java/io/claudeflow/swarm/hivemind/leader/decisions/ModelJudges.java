package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.hivemind.leader.tasks.TaskSubmissions;
import io.claudeflow.swarm.hivemind.leader.term.Admission;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.TaskWarnings;
import io.claudeflow.swarm.hivemind.ledger.patch.Jury;
import io.claudeflow.swarm.hivemind.ledger.patch.OlderVotes;
import io.claudeflow.swarm.hivemind.ledger.task.Suspensions;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.AnswerFormat;
import io.claudeflow.swarm.kit.text.ShortText;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Voter;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Casts the ballots of {@code consensus.judge}. Each judge is a task whose UID follows from the decision, the round and the voter, so a new leader
 * asks nobody twice, and its tokens count for the judged task.
 */
public final class ModelJudges {
    private static final long POLL_INTERVAL_MILLIS = 200;
    private static final int MAX_REASON_CHARS = 2_000;

    private final LedgerView view;
    private final TermProposer log;
    private final TaskSubmissions submissions;
    private final AnswerFormat answers;
    private final AwaitedVoters voters;
    private final Set<String> open = new LinkedHashSet<>();
    /** The UIDs of the judges whose task or ballot is being written. */
    private final Set<String> writing = new HashSet<>();
    private long nextPoll = Long.MIN_VALUE;

    public ModelJudges(LedgerView view, TermProposer log, TaskSubmissions submissions, AnswerFormat answers,
            AwaitedVoters voters) {
        this.view = view;
        this.log = log;
        this.submissions = submissions;
        this.answers = answers;
        this.voters = voters;
    }

    static boolean appliesTo(Decision decision) {
        return decision.rules().judgedByModels() && !decision.about().task().isEmpty();
    }

    public void changed(Decision decision) {
        if (appliesTo(decision) && decision.state() == Decision.State.OPEN) {
            open.add(decision.id());
        } else if (open.remove(decision.id())) {
            decision.electorate()
                    .stream()
                    .map(voter -> uid(decision, voter))
                    .filter(uid -> BallotTasks.unfinished(view, uid).isPresent())
                    .forEach(uid -> log.note(new LedgerCommand.Cancel(uid, "the vote has ended")));
        }
    }

    public void tick(long now) {
        if (now >= nextPoll) {
            nextPoll = now + POLL_INTERVAL_MILLIS;
            List.copyOf(open).forEach(id -> Optional.ofNullable(view.decision(id)).ifPresent(this::advance));
        }
    }

    private void advance(Decision decision) {
        var task = view.task(decision.about().task());
        var due = decision.electorate()
                .stream()
                .filter(voter -> !decision.hasVoted(voter.agentUid())
                        && (voter.lost() || BallotTasks.unfinished(view, uid(decision, voter)).isEmpty()))
                .toList();
        if (task != null) {
            decision.electorate().forEach(voter -> suspendWith(task, voter, uid(decision, voter)));
        }
        if (task == null || task.suspended() || due.isEmpty()) {
            return;
        }
        var jury = new Jury(decision, task, answer -> answers.digest(answer, decision.rules().compareField()));
        for (var voter : due) {
            var uid = uid(decision, voter);
            if (writing.add(uid)) {
                advance(decision, task, jury, voter).onComplete(_ -> writing.remove(uid));
            }
        }
    }

    private void suspendWith(Task judged, Voter voter, String uid) {
        var judge = view.task(uid);
        boolean waits = judged.suspended() || judge != null && voters.waitsForNewPod(judge, voter.agentUid());
        if (judge != null && !judge.terminal() && judge.suspended() != waits && writing.add(uid)) {
            submissions
                    .update(new LedgerCommand.Update(uid, judge.about().generation() + 1, waits,
                            judge.spec().priority()))
                    .onComplete(_ -> writing.remove(uid));
        }
    }

    private Future<?> advance(Decision decision, Task task, Jury jury, Voter voter) {
        var own = jury.ownChoice(voter);
        if (own.isPresent()) {
            return cast(decision, voter, List.of(own.get()),
                    jury.authors(own.get()) + " of the agents gave this answer, including this one");
        }
        if (!jury.needsJudges()) {
            return cast(decision, voter, List.of(), "it has no answer that counts");
        }
        var shown = jury.shown(voter);
        var uid = uid(decision, voter);
        var judge = view.task(uid);
        if (judge != null && judge.terminal()) {
            return castVerdict(decision, task, jury, voter, judge);
        }
        if (voter.lost() || view.forgotten(uid)) {
            return castFailure(decision, voter, List.of(), "it was lost");
        }
        if (shown.size() == 1) {
            return cast(decision, voter, jury.choiceWithoutRival(voter), "there is only one answer of the others");
        }
        if (voters.mayBeOfOtherRelease(voter.agentUid())) {
            // The judge's deadline would pass while it waits for the agent's new pod. The next poll tries again.
            return Future.succeededFuture();
        }
        var spec = JudgePrompt.of(task.spec(), texts(jury, shown), voter.name(), decision.rules().deadline());
        return submissions.submit(submissions.about(uid, "judge", "ballots", spec, task.about().traceparent(), ""),
                Admission.Work.CONTINUED);
    }

    private Future<?> castVerdict(Decision decision, Task task, Jury jury, Voter voter, Task judge) {
        var shown = jury.shown(voter);
        var outcome = Objects.requireNonNull(judge.outcome());
        var result = outcome.phase() == TaskPhase.COMPLETED ? Objects.toString(outcome.result(), "") : "";
        var best = answers.field(result, "best");
        var choice = IntStream.range(0, shown.size())
                .filter(at -> String.valueOf(at + 1).equals(best))
                .mapToObj(shown::get)
                .toList();
        if (choice.isEmpty()) {
            return castFailure(decision, voter,
                    task.spec().votesOnPatches() ? OlderVotes.choiceOfFailedJudge(decision.rules(), shown) : List.of(),
                    outcome.phase() == TaskPhase.COMPLETED
                            ? "its answer names none of the options"
                            : outcome.message());
        }
        var warning = shown.stream().anyMatch(jury::isCut)
                || JudgePrompt.cutsText(task.spec(), texts(jury, shown))
                        ? Optional.of("it saw only the beginning of long texts")
                        : TaskWarnings.of(judge, null).stream().findFirst();
        return cast(decision, voter, choice,
                warning.map(text -> "(" + text + ") ").orElse("") + answers.field(result, "reason"));
    }

    private static List<String> texts(Jury jury, List<Integer> shown) {
        return shown.stream().map(option -> jury.text(option) + (jury.isCut(option) ? JudgePrompt.CUT : "")).toList();
    }

    private Future<?> castFailure(Decision decision, Voter voter, List<Integer> choice, @Nullable String why) {
        return cast(decision, voter, choice, "the judge gave no verdict: " + why, Jury.FAILED);
    }

    private Future<?> cast(Decision decision, Voter voter, List<Integer> choice, String reason) {
        return cast(decision, voter, choice, reason, "");
    }

    private Future<?> cast(Decision decision, Voter voter, List<Integer> choice, String reason, String code) {
        var line = ShortText.of(reason, MAX_REASON_CHARS).replaceAll("[\\p{Cc}\\p{Cs}]", " ");
        return log.submit(new LedgerCommand.CastBallot(decision.id(), voter.agentUid(), choice,
                "judge-" + decision.round().number() + code, line, 0));
    }

    private static String uid(Decision decision, Voter voter) {
        return decision.id() + Suspensions.JUDGE + decision.roundId() + "/" + voter.agentUid();
    }
}

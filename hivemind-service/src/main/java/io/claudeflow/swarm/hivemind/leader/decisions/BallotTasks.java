package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.hivemind.leader.tasks.TaskSubmissions;
import io.claudeflow.swarm.hivemind.leader.term.Admission;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.AnswerFormat;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Decision.State;
import io.claudeflow.swarm.voting.PollOrder;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Ballots that are computed by a script, {@code consensus.ballot.task}: submits one task for each voter that is asked; it runs on that
 * voter, which casts the script's last line as its ballot. The task's UID is derived from decision, round and voter, so a new leader does
 * not ask a voter twice.
 */
public final class BallotTasks {
    static final String SCRIPT = "ballot.task";
    private static final String ACCOUNT = "ballots";
    private static final String BALLOT = "/ballot/";
    private static final int PRIORITY = 90;
    private static final long RETRY_DELAY_MILLIS = 1_000;
    /** Most characters of all options' contents together. */
    private static final int MAX_CHARS = 100_000;
    /** A voter that has no free place within this part of the deadline (a quarter) is skipped. */
    private static final int QUEUE_TIMEOUT_DIVISOR = 4;
    /** Exit code 3 of {@code vote} (voted already, or too late) counts as success, because the script may run twice. */
    private static final String WRAPPED = """
            set -o pipefail
            export OPTIONS_FILE="$TMPDIR/options.json"
            cat > "$OPTIONS_FILE" <<'END-%1$s'
            %2$s
            END-%1$s
            cat > "$TMPDIR/ballot" <<'END-%1$s'
            %3$s
            END-%1$s
            ballot=$(bash "$TMPDIR/ballot" | tail -n 1) || exit
            swarm-agent vote "$DECISION_ID" "$ballot" || [ $? -eq 3 ]
            """;

    private final LedgerView view;
    private final TaskSubmissions submissions;
    private final AnswerFormat answers;
    private final AwaitedVoters voters;
    /** Decisions for which a task could not be submitted; tried again. */
    private final Set<String> again = new LinkedHashSet<>();
    /** By decision, while nobody is to be asked. That lasts at least as long as this voter may answer, so its ballots need no search. */
    private final Map<String, Awaited> awaited = new HashMap<>();
    /** The tasks that were in the ledger when this term began. Only these can be queued for an agent of another release. */
    private List<Task> inherited = List.of();
    private long next;

    private record Awaited(int round, List<Voter> electorate, Voter voter) {
        /** A decision keeps its list of voters until one of them changes. */
        @SuppressWarnings("ReferenceEquality")
        boolean isOf(Decision decision) {
            return round == decision.round().number() && electorate == decision.electorate();
        }
    }

    public BallotTasks(LedgerView view, TaskSubmissions submissions, AnswerFormat answers, AwaitedVoters voters) {
        this.view = view;
        this.submissions = submissions;
        this.answers = answers;
        this.voters = voters;
    }

    /** Continues the polls that the previous leader began. */
    public void begin() {
        List.copyOf(view.decisions()).forEach(this::changed);
        inherited = view.tasks().stream().filter(task -> task.about().submitter().equals(ACCOUNT)).toList();
    }

    /** A decision has opened or changed: asks the next voters. */
    public void changed(Decision decision) {
        var known = awaited.remove(decision.id());
        var script = decision.rules().settings().fields().get(SCRIPT);
        if (script == null || ModelJudges.appliesTo(decision) || decision.state() != State.OPEN
                || decision.question().kind() == Question.Kind.ANSWERS) {
            return;
        }
        if (known != null && known.isOf(decision) && mayAnswer(decision, known.voter())) {
            awaited.put(decision.id(), known);
            return;
        }
        // A task for an agent of another release would time out in the queue, so others are asked until that agent has its new pod.
        boolean deferred = decision.electorate().stream().anyMatch(one -> voters.mayBeOfOtherRelease(one.agentUid()));
        if (deferred) {
            again.add(decision.id());
        }
        var wave = PollOrder.next(decision,
                voter -> asked(uid(decision, voter)) || voters.mayBeOfOtherRelease(voter.agentUid()),
                voter -> working(uid(decision, voter)));
        if (wave.isEmpty() && !deferred) {
            decision.electorate()
                    .reversed()
                    .stream()
                    .filter(voter -> mayAnswer(decision, voter))
                    .findFirst()
                    .ifPresent(voter -> awaited.put(decision.id(),
                            new Awaited(decision.round().number(), decision.electorate(), voter)));
        }
        wave.forEach(voter -> ask(decision, voter, script));
    }

    private boolean mayAnswer(Decision decision, Voter voter) {
        return !voter.lost() && !decision.hasVoted(voter.agentUid()) && working(uid(decision, voter));
    }

    /** A task has ended: if it was a voter's that has not voted, asks others. */
    public void ended(Task task) {
        decisionOf(task).ifPresent(this::changed);
    }

    private Optional<Decision> decisionOf(Task task) {
        int mark = task.uid().indexOf(BALLOT);
        return Optional.ofNullable(mark < 0 ? null : view.decision(task.uid().substring(0, mark)));
    }

    public void tick(long now) {
        if (now >= next) {
            next = now + RETRY_DELAY_MILLIS;
            var ids = List.copyOf(again);
            again.clear();
            ids.forEach(id -> Optional.ofNullable(view.decision(id)).ifPresent(this::changed));
            inherited = inherited.stream().flatMap(task -> unfinished(view, task.uid()).stream()).toList();
            inherited.forEach(task -> decisionOf(task).ifPresent(decision -> suspendUntilNewPod(task, decision)));
        }
    }

    /** A suspension stops only the queue timeout, so the deadline is moved too. It counts from the task's submission. */
    private void suspendUntilNewPod(Task task, Decision decision) {
        var agentUid = task.uid().substring(task.uid().lastIndexOf('/') + 1);
        boolean waits = decision.open() && voters.waitsForNewPod(task, agentUid);
        if (waits != task.suspended()) {
            long delay = view.time() - task.birth().time() + (waits ? AwaitedVoters.UPGRADE_EXTENSION_MILLIS : 0);
            var spec = task.spec().toBuilder().timeouts(timeouts(decision, delay)).build();
            submissions.update(
                    new LedgerCommand.Update(task.uid(), task.about().generation() + 1, waits, PRIORITY, spec, null))
                    .onFailure(_ -> again.add(decision.id()));
        }
    }

    private static Timeouts timeouts(Decision decision, long delayMillis) {
        var deadline = decision.rules().deadline();
        return Timeouts.of(null, deadline.dividedBy(QUEUE_TIMEOUT_DIVISOR), null, null,
                deadline.plusMillis(delayMillis),
                StepPlace.AGENT);
    }

    private static String uid(Decision decision, Voter voter) {
        return decision.id() + BALLOT + decision.roundId() + "/" + voter.agentUid();
    }

    private boolean asked(String uid) {
        return view.task(uid) != null || view.forgotten(uid);
    }

    private boolean working(String uid) {
        return unfinished(view, uid).filter(task -> !task.suspended()).isPresent();
    }

    static Optional<Task> unfinished(LedgerView view, String uid) {
        return Optional.ofNullable(view.task(uid)).filter(task -> !task.terminal());
    }

    /**
     * The question as the voter sees it: the options of this round without the voter's own answer, cut to the longest text that a task may
     * have.
     */
    private Question shown(Decision decision, Voter voter) {
        var question = decision.question();
        var task = view.task(decision.about().task());
        int own = task == null ? -1 : task.own(decision, voter.agentUid());
        var standing = decision.round().standing();
        int room = MAX_CHARS / standing.size();
        return new Question(question.text(), question.kind(),
                standing.stream().filter(option -> option != own).map(question.options()::get).map(option -> {
                    var content = option.content();
                    return content.length() <= room
                            ? option
                            : new Question.Option(option.name(), content.substring(0, room) + "...");
                }).toList());
    }

    private void ask(Decision decision, Voter voter, String script) {
        var question = shown(decision, voter);
        var names = question.options().stream().map(Question.Option::name).collect(Collectors.joining("\n"));
        var spec = TaskSpec.builder()
                .script(WRAPPED.formatted(decision.id(), answers.options(question), script.stripTrailing()))
                .environment(Map.of("DECISION_ID", decision.id(), "QUESTION", question.text(), "OPTIONS", names))
                .priority(PRIORITY)
                .matching(Matching.of(null, List.of(), Map.of(), voter.name()))
                .timeouts(timeouts(decision, 0))
                .build();
        submissions
                .submit(submissions.about(uid(decision, voter), "ballot", ACCOUNT, spec, "", ""),
                        Admission.Work.CONTINUED)
                .onFailure(_ -> again.add(decision.id()));
    }
}

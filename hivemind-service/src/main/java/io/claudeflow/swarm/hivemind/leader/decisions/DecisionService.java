package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.hivemind.leader.callers.CallerAuthenticator;
import io.claudeflow.swarm.hivemind.leader.llm.Divisions;
import io.claudeflow.swarm.hivemind.leader.term.Admission;
import io.claudeflow.swarm.hivemind.leader.term.LeaderMetrics;
import io.claudeflow.swarm.hivemind.leader.term.LedgerWaiters;
import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand.ActOnDecision.Act;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSteps;
import io.claudeflow.swarm.hivemind.ledger.patch.VoteSummary;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.port.DecisionRequests;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.hivemind.topology.Positions;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.DecisionNews;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Decision.State;
import io.claudeflow.swarm.voting.DecisionCodes;
import io.claudeflow.swarm.voting.Electorate;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import io.claudeflow.swarm.voting.VotingRules.Mode;
import io.claudeflow.swarm.voting.VotingRules.VetoBy;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens decisions, chooses their voters, and checks who may vote, veto or cancel. The ledger says what a vote means. */
public final class DecisionService implements DecisionRequests {
    private static final Comparator<Decision> LAST_FIRST = Comparator.comparingLong(Decision::seq).reversed();

    private final LedgerView view;
    private final Admission admission;
    private final TermProposer log;
    private final CallerAuthenticator callers;
    private final Supplier<Positions> positions;
    private final LeaderMetrics meters;
    private final LedgerWaiters<Decision> waiters;
    private final DecisionJournal journal = new DecisionJournal();

    public DecisionService(LedgerView view, TermProposer log, CallerAuthenticator callers,
            Supplier<Positions> positions,
            LeaderMetrics meters, Admission admission, long now) {
        this.view = view;
        this.admission = admission;
        this.log = log;
        this.callers = callers;
        this.positions = positions;
        this.meters = meters;
        waiters = new LedgerWaiters<>(now, Decision::id, view::decision);
    }

    @Override
    public Caller caller(String token) {
        var who = callers.of(token);
        return new Caller(who.submitter(), who.agentUid());
    }

    // Opening.

    @Override
    public Future<Opened> propose(Caller caller, Draft draft) {
        var known = view.decision(draft.requestId());
        if (known != null) {
            return known.question().equals(draft.question()) && known.about().creator().equals(caller.account())
                    ? Future.succeededFuture(new Opened(seen(known), false))
                    : failed(TaskRequests.CONFLICT, "requestId: " + draft.requestId()
                            + " was used for another decision: a new one has a new id");
        }
        if (caller.agentUid() != null && draft.settings().fields().containsKey(BallotTasks.SCRIPT)) {
            return failed(ErrorCode.FORBIDDEN, "consensus.ballot.task: agents do not say what others run");
        }
        LedgerCommand.OpenDecision open;
        try {
            open = open(caller, draft);
        } catch (IllegalArgumentException e) {
            return failed(ErrorCode.INVALID, "consensus." + e.getMessage());
        } catch (SwarmException e) {
            return Future.failedFuture(e);
        }
        long bytes = draft.question().options().stream().mapToLong(option -> option.content().length()).sum();
        return admission.admit(Admission.Work.NEW, bytes, () -> written(open))
                .compose(_ -> find(draft.requestId()))
                .map(decision -> new Opened(seen(decision), true));
    }

    private LedgerCommand.OpenDecision open(Caller caller, Draft draft) {
        var rules = VotingRules.of(VotingRules.edition(draft.settings().over(view.settings().consensus())));
        var electorate = electorate(rules, draft.requestId(), _ -> true);
        int least = least(rules);
        if (electorate.size() < least) {
            throw new SwarmException(DecisionCodes.TOO_FEW_VOTERS, "consensus.minBallots is " + least + ", and "
                    + electorate.size() + " agents could vote: wait for more, or ask for fewer");
        }
        return new LedgerCommand.OpenDecision(draft.requestId(), caller.account(), draft.question(), rules, electorate);
    }

    /** Fewest decisive ballots for a valid result. */
    static int least(VotingRules rules) {
        return rules.mode() == Mode.QUEEN ? 1 : rules.minBallots();
    }

    /** Chooses the voters among the agents that the predicate accepts. */
    List<Voter> electorate(VotingRules rules, String id, Predicate<Agent> may) {
        var now = positions.get();
        var queen = now.queen().map(Agent::uid).orElse("");
        var candidates = now.line()
                .stream()
                .filter(agent -> !agent.declaration().warm() && !AwaitedVoters.podless(agent) && may.test(agent))
                .map(agent -> new Electorate.Candidate(agent.uid(), agent.name(), agent.declaration().type(),
                        agent.declaration().labels(), agent.uid().equals(queen)))
                .toList();
        return Electorate.of(rules, id, candidates);
    }

    // Reading.

    @Override
    public Future<Seen> read(Caller caller, String id, Duration wait, long after) {
        return find(caller, id).compose(decision -> waiters.until(decision, wait,
                now -> now.state() == State.CLOSED || after > 0 && now.seq() > after)).map(this::seen);
    }

    /** A decision, without a check of the caller: once it has closed, or its present state after {@code wait}. */
    public Future<Decision> read(String id, Duration wait) {
        return find(id).compose(decision -> waiters.until(decision, wait, now -> now.state() == State.CLOSED));
    }

    @Override
    public List<Seen> list(Caller caller, @Nullable State state, int limit) {
        return view.decisions()
                .stream()
                .filter(decision -> visible(decision, caller) && (state == null || decision.state() == state))
                .sorted(LAST_FIRST)
                .limit(limit)
                .map(this::seen)
                .toList();
    }

    private Seen seen(Decision decision) {
        long deadline = decision.round().deadline();
        var task = Optional.ofNullable(view.task(decision.about().task()));
        return new Seen(decision,
                deadline == Long.MAX_VALUE ? null : Duration.ofMillis(Math.max(0, deadline - log.now())),
                task.map(VoteSummary::allCandidates).orElse(List.of()),
                task.map(VoteSteps::baselineOutput).orElse(null),
                task.map(own -> Divisions.summary(own, view)).orElse(null));
    }

    private static boolean visible(Decision decision, Caller caller) {
        return !decision.about().isPrivate() || decision.about().creator().equals(caller.account());
    }

    private Future<Decision> find(Caller caller, String id) {
        return find(id).compose(decision -> visible(decision, caller)
                ? Future.succeededFuture(decision)
                : failed(ErrorCode.FORBIDDEN, "decision " + id + " is about another submitter's task"));
    }

    private Future<Decision> find(String id) {
        var decision = view.decision(id);
        return decision == null
                ? failed(ErrorCode.NOT_FOUND, "there is no decision " + id + "; the ledger keeps them for a day")
                : Future.succeededFuture(decision);
    }

    // Voting.

    @Override
    public Future<Receipt> vote(Caller caller, String id, Vote vote) {
        var agentUid = caller.agentUid();
        return agentUid == null
                ? failed(DecisionCodes.NOT_IN_ELECTORATE,
                        "agents vote, and this token is a person's: 'swarm token --agent"
                                + " NAME' prints an agent's")
                : vote(agentUid, id, vote);
    }

    /** Casts a ballot for an agent. */
    public Future<Receipt> vote(String agentUid, String id, Vote vote) {
        return find(id).compose(decision -> {
            List<Integer> ranking;
            try {
                ranking = decision.question().choice(vote.choice());
            } catch (IllegalArgumentException e) {
                return failed(DecisionCodes.UNKNOWN_OPTION, e.getMessage());
            }
            return written(new LedgerCommand.CastBallot(id, agentUid, ranking, vote.ballotId(), vote.reason(),
                    vote.queenTerm()));
        })
                .compose(result -> result instanceof LedgerResult.Receipt(var index, var hash)
                        ? Future.succeededFuture(new Receipt(index, hash))
                        : DecisionService.<Receipt>failed(ErrorCode.INTERNAL,
                                "the ledger has answered something else than asked"))
                .onComplete(done -> meters.ballot(done.succeeded()
                        ? "Counted"
                        : done.cause() instanceof SwarmException known ? known.code().name() : "Internal"));
    }

    // Vetoing, cancelling and extending.

    @Override
    public Future<Seen> act(Caller caller, String id, Act act, String reason, Duration more) {
        return find(id).compose(decision -> {
            var forbidden = act == Act.VETO ? objection(decision, caller) : ownership(decision, caller);
            return forbidden == null
                    ? written(new LedgerCommand.ActOnDecision(id, act, reason, more.toMillis()))
                    : failed(ErrorCode.FORBIDDEN, forbidden);
        }).compose(_ -> find(id)).map(this::seen);
    }

    private static @Nullable String ownership(Decision decision, Caller caller) {
        return decision.about().creator().equals(caller.account())
                ? null
                : "decision " + decision.id() + " is " + decision.about().creator() + "'s";
    }

    private @Nullable String objection(Decision decision, Caller caller) {
        var by = decision.rules().vetoBy();
        var agent = caller.agentUid() == null ? null : view.agent(caller.agentUid());
        boolean may = agent != null && switch (by) {
            case NONE -> false;
            case QUEEN -> agent.uid().equals(view.queen().agentUid());
            case SELECTOR -> Electorate.vetoes(decision.rules(), agent.name(), agent.declaration().labels());
        };
        return may
                ? null
                : by == VetoBy.NONE
                        ? "nobody may veto this decision"
                        : "veto.by is " + by.name().toLowerCase(Locale.ROOT) + ", and the token is not theirs";
    }

    private Future<LedgerResult> written(LedgerCommand command) {
        return log.submit(command)
                .compose(result -> result instanceof LedgerResult.Refused(var code, var message)
                        ? failed(code, message)
                        : Future.succeededFuture(result));
    }

    private static <T> Future<T> failed(ErrorCode code, @Nullable String sentence) {
        return Future.failedFuture(new SwarmException(code, Objects.requireNonNullElse(sentence, code.name())));
    }

    // Events.

    /** Starts the journal and metrics for a new leader. */
    public void begin() {
        journal.begin(view.decisions());
        meters.decisions(view.openDecisions(), view.closedDecisions());
    }

    /** The latest events. */
    public List<DecisionNews> news() {
        return journal.last();
    }

    /** A decision has opened or changed. */
    public void changed(@Nullable Decision before, Decision decision) {
        waiters.changed(decision);
        journal.changed(before, decision);
        boolean made = decision.state() == State.CLOSED && (before == null || before.state() != State.CLOSED);
        if (made) {
            meters.decided(decision);
        }
        if (made || before == null) {
            meters.decisions(view.openDecisions(), view.closedDecisions());
        }
    }

    public void tick(long now, Instant wall) {
        waiters.tick(now);
        journal.tick(now, log.now(), wall, view.decisions());
    }

    public void end() {
        waiters.close();
    }
}

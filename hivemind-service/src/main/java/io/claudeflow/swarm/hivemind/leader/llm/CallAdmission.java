package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.leader.llm.CallQueue.Turn;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.patch.StepModels;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Suspensions;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.Costs;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each call of a model starts, or that it is refused. Callers first say what has happened, and then call {@link #decide}. Times are monotonic
 * milliseconds.
 */
final class CallAdmission {
    /** A new leader waits this long for the gateways to report their calls, before it admits a call that is subject to a budget or a rate limit. */
    private static final long TAKEOVER_MILLIS = 3_000;
    /** How often parked lanes are reviewed without a cause, because a budget may have been raised, or an answer stored. */
    private static final long REVIEW_MILLIS = 200;

    private final LedgerView view;
    private final Budgets budgets;
    private final Verdicts verdicts;
    private final CallsInFlight inFlight = new CallsInFlight();
    private final CostEstimates estimates = new CostEstimates();
    /** Sorted, so that the ordinary tier of a provider gets the requests of their common rate limit first. */
    private final Map<String, Tier> tiers = new TreeMap<>();
    private final Map<String, RateWindow> rates = new HashMap<>();
    private final Map<Long, Ticket> waiting = new HashMap<>();
    private final Map<StepKey, Long> waitingByStep = new HashMap<>();
    private final Map<String, Long> waitingByAccount = new HashMap<>();
    /** The waiting calls of suspended steps. They are in no queue, and soon withdrawn, because their steps are told to stop. */
    private final Map<Long, Ticket> heldBack = new HashMap<>();
    /** The accounts whose lanes have to be reviewed. */
    private final Set<String> changed = new HashSet<>();
    /** By this time, the gateways have reported the calls that an earlier leader had admitted. */
    private final long callsKnownAt;
    private final long rateKnownAt;
    private SwarmBudget swarmBudget = SwarmBudget.NONE;
    private long nextReview = Long.MIN_VALUE;

    /** Gets the decisions. It must not call back. */
    interface Verdicts {
        void grant(ModelCalls.Grant grant);

        void refuse(ModelCalls.Refusal refusal);
    }

    /** The calls of one provider in one tier. Those of the flex tier take minutes, so they must not fill the places of the ordinary ones. */
    private static final class Tier {
        private final CallQueue queue = new CallQueue();
        private final RateWindow rate;
        private final boolean flex;
        /** Null while the tier is not in use. */
        private @Nullable CallLimit limit;

        Tier(RateWindow rate, boolean flex) {
            this.rate = rate;
            this.flex = flex;
        }

        CallLimit limit() {
            limit = limit == null ? new CallLimit(!flex) : limit;
            return limit;
        }
    }

    CallAdmission(LedgerView view, Budgets budgets, Verdicts verdicts, long now) {
        this.view = view;
        this.budgets = budgets;
        this.verdicts = verdicts;
        callsKnownAt = view.tasks().stream().anyMatch(task -> task.tree().any(StepTrait.HELD))
                ? now + TAKEOVER_MILLIS
                : now;
        rateKnownAt = view.llm().isEmpty() ? callsKnownAt : now + TAKEOVER_MILLIS;
    }

    void limitSwarm(SwarmBudget budget) {
        swarmBudget = budget;
    }

    /** Why the swarm's budget allows no more calls. */
    Optional<String> swarmBudgetSpent() {
        return budgets.ofSwarm(swarmBudget).filter(Budgets.Budget::isSpent).map(budget -> budget.refusal().apply(""));
    }

    private Tier tier(ModelCalls.Request call) {
        return tiers.computeIfAbsent(CallsInFlight.tier(call),
                _ -> new Tier(rate(call.provider()), call.quote().inFlexTier()));
    }

    private RateWindow rate(String provider) {
        return rates.computeIfAbsent(provider, _ -> new RateWindow());
    }

    /** Lets a call wait for its turn, or refuses it. Returns its task unless it was refused. */
    Optional<Task> ask(ModelCalls.Request call, long now) {
        Task task;
        try {
            task = HeldSteps.require(view, call.step(), call.agent());
            budgets.requirePrice(task, call.quote());
        } catch (SwarmException e) {
            verdicts.refuse(new ModelCalls.Refusal(call.id(), e.code(), String.valueOf(e.getMessage())));
            return Optional.empty();
        }
        var tier = tier(call);
        var account = Account.of(task.uid());
        var subtask = task.spec().workflow().of(call.step().path());
        double share = StepModels.budgetShare(task, call.step().path());
        boolean continues = inFlight.asked(call.step());
        var ticket = new Ticket(call, account, task.spec().priority(),
                continues ? tier.queue.earliest(account, share, call.since()) : call.since(), continues, share,
                subtask == null ? 0 : subtask.parallelism());
        waiting.put(call.id(), ticket);
        CallsInFlight.add(waitingByStep, call.step(), 1);
        CallsInFlight.add(waitingByAccount, account, 1);
        tier.queue.add(ticket);
        tier.rate.hold(call.hold(), now);
        tier.limit().allowAtLeast(ticket.parallelism());
        changed.add(account);
        return Optional.of(task);
    }

    /** Counts a call as in flight that this leader has not admitted, or has forgotten. */
    void adopt(ModelCalls.Request call) {
        stopWaiting(call.id());
        reserve(call, new CostEstimates.Fits(estimates.worstCase(call), 0));
    }

    /** Counts the requests that an earlier leader has admitted. */
    void adopt(ModelCalls.Recent calls, long now) {
        long time = now - 1_000 * calls.secondsAgo();
        if (time < rateKnownAt) {
            rate(calls.provider()).startedEarlier(time, calls.calls());
        }
    }

    /** Forgets a call that waits or is in flight. */
    void withdraw(long id, long now) {
        stopWaiting(id);
        var call = inFlight.remove(id);
        if (call != null) {
            tier(call.request()).limit().forget(id, now);
            changed.add(Account.of(call.request().step().taskUid()));
        }
    }

    private void stopWaiting(long id) {
        var ticket = waiting.get(id);
        if (ticket != null) {
            leave(ticket);
            tier(ticket.call()).queue.remove(ticket);
            changed.add(ticket.account());
        }
    }

    private void leave(Ticket ticket) {
        waiting.remove(ticket.call().id());
        heldBack.remove(ticket.call().id());
        CallsInFlight.add(waitingByStep, ticket.call().step(), -1);
        CallsInFlight.add(waitingByAccount, ticket.account(), -1);
    }

    /** Learns from the end of a call. The call keeps its reservation until it is {@link #recorded}. */
    void ended(ModelCalls.End call, long now) {
        stopWaiting(call.id());
        rates.values().forEach(rate -> rate.ended(call.id(), now));
        for (var tier : tiers.values()) {
            var limit = tier.limit;
            if (limit == null) {
                continue;
            }
            if (call.overloaded()) {
                limit.refused(call.id(), now);
            } else if (call.usage().equals(TokenUsage.NONE)) {
                limit.forget(call.id(), now);
            } else {
                limit.answered(call.id(), now);
            }
        }
    }

    /** The ledger has the usage of that call. */
    void recorded(ModelCalls.End call, long now) {
        var ended = inFlight.end(call.id(), now);
        if (ended != null) {
            estimates.learn(ended.request(), ended.outputLimit(), call);
        }
        changed.add(Account.of(call.taskUid()));
    }

    /** Starts and refuses the calls whose time has come. */
    void decide(long now) {
        for (var tier : tiers.values()) {
            changed.forEach(account -> tier.queue.review(account, ticket -> examine(ticket, false, now)));
            tier.queue.offer(ticket -> isOpen(tier, ticket, now) ? examine(ticket, true, now) : Turn.NEXT);
        }
        changed.clear();
    }

    private boolean isOpen(Tier tier, Ticket ticket, long now) {
        var perMinute = swarmBudget.requestsPerMinute();
        int slots = ticket.call().slots();
        long calls = inFlight.count(ticket.call());
        return tier.rate.isOpen(perMinute, now) && (perMinute == null || now >= rateKnownAt)
                && calls < tier.limit().allowed(ticket.parallelism()) && (slots == 0 || calls < slots);
    }

    /** @param mayStart whether it is the call's turn, and its provider takes another call */
    private Turn examine(Ticket ticket, boolean mayStart, long now) {
        var call = ticket.call();
        var task = HeldSteps.task(view, call.step(), call.agent());
        if (task == null) {
            return refuse(ticket, ErrorCode.FORBIDDEN, HeldSteps.NOT_HELD);
        }
        var limits = budgets.of(task, ticket, swarmBudget);
        for (var budget : limits) {
            if (budget.isSpent()) {
                return refuseSpent(ticket, budget, "", now);
            }
        }
        if (isSuspended(call.step())) {
            heldBack.put(call.id(), ticket);
            return Turn.LEFT;
        }
        for (var budget : limits) {
            if (now < callsKnownAt) {
                return Turn.PARKED;
            }
            if (budget.left().compareTo(inFlight.reserved(budget)) <= 0) {
                return budget.account().equals(Account.SWARM) ? Turn.NEXT : Turn.PARKED;
            }
        }
        var ofCost = limits.stream().filter(budget -> budget.unit() == Budgets.Unit.COST).findFirst();
        return switch (ofCost.map(budget -> fit(ticket, budget))
                .orElseGet(() -> new CostEstimates.Fits(estimates.worstCase(call), 0))) {
            case CostEstimates.Fits fits ->
                mayStart ? start(ticket, Budgets.shown(task, limits), fits, now) : Turn.NEXT;
            case CostEstimates.Waits _ -> Turn.PARKED;
            case CostEstimates.TooDear(double cost) -> refuseSpent(ticket, ofCost.orElseThrow(),
                    ", and the next one may cost " + Costs.amount(BigDecimal.valueOf(cost), call.quote().currency()),
                    now);
        };
    }

    private CostEstimates.Fit fit(Ticket ticket, Budgets.Budget budget) {
        var reserved = inFlight.reserved(budget);
        long rivals = Math.min(waitingByAccount.getOrDefault(ticket.account(), 1L),
                tier(ticket.call()).limit().capacity());
        return estimates.fit(ticket.call(), budget.room() - reserved.doubleValue(), rivals, reserved.signum() == 0);
    }

    /** The refusal may end the whole task, so it waits for the task's other calls. */
    private Turn refuseSpent(Ticket ticket, Budgets.Budget budget, String remark, long now) {
        return now < callsKnownAt || inFlight.hasUnstoredAnswers(ticket.account())
                ? Turn.PARKED
                : refuse(ticket, GatewayProtocol.BUDGET_SPENT, budget.refusal().apply(remark));
    }

    private Turn refuse(Ticket ticket, ErrorCode code, String message) {
        leave(ticket);
        verdicts.refuse(new ModelCalls.Refusal(ticket.call().id(), code, message));
        return Turn.LEFT;
    }

    private Turn start(Ticket ticket, HivemindReply.CallAdmitted budget, CostEstimates.Fits fits, long now) {
        var call = ticket.call();
        var tier = tier(call);
        leave(ticket);
        reserve(call, fits);
        tier.rate.started(call.id(), swarmBudget.requestsPerMinute() != null, now);
        if (call.estimate() > 0) {
            tier.limit().started(call.id(), call.step().taskUid(), ticket.parallelism(), now);
        }
        verdicts.grant(new ModelCalls.Grant(call.id(), budget, fits.outputLimit()));
        return Turn.LEFT;
    }

    private void reserve(ModelCalls.Request call, CostEstimates.Fits fits) {
        if (call.estimate() > 0) {
            inFlight.add(new CallsInFlight.Call(call, budgets.estimatedTokens(call),
                    BigDecimal.valueOf(fits.reserved()), fits.outputLimit()));
        }
    }

    /** A step that a suspension stops makes no further call, even if its task has been resumed since. A judge follows its task. */
    private boolean isSuspended(StepKey key) {
        var task = view.task(key.taskUid());
        var step = view.held(key);
        if (task == null || step == null) {
            return false;
        }
        var judged = Suspensions.isJudge(task) ? view.task(Account.of(task.uid())) : null;
        return step.phase() == StepPhase.CANCELLING && task.termination() == null
                || judged != null && judged.suspended();
    }

    boolean hasCall(StepKey step) {
        return inFlight.has(step);
    }

    boolean isHeldBack(StepKey step) {
        return waitingByStep.containsKey(step) && isSuspended(step);
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** How many calls the providers that are in use take at once. */
    int capacity() {
        int calls = 0;
        for (var tier : tiers.values()) {
            calls += tier.limit == null ? 0 : tier.limit.capacity();
        }
        return calls == 0 ? CallLimit.DEFAULT_MAX : calls;
    }

    /** Finds out what has changed without an event. Call {@link #decide} afterwards. */
    void tick(long now) {
        if (now < nextReview) {
            return;
        }
        nextReview = now + REVIEW_MILLIS;
        inFlight.forgetStoredAnswers(now, step -> view.held(step) != null);
        for (var ticket : List.copyOf(heldBack.values())) {
            if (!isSuspended(ticket.call().step())) {
                heldBack.remove(ticket.call().id());
                tier(ticket.call()).queue.add(ticket);
                changed.add(ticket.account());
            }
        }
        for (var tier : tiers.values()) {
            if (tier.queue.hasWaiting()) {
                // A review under a spent budget leaves only the lanes that have calls in flight, so it does not meet the same lanes again and again.
                if (now >= callsKnownAt) {
                    changed.addAll(tier.queue.accounts(swarmBudgetSpent().isPresent()));
                }
            } else if (tier.limit != null && tier.limit.isIdle(now)) {
                tier.limit = null;
            }
        }
    }
}

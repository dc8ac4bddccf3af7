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
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    private final Map<String, Provider> providers = new HashMap<>();
    private final Map<Long, Ticket> waiting = new HashMap<>();
    private final Map<StepKey, Long> waitingByStep = new HashMap<>();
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

    private static final class Provider {
        private final CallQueue queue = new CallQueue();
        private final RateWindow rate = new RateWindow();
        /** Null while the provider is not in use. */
        private @Nullable CallLimit limit;

        CallLimit limit() {
            limit = Objects.requireNonNullElseGet(limit, CallLimit::new);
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
        return budgets.ofSwarm(swarmBudget).filter(Budgets.Budget::isSpent).map(budget -> budget.refusal().get());
    }

    private Provider provider(String id) {
        return providers.computeIfAbsent(id, _ -> new Provider());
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
        var provider = provider(call.provider());
        var account = Account.of(task.uid());
        var subtask = task.spec().workflow().of(call.step().path());
        double share = StepModels.budgetShare(task, call.step().path());
        boolean continues = inFlight.asked(call.step());
        var ticket = new Ticket(call, account, task.spec().priority(),
                continues ? provider.queue.earliest(account, share, call.since()) : call.since(), continues, share,
                subtask == null ? 0 : subtask.parallelism());
        waiting.put(call.id(), ticket);
        CallsInFlight.add(waitingByStep, call.step(), 1);
        provider.queue.add(ticket);
        provider.rate.hold(call.hold(), now);
        provider.limit().allowAtLeast(ticket.parallelism());
        changed.add(account);
        return Optional.of(task);
    }

    /** Counts a call as in flight that this leader has not admitted, or has forgotten. */
    void adopt(ModelCalls.Request call) {
        stopWaiting(call.id());
        reserve(call);
    }

    /** Counts the requests that an earlier leader has admitted. */
    void adopt(ModelCalls.Recent calls, long now) {
        long time = now - 1_000 * calls.secondsAgo();
        if (time < rateKnownAt) {
            provider(calls.provider()).rate.startedEarlier(time, calls.calls());
        }
    }

    /** Forgets a call that waits or is in flight. */
    void withdraw(long id, long now) {
        stopWaiting(id);
        var call = inFlight.remove(id);
        if (call != null) {
            provider(call.provider()).limit().forget(id, now);
            changed.add(Account.of(call.step().taskUid()));
        }
    }

    private void stopWaiting(long id) {
        var ticket = waiting.get(id);
        if (ticket != null) {
            leave(ticket);
            provider(ticket.call().provider()).queue.remove(ticket);
            changed.add(ticket.account());
        }
    }

    private void leave(Ticket ticket) {
        waiting.remove(ticket.call().id());
        heldBack.remove(ticket.call().id());
        CallsInFlight.add(waitingByStep, ticket.call().step(), -1);
    }

    /** Learns from the end of a call. The call keeps its reservation until it is {@link #recorded}. */
    void ended(ModelCalls.End call, long now) {
        stopWaiting(call.id());
        for (var provider : providers.values()) {
            provider.rate.ended(call.id(), now);
            var limit = provider.limit;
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
        inFlight.end(call.id(), now);
        changed.add(Account.of(call.taskUid()));
    }

    /** Starts and refuses the calls whose time has come. */
    void decide(long now) {
        for (var provider : providers.values()) {
            changed.forEach(account -> provider.queue.review(account, ticket -> examine(ticket, false, now)));
            provider.queue.offer(ticket -> isOpen(provider, ticket, now) ? examine(ticket, true, now) : Turn.NEXT);
        }
        changed.clear();
    }

    private boolean isOpen(Provider provider, Ticket ticket, long now) {
        var perMinute = swarmBudget.requestsPerMinute();
        int slots = ticket.call().slots();
        long calls = inFlight.count(ticket.call().provider());
        return provider.rate.isOpen(perMinute, now) && (perMinute == null || now >= rateKnownAt)
                && calls < provider.limit().allowed(ticket.parallelism()) && (slots == 0 || calls < slots);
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
                // The refusal may end the whole task, so it waits for the task's other calls.
                return now < callsKnownAt || inFlight.hasUnstoredAnswers(ticket.account())
                        ? Turn.PARKED
                        : refuse(ticket, GatewayProtocol.BUDGET_SPENT, budget.refusal().get());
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
        return mayStart ? start(ticket, task, limits, now) : Turn.NEXT;
    }

    private Turn refuse(Ticket ticket, ErrorCode code, String message) {
        leave(ticket);
        verdicts.refuse(new ModelCalls.Refusal(ticket.call().id(), code, message));
        return Turn.LEFT;
    }

    private Turn start(Ticket ticket, Task task, List<Budgets.Budget> limits, long now) {
        var call = ticket.call();
        var provider = provider(call.provider());
        leave(ticket);
        reserve(call);
        provider.rate.started(call.id(), swarmBudget.requestsPerMinute() != null, now);
        if (call.estimate() > 0) {
            provider.limit().started(call.id(), task.uid(), ticket.parallelism(), now);
        }
        verdicts.grant(new ModelCalls.Grant(call.id(), Budgets.shown(task, limits)));
        return Turn.LEFT;
    }

    private void reserve(ModelCalls.Request call) {
        if (call.estimate() > 0) {
            inFlight.add(call, budgets.estimatedTokens(call), budgets.estimatedCost(call));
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
        for (var provider : providers.values()) {
            calls += provider.limit == null ? 0 : provider.limit.capacity();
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
                provider(ticket.call().provider()).queue.add(ticket);
                changed.add(ticket.account());
            }
        }
        for (var provider : providers.values()) {
            if (provider.queue.hasWaiting()) {
                // A review under a spent budget leaves only the lanes that have calls in flight, so it does not meet the same lanes again and again.
                if (now >= callsKnownAt) {
                    changed.addAll(provider.queue.accounts(swarmBudgetSpent().isPresent()));
                }
            } else if (provider.limit != null && provider.limit.isIdle(now)) {
                provider.limit = null;
            }
        }
    }
}

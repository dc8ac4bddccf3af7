package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.step.StepPhase;
import io.claudeflow.swarm.hivemind.ledger.step.StepTrait;
import io.claudeflow.swarm.hivemind.ledger.task.Suspensions;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.UsageView;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells the model gateway whether and when a call may be made. The leader decides this, because the gateway's replicas share no state. */
public final class GatewayRequests {
    /** A new leader waits this long for the gateways to report their calls, before it admits a call that is subject to a budget or a rate limit. */
    private static final long TAKEOVER_MILLIS = 3_000;
    /** A provider counts as the bottleneck for this long after a call has waited for it, because a per-minute rate limit lets calls through in bursts. */
    private static final long LIMITED_MILLIS = 15_000;
    private static final int MAX_LISTED_TASKS = 100;

    private final LedgerView view;
    private final TermProposer log;
    private final Budgets budgets;
    private final CallsInFlight inFlight = new CallsInFlight();
    private final Map<String, CallQueue> queues = new HashMap<>();
    private final Map<String, CallLimit> limits = new HashMap<>();
    /** By this time, the gateways have reported the calls that an earlier leader had admitted. */
    private final long callsKnownAt;
    private final long rateKnownAt;
    /** The gateways whose calls from before this term are counted. */
    private final Set<Long> reportedGateways = new HashSet<>();
    /** The steps that have asked for a call during a suspension. */
    private final Set<StepKey> heldBack = new HashSet<>();
    private long limitedUntil = Long.MIN_VALUE;
    private long lastTick = Long.MIN_VALUE;

    public GatewayRequests(LedgerView view, TermProposer log, InstantSource wall,
            long now) {
        this.view = view;
        this.log = log;
        budgets = new Budgets(view, wall);
        callsKnownAt = view.tasks().stream().anyMatch(task -> task.tree().any(StepTrait.HELD))
                ? now + TAKEOVER_MILLIS
                : now;
        rateKnownAt = view.llm().isEmpty() ? callsKnownAt : now + TAKEOVER_MILLIS;
    }

    public Future<HivemindReply> admit(HivemindCommand.AdmitModelCall call, long now) {
        return requireHeldTask(call.step(), call.agent()).compose(task -> {
            boolean continues = inFlight.asked(call.step());
            budgets.requirePrice(task, call);
            var spent = budgets.of(task, call).filter(Budgets.Budget::isSpent).findFirst();
            // The refusal may end the whole task, so it waits for the task's other calls.
            if (spent.isPresent() && now >= callsKnownAt && !inFlight.hasUnstoredAnswers(Account.of(task.uid()))) {
                throw spent.get().error();
            }
            int parallelism = Optional.ofNullable(task.spec().workflow().of(call.step().path()))
                    .map(Subtask::parallelism)
                    .orElse(0);
            var accountOpened = task.birth().choice() == null || view.llm().account(task.uid()) != null
                    ? Future.succeededFuture()
                    // An account keeps a task of the strategy adaptive from being hedged, already during its first call.
                    : log.submit(new LedgerCommand.CountUsage(~call.id(), task.uid(), TokenUsage.NONE, 0, List.of()));
            return accountOpened
                    .compose(_ -> queues.computeIfAbsent(call.provider(), _ -> new CallQueue())
                            .ask(call, task.spec().priority(), continues, time -> start(call, task, parallelism, time),
                                    now))
                    .map(started -> started ? admitted(task, call) : new HivemindReply.CallQueued());
        });
    }

    /**
     * Counts the call as in flight. Returns false instead if the calls already in flight may exhaust a budget or fill the provider's capacity, or if a
     * new leader does not know them yet, or if its task is suspended.
     */
    private boolean start(HivemindCommand.AdmitModelCall call, Task task, int parallelism, long now) {
        var limit = limits.computeIfAbsent(call.provider(), _ -> new CallLimit());
        if (isSuspended(call.step())) {
            heldBack.add(call.step());
            return false;
        }
        if (inFlight.count(call.provider()) >= limit.allowed(parallelism)
                || call.budget().requestsPerMinute() != null && now < rateKnownAt
                || call.slots() > 0 && inFlight.count(call.provider()) >= call.slots()
                || budgets.of(task, call)
                        .anyMatch(budget -> now < callsKnownAt
                                || budget.left().compareTo(inFlight.reserved(budget)) <= 0)) {
            return false;
        }
        reserve(call, now);
        if (call.estimate() > 0) {
            limit.started(call.id(), task.uid(), parallelism, now);
        }
        return true;
    }

    /** A step that a suspension stops makes no further call, even if its task has been resumed since. A judge follows its task. */
    private boolean isSuspended(StepKey key) {
        var task = view.task(key.taskUid());
        var step = view.held(key);
        if (task == null || step == null) {
            return true;
        }
        var judged = Suspensions.isJudge(task) ? view.task(Account.of(task.uid())) : null;
        return step.phase() == StepPhase.CANCELLING && task.termination() == null
                || judged != null && judged.suspended();
    }

    public boolean hasCall(StepKey step) {
        return inFlight.has(step);
    }

    /** Whether the step waits for a call that it may not make, because its task is suspended. */
    public boolean isHeldBack(StepKey step) {
        return heldBack.contains(step);
    }

    private void reserve(HivemindCommand.AdmitModelCall call, long now) {
        if (call.estimate() > 0) {
            inFlight.put(call, budgets.estimatedTokens(call), budgets.estimatedCost(call), now);
        }
    }

    private HivemindReply admitted(Task task, HivemindCommand.AdmitModelCall call) {
        var cost = budgets.of(task, call)
                .filter(budget -> budget.unit() == Budgets.Unit.COST)
                .map(budget -> new HivemindReply.CallAdmitted.Cost(budget.spent(), budget.limit()))
                .findFirst()
                .orElse(null);
        return budgets.of(task, call)
                .filter(budget -> budget.unit() == Budgets.Unit.TOKENS)
                .min(Comparator.comparing(Budgets.Budget::left))
                .map(tightest -> new HivemindReply.CallAdmitted(task.about().name(), tightest.spent().longValue(),
                        tightest.limit().longValue(), cost))
                .orElse(new HivemindReply.CallAdmitted(task.about().name(), 0, 0, cost));
    }

    public Future<HivemindReply> renew(HivemindCommand.ReportCalls report, long now) {
        report.inFlight().forEach(call -> reserve(call, now));
        if (reportedGateways.add(report.gateway())) {
            for (var calls : report.recent()) {
                long time = now - 1_000 * calls.secondsAgo();
                if (time < rateKnownAt) {
                    queues.computeIfAbsent(calls.provider(), _ -> new CallQueue()).admittedEarlier(time, calls.calls());
                }
            }
        }
        var spent = budgets.ofSwarm(report.budget()).filter(Budgets.Budget::isSpent);
        return spent.isPresent()
                ? Future.failedFuture(spent.get().error())
                : Future.succeededFuture(new HivemindReply.Committed(view.seq()));
    }

    /** Ends a call and records its usage. A call that the provider has refused has no usage, so nothing is written to the log for it. */
    public Future<LedgerResult> record(HivemindCommand.RecordUsage call, long now) {
        var models = Optional.ofNullable(call.model())
                .stream()
                .map(model -> new ModelUsage(model, call.usage(), call.cost(),
                        Objects.requireNonNullElse(call.basis(), CostBasis.NONE)))
                .toList();
        Future<LedgerResult> written = call.usage().equals(TokenUsage.NONE)
                ? Future.succeededFuture(new LedgerResult.Done(view.seq()))
                : log.submit(
                        new LedgerCommand.CountUsage(call.id(), call.taskUid(), call.usage(), call.period(), models,
                                call.step().startsWith(StepKey.PART) ? call.step() : ""));
        for (var limit : limits.values()) {
            if (call.overloaded()) {
                limit.refused(call.id(), now);
            } else if (call.usage().equals(TokenUsage.NONE)) {
                limit.forget(call.id(), now);
            } else {
                limit.answered(call.id(), now);
            }
        }
        return written.andThen(_ -> {
            inFlight.end(call.id(), now);
            queues.values().forEach(queue -> queue.admit(Math.max(now, lastTick)));
        });
    }

    /** How many conversations keep the providers busy: one for each call in flight, and a quarter more that are ready to take their places. */
    public int usefulConversations() {
        int calls = limits.isEmpty()
                ? CallLimit.DEFAULT_MAX
                : limits.values().stream().mapToInt(CallLimit::capacity).sum();
        return calls + calls / 4;
    }

    /** Whether calls have recently had to wait, so that more agents would only wait too. */
    public boolean limited(long now) {
        return now < limitedUntil;
    }

    /** @param person the person whose tasks are included, or null for all tasks */
    public UsageView usage(@Nullable String person) {
        var tasks = view.llm()
                .accounts()
                .sorted(Comparator.comparingLong(account -> -account.usage().tokens()))
                .flatMap(account -> Stream.ofNullable(view.task(account.id()))
                        .map(task -> new UsageView.TaskAccount(task.about().name(), task.about().submittedBy(),
                                account)))
                .filter(task -> person == null || person.equals(task.submittedBy()))
                .toList();
        var people = new TreeMap<String, Account>();
        tasks.forEach(task -> people.put(task.submittedBy(),
                people.getOrDefault(task.submittedBy(), Account.empty(task.submittedBy()))
                        .plus(task.account().usage(), task.account().models())));
        return new UsageView(view.llm().account(Account.SWARM), tasks.stream().limit(MAX_LISTED_TASKS).toList(),
                List.copyOf(people.values()));
    }

    public Future<HivemindReply> admit(HivemindCommand.AdmitToolCall call) {
        return requireHeldTask(call.step(), call.agent()).compose(task -> {
            var settings = task.spec().llm();
            var name = call.server() + "." + call.tool();
            if (!settings.tools().contains(call.server())) {
                throw new SwarmException(ErrorCode.FORBIDDEN,
                        "the task does not list " + call.server() + " in its tools");
            }
            checkApprovals(settings, call);
            if (task.spec().strategy() == Strategy.CONSENSUS && !call.repeatable()) {
                throw new SwarmException(ErrorCode.FORBIDDEN,
                        "several agents do this task, so it may use only repeatable tools, and " + name
                                + " is not one");
            }
            HivemindReply admitted = new HivemindReply.CallAdmitted(task.about().name(), 0, 0, null);
            if (!call.approve() && !settings.needsApproval(call.server(), call.tool())) {
                return Future.succeededFuture(admitted);
            }
            return log.submit(new LedgerCommand.UseApproval(call.id(), call.step(), name, call.arguments()))
                    .compose(result -> result instanceof LedgerResult.Refused(var code, var message)
                            ? Future.failedFuture(new SwarmException(code, message))
                            : Future.succeededFuture(admitted));
        });
    }

    /** Rejects an unknown tool name in the approve list, because a misspelt name would let the real tool run without approval. */
    private static void checkApprovals(LlmSettings settings, HivemindCommand.AdmitToolCall call) {
        var known = call.serverTools();
        var prefix = call.server() + ".";
        for (var name : settings.approve()) {
            if (known != null && name.startsWith(prefix) && !known.contains(name.substring(prefix.length()))) {
                throw new SwarmException(ErrorCode.INVALID,
                        "approve: there is no tool " + name + "; the server has " + known);
            }
        }
    }

    /** Returns the task of a step. Fails with Forbidden unless the agent holds that attempt of the step. */
    private Future<Task> requireHeldTask(StepKey key, String agent) {
        var step = view.held(key);
        var holder = step == null ? null : step.holder();
        var task = view.task(key.taskUid());
        if (task == null || holder == null || !holder.agentName().equals(agent)) {
            return Future.failedFuture(new SwarmException(ErrorCode.FORBIDDEN,
                    "this attempt has ended, or another one has taken its place"));
        }
        return Future.succeededFuture(task);
    }

    public void tick(long now) {
        lastTick = now;
        heldBack.removeIf(step -> view.held(step) == null || !isSuspended(step));
        inFlight.expire(now, step -> view.held(step) != null)
                .forEach(id -> limits.values().forEach(limit -> limit.forget(id, now)));
        limits.entrySet()
                .removeIf(limit -> limit.getValue().isIdle(now)
                        && !Objects.requireNonNull(queues.get(limit.getKey())).hasWaiting());
        queues.values().forEach(queue -> queue.tick(now));
        if (queues.values().stream().anyMatch(CallQueue::hasWaiting)) {
            limitedUntil = now + LIMITED_MILLIS;
        }
    }

    public void end() {
        queues.values().forEach(CallQueue::close);
    }
}

package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's side of {@link HivemindCommand.ExchangeCalls}. One exchange is open at a time, and the next one carries all that has happened meanwhile.
 * While the gateway has calls, one further request waits for verdicts on all of them. Both are repeated while there is no leader. Used on one event loop.
 */
final class Admissions {
    /** How long a call waits for a leader. */
    private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RATE_WINDOW = Duration.ofMinutes(1);
    private static final long AGAIN_MILLIS = 250;

    private final Vertx vertx;
    private final HivemindLeader leader;
    private final SwarmBudget budget;
    private final InstantSource clock;
    private final long gateway = newId();
    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
    /** The admitted calls, until the ledger has their usage. */
    private final Map<Long, ModelCalls.Request> inFlight = new HashMap<>();
    private final Deque<Admitted> recent = new ArrayDeque<>();

    /** What the leader has not been told yet. */
    private final Map<Long, ModelCalls.Request> asked = new LinkedHashMap<>();
    private final List<Long> withdrawn = new ArrayList<>();
    private final List<Ended> ended = new ArrayList<>();
    /** The ends that were sent and are not confirmed. They are sent again unchanged, so that the ledger recognises them. */
    private List<Ended> unconfirmed = List.of();

    private long number;
    private boolean needsSummary = true;
    private boolean exchanging;
    private boolean awaiting;
    private long answeredAt;
    private String budgetSpent = "";

    private record Waiting(ModelCalls.Request call, long since, Promise<Turn> turn) {}

    private record Ended(ModelCalls.End call, Promise<Void> recorded) {}

    private record Admitted(String provider, Instant at) {}

    /** The permission to send one request. It counts by its estimate until {@link #record} ends it. */
    record Turn(ModelCalls.Request call, ModelCalls.Grant grant) {}

    Admissions(Vertx vertx, HivemindLeader leader, SwarmBudget budget, InstantSource clock) {
        this.vertx = vertx;
        this.leader = leader;
        this.budget = budget;
        this.clock = clock;
    }

    static long newId() {
        return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    }

    Instant now() {
        return clock.instant();
    }

    /** The swarm's own limit for the calls to one provider; null: there is none. */
    @Nullable
    Integer requestsPerMinute() {
        return budget.requestsPerMinute();
    }

    /** Waits for the turn of a call of a model. */
    Future<Turn> admit(ModelCalls.Request call) {
        Promise<Turn> turn = Promise.promise();
        waiting.put(call.id(), new Waiting(call, AwakeClock.SYSTEM.millis(), turn));
        asked.put(call.id(), call);
        exchangeSoon();
        return turn.future();
    }

    /** Fails a waiting call whose client has left. It does nothing if the call does not wait. */
    void withdraw(long id) {
        if (waiting.containsKey(id)) {
            if (!asked.containsKey(id)) {
                withdrawn.add(id);
                exchangeSoon();
            }
            refuse(id, GatewayCaller.left());
        }
    }

    /** Completes when the ledger has the usage. It does not give up. */
    Future<Void> record(Turn turn, ModelUsage used, boolean overloaded) {
        var step = turn.call().step();
        Promise<Void> recorded = Promise.promise();
        ended.add(new Ended(new ModelCalls.End(turn.call().id(), step.taskUid(), step.path(), used.usage(),
                budget.period(now()), used.model(), used.cost(), overloaded, used.basis()), recorded));
        exchangeSoon();
        return recorded.future();
    }

    /**
     * Call it regularly, so that a new leader learns the last minute's calls. Returns why the swarm's budget allowed no more calls at the last exchange. It is
     * empty if the budget did, or no leader has answered.
     */
    String report() {
        var oldest = now().minus(RATE_WINDOW);
        while (!recent.isEmpty() && recent.getFirst().at().isBefore(oldest)) {
            recent.removeFirst();
        }
        if (!recent.isEmpty() || budget.tokens() != null) {
            exchangeSoon();
        }
        return budgetSpent;
    }

    private void exchangeSoon() {
        if (!exchanging) {
            exchanging = true;
            vertx.runOnContext(_ -> exchange());
        }
    }

    private void exchange() {
        if (unconfirmed.isEmpty()) {
            unconfirmed = List.copyOf(ended);
            ended.clear();
        }
        var exchange = new HivemindCommand.ExchangeCalls(gateway, ++number, budget,
                needsSummary ? new ModelCalls.Summary(List.copyOf(inFlight.values()), recentCalls()) : null,
                needsSummary ? waiting.values().stream().map(Waiting::call).toList() : List.copyOf(asked.values()),
                withdrawn, unconfirmed.stream().map(Ended::call).toList());
        needsSummary = false;
        asked.clear();
        withdrawn.clear();
        leader.ask(exchange, HivemindReply.CallVerdicts.class).onComplete(verdicts -> {
            exchanging = false;
            budgetSpent = verdicts.budgetSpent();
            for (var end : unconfirmed) {
                inFlight.remove(end.call().id());
                vertx.runOnContext(_ -> end.recorded().complete());
            }
            unconfirmed = List.of();
            take(verdicts);
        }, cause -> {
            budgetSpent = "";
            failed(cause, () -> exchanging = false);
        });
        await();
    }

    /** Keeps one request for verdicts open, so that they also arrive while an exchange waits for a slow commit. */
    private void await() {
        if (awaiting || needsSummary || !hasCalls()) {
            return;
        }
        awaiting = true;
        leader.ask(new HivemindCommand.AwaitVerdicts(gateway, number), HivemindReply.CallVerdicts.class)
                .onComplete(verdicts -> {
                    awaiting = false;
                    take(verdicts);
                }, cause -> failed(cause, () -> awaiting = false));
    }

    private void take(HivemindReply.CallVerdicts verdicts) {
        answeredAt = AwakeClock.SYSTEM.millis();
        needsSummary |= verdicts.wantsSummary();
        verdicts.grants().forEach(this::grant);
        verdicts.refusals()
                .forEach(refusal -> refuse(refusal.id(), new SwarmException(refusal.code(), refusal.message())));
        goOn();
    }

    /** Verdicts may have been lost with the answer, so the leader gets a summary after a pause. */
    private void failed(Throwable cause, Runnable afterPause) {
        needsSummary = true;
        long limit = AwakeClock.SYSTEM.millis() - LEADER_TIMEOUT.toMillis();
        waiting.values()
                .stream()
                .takeWhile(call -> call.since() < limit && (answeredAt == 0 || answeredAt < limit))
                .toList()
                .forEach(call -> refuse(call.call().id(), cause));
        vertx.setTimer(AGAIN_MILLIS, _ -> {
            afterPause.run();
            goOn();
        });
    }

    private void goOn() {
        if (needsSummary && (hasCalls() || !recent.isEmpty()) || !asked.isEmpty() || !withdrawn.isEmpty()
                || !ended.isEmpty()) {
            exchangeSoon();
        }
        await();
    }

    private boolean hasCalls() {
        return !waiting.isEmpty() || !inFlight.isEmpty();
    }

    private void grant(ModelCalls.Grant grant) {
        var call = waiting.remove(grant.id());
        if (call == null) {
            // A grant may be repeated, or cross the end of its call's wait.
            if (!inFlight.containsKey(grant.id())) {
                withdrawn.add(grant.id());
            }
            return;
        }
        inFlight.put(grant.id(), call.call());
        if (budget.requestsPerMinute() != null) {
            recent.add(new Admitted(call.call().provider(), now()));
        }
        vertx.runOnContext(_ -> call.turn().complete(new Turn(call.call(), grant)));
    }

    private void refuse(long id, Throwable cause) {
        asked.remove(id);
        var call = waiting.remove(id);
        if (call != null) {
            vertx.runOnContext(_ -> call.turn().fail(cause));
        }
    }

    private List<ModelCalls.Recent> recentCalls() {
        var now = now();
        return recent.stream()
                .collect(Collectors.groupingBy(call -> Map.entry(call.provider(), call.at().until(now).toSeconds()),
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(group -> new ModelCalls.Recent(group.getKey().getKey(), group.getKey().getValue(),
                        group.getValue()))
                .toList();
    }

    /** Asks whether a tool may be called, until a leader answers or the client leaves. */
    Future<HivemindReply> admit(HivemindCommand.AdmitToolCall call, GatewayCaller caller) {
        Promise<HivemindReply> admitted = Promise.promise();
        ask(call, caller, AwakeClock.SYSTEM.millis() + LEADER_TIMEOUT.toMillis(), admitted);
        return admitted.future();
    }

    private void ask(HivemindCommand call, GatewayCaller caller, long until, Promise<HivemindReply> admitted) {
        if (caller.gone()) {
            admitted.fail(GatewayCaller.left());
            return;
        }
        leader.ask(call, HivemindReply.class).onComplete(admitted::complete, cause -> {
            if (cause instanceof SwarmException known && known.code().blame() == ErrorCode.Blame.USER
                    || AwakeClock.SYSTEM.millis() > until) {
                admitted.fail(cause);
            } else {
                vertx.setTimer(AGAIN_MILLIS, _ -> ask(call, caller, until, admitted));
            }
        });
    }
}

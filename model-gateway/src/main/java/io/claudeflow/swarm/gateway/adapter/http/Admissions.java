package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The gateway's questions to the hive-mind's leader. They are repeated while there is no leader. */
final class Admissions {
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RATE_WINDOW = Duration.ofMinutes(1);
    private static final long AGAIN_MILLIS = 250;

    private final Vertx vertx;
    private final HivemindLeader leader;
    private final SwarmBudget budget;
    private final InstantSource clock;
    private final Map<Long, HivemindCommand.AdmitModelCall> inFlight = new HashMap<>();
    private final long gateway = newId();
    private final Deque<Admitted> recent = new ArrayDeque<>();

    private record Admitted(String provider, Instant at) {}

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

    /** The permission to send one request. It counts by its estimate until {@link #record} ends it. */
    record Turn(HivemindCommand.AdmitModelCall call, HivemindReply.CallAdmitted budget) {}

    /** Waits for the turn of a call of a model, unless its client leaves. */
    Future<Turn> admit(GatewayCaller caller, Provider provider, long estimate, CallQuote quote, Instant since,
            Duration hold) {
        var call = new HivemindCommand.AdmitModelCall(newId(), caller.run().step(), caller.agent(), provider.id(),
                budget, since, hold, estimate, provider.config().slots(), quote);
        return admit(call, caller).map(admitted -> {
            inFlight.put(call.id(), call);
            if (budget.requestsPerMinute() != null) {
                recent.add(new Admitted(provider.id(), now()));
            }
            return new Turn(call, admitted);
        });
    }

    /** Tells the leader which calls are in flight. Returns why the swarm's budget allows no more; empty if it does, or no leader answers. */
    Future<String> report() {
        recent.removeIf(call -> call.at().plus(RATE_WINDOW).isBefore(now()));
        if (inFlight.isEmpty() && recent.isEmpty() && budget.tokens() == null) {
            return Future.succeededFuture("");
        }
        return leader
                .ask(new HivemindCommand.ReportCalls(budget, List.copyOf(inFlight.values()), gateway, recentCalls()),
                        HivemindReply.class)
                .map("")
                .otherwise(cause -> cause instanceof SwarmException known
                        && known.code().equals(GatewayProtocol.BUDGET_SPENT) ? String.valueOf(known.getMessage()) : "");
    }

    private List<HivemindCommand.ReportCalls.Recent> recentCalls() {
        var now = now();
        return recent.stream()
                .collect(Collectors.groupingBy(call -> Map.entry(call.provider(), call.at().until(now).toSeconds()),
                        Collectors.counting()))
                .entrySet()
                .stream()
                .map(group -> new HivemindCommand.ReportCalls.Recent(group.getKey().getKey(), group.getKey().getValue(),
                        group.getValue()))
                .toList();
    }

    /** Sends the command until its call is admitted or refused. */
    Future<HivemindReply.CallAdmitted> admit(HivemindCommand command, GatewayCaller caller) {
        Promise<HivemindReply> admitted = Promise.promise();
        ask(command, caller::gone, deadline(), admitted);
        return admitted.future().map(HivemindReply.CallAdmitted.class::cast);
    }

    /** Completes when the ledger has the usage. */
    Future<HivemindReply> record(Turn turn, ModelUsage used, boolean overloaded) {
        var call = turn.call();
        inFlight.remove(call.id());
        Promise<HivemindReply> recorded = Promise.promise();
        ask(new HivemindCommand.RecordUsage(call.id(), call.step().taskUid(), call.step().path(), used.usage(),
                budget.period(now()), used.model(), used.cost(), overloaded, used.basis()),
                () -> false,
                deadline(), recorded);
        return recorded.future();
    }

    private static long deadline() {
        return AwakeClock.SYSTEM.millis() + WAIT_TIMEOUT.toMillis();
    }

    private void ask(HivemindCommand command, BooleanSupplier gone, long until, Promise<HivemindReply> result) {
        if (gone.getAsBoolean()) {
            result.fail(GatewayCaller.left());
            return;
        }
        leader.ask(command, HivemindReply.class).onComplete(reply -> {
            if (reply instanceof HivemindReply.CallQueued) {
                ask(command, gone, deadline(), result);
            } else {
                result.complete(reply);
            }
        }, cause -> {
            if (cause instanceof SwarmException known && known.code().blame() == ErrorCode.Blame.USER
                    || AwakeClock.SYSTEM.millis() > until) {
                result.fail(cause);
            } else {
                vertx.setTimer(AGAIN_MILLIS, _ -> ask(command, gone, until, result));
            }
        });
    }
}

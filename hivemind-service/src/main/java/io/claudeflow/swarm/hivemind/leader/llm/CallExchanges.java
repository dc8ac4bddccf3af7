package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.CostBasis;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The leader's side of {@link HivemindCommand.ExchangeCalls}. It writes the usage to the log, and brings each verdict to the call's gateway. */
final class CallExchanges implements CallAdmission.Verdicts {
    /** A silent gateway's waiting calls lose their places after this time, so that they use up no rate limit. */
    private static final long WAITING_EXPIRY_MILLIS = 2_000;
    private static final long IN_FLIGHT_EXPIRY_MILLIS = 10_000;
    private static final long GATEWAY_EXPIRY_MILLIS = 3_600_000;

    private final LedgerView view;
    private final TermProposer log;
    private final CallAdmission admission;
    private final Map<Long, GatewayLink> gateways = new HashMap<>();
    private final Map<Long, GatewayLink> gatewayOfWaitingCall = new HashMap<>();
    private long latest = Long.MIN_VALUE;

    /** The calls whose usage one command of the ledger adds up. */
    private record Sum(String taskUid, String part, long period) {}

    CallExchanges(LedgerView view, TermProposer log, Budgets budgets, long now) {
        this.view = view;
        this.log = log;
        admission = new CallAdmission(view, budgets, this, now);
    }

    CallAdmission admission() {
        return admission;
    }

    Future<HivemindReply> exchange(HivemindCommand.ExchangeCalls exchange, long now) {
        var gateway = gateways.computeIfAbsent(exchange.gateway(), _ -> new GatewayLink());
        boolean isNew = gateway.isNew();
        if (!gateway.begin(exchange, now)) {
            return Future.succeededFuture(GatewayLink.outdated());
        }
        admission.limitSwarm(exchange.budget());
        var summary = exchange.summary();
        if (summary != null) {
            adopt(gateway, exchange, summary, now);
            if (isNew) {
                summary.recent().forEach(calls -> admission.adopt(calls, now));
            }
        }
        exchange.withdrawn().forEach(id -> withdraw(gateway, id, now));
        for (var call : exchange.ended()) {
            stopWaiting(gateway, call.id());
            admission.ended(call, now);
        }
        var commands = usage(exchange.ended());
        if (!gateway.wantsSummary()) {
            exchange.asked().forEach(call -> ask(gateway, call, commands, now));
        }
        return gateway.write(commands, this::write).map(_ -> {
            for (var call : exchange.ended()) {
                gateway.inFlight.remove(call.id());
                admission.recorded(call, now);
            }
            decide(now);
            return gateway.finish(exchange.number(), admission.swarmBudgetSpent().orElse(""));
        });
    }

    /** Makes the gateway's calls those that the exchange names. */
    private void adopt(GatewayLink gateway, HivemindCommand.ExchangeCalls exchange, ModelCalls.Summary summary,
            long now) {
        var gone = new HashSet<>(gateway.waiting);
        gone.addAll(gateway.inFlight.keySet());
        exchange.asked().forEach(call -> gone.remove(call.id()));
        for (var call : summary.inFlight()) {
            gone.remove(call.id());
            stopWaiting(gateway, call.id());
            gateway.inFlight.putIfAbsent(call.id(), null);
            admission.adopt(call);
        }
        gone.forEach(id -> withdraw(gateway, id, now));
    }

    private void ask(GatewayLink gateway, ModelCalls.Request call, List<LedgerCommand.CountUsage> commands, long now) {
        var missed = gateway.inFlight.get(call.id());
        if (missed != null) {
            gateway.grant(missed);
        } else if (gateway.waiting.add(call.id())) {
            gatewayOfWaitingCall.put(call.id(), gateway);
            admission.ask(call, now)
                    // An account keeps a task of the strategy adaptive from being hedged, already during its first call.
                    .filter(task -> task.birth().choice() != null && view.llm().account(task.uid()) == null)
                    .ifPresent(task -> commands
                            .add(new LedgerCommand.CountUsage(~call.id(), task.uid(), TokenUsage.NONE, 0, List.of())));
        }
    }

    private void withdraw(GatewayLink gateway, long id, long now) {
        stopWaiting(gateway, id);
        gateway.inFlight.remove(id);
        admission.withdraw(id, now);
    }

    private void stopWaiting(GatewayLink gateway, long id) {
        gateway.waiting.remove(id);
        gatewayOfWaitingCall.remove(id);
    }

    /** One command for all calls of a task, with the id of the first. A call that the provider has refused has no usage, so nothing is written for it. */
    private static List<LedgerCommand.CountUsage> usage(List<ModelCalls.End> ended) {
        var sums = new LinkedHashMap<Sum, LedgerCommand.CountUsage>();
        for (var call : ended) {
            if (call.usage().equals(TokenUsage.NONE)) {
                continue;
            }
            var sum = new Sum(call.taskUid(), call.step().startsWith(StepKey.PART) ? call.step() : "", call.period());
            var before = sums.get(sum);
            var models = before == null ? List.<ModelUsage>of() : before.models();
            if (call.model() != null) {
                models = new ModelUsage(call.model(), call.usage(), call.cost(),
                        Objects.requireNonNullElse(call.basis(), CostBasis.NONE)).addedTo(models);
            }
            sums.put(sum, new LedgerCommand.CountUsage(before == null ? call.id() : before.id(), sum.taskUid(),
                    before == null ? call.usage() : before.usage().plus(call.usage()), sum.period(), models,
                    sum.part()));
        }
        return new ArrayList<>(sums.values());
    }

    /** Fails if the ledger refuses the command. */
    Future<LedgerResult> write(LedgerCommand command) {
        return log.submit(command)
                .compose(result -> result instanceof LedgerResult.Refused(var code, var message)
                        ? Future.failedFuture(new SwarmException(code, message))
                        : Future.succeededFuture(result));
    }

    Future<HivemindReply> await(HivemindCommand.AwaitVerdicts await, long now) {
        return gateways.computeIfAbsent(await.gateway(), _ -> new GatewayLink()).await(await.number(), now);
    }

    /** @param now may be earlier than the time of the last event, if a write has taken long */
    private void decide(long now) {
        latest = Math.max(latest, now);
        admission.decide(latest);
        List.copyOf(gateways.values()).forEach(gateway -> gateway.answerIfDue(latest));
    }

    @Override
    public void grant(ModelCalls.Grant grant) {
        Objects.requireNonNull(gatewayOfWaitingCall.remove(grant.id())).grant(grant);
    }

    @Override
    public void refuse(ModelCalls.Refusal refusal) {
        Objects.requireNonNull(gatewayOfWaitingCall.remove(refusal.id())).refuse(refusal);
    }

    void tick(long now) {
        for (var gateway : gateways.values()) {
            if (gateway.silentFor(now) > WAITING_EXPIRY_MILLIS) {
                forget(gateway, gateway.waiting, now);
            }
            if (gateway.silentFor(now) > IN_FLIGHT_EXPIRY_MILLIS) {
                forget(gateway, gateway.inFlight.keySet(), now);
            }
        }
        gateways.values().removeIf(gateway -> gateway.silentFor(now) > GATEWAY_EXPIRY_MILLIS);
        admission.tick(now);
        decide(now);
    }

    private void forget(GatewayLink gateway, Set<Long> calls, long now) {
        for (long id : List.copyOf(calls)) {
            withdraw(gateway, id, now);
            gateway.lost();
        }
    }

    /** The term is over, so all gateways have to ask the next leader. */
    void end() {
        List.copyOf(gateways.values()).forEach(GatewayLink::answerAwaiting);
    }
}

package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A process of the model gateway that sends each event in an exchange of its own. */
final class FakeGateway {
    SwarmBudget budget = SwarmBudget.NONE;
    /** Whether it has stopped to ask for verdicts. */
    boolean silent;
    final Map<Long, Promise<ModelCalls.Grant>> verdicts = new HashMap<>();
    private final long id;
    private final Function<HivemindCommand, Future<HivemindReply>> leader;
    private final Runnable commit;
    private long number;
    private boolean awaiting;

    FakeGateway(long id, Function<HivemindCommand, Future<HivemindReply>> leader, Runnable commit) {
        this.id = id;
        this.leader = leader;
        this.commit = commit;
    }

    /** The future fails with a refusal. */
    Future<ModelCalls.Grant> ask(ModelCalls.Request call) {
        var verdict = verdicts.computeIfAbsent(call.id(), _ -> Promise.promise());
        exchange(null, List.of(call), List.of(), List.of());
        return verdict.future();
    }

    void end(ModelCalls.End... calls) {
        exchange(null, List.of(), List.of(), List.of(calls));
    }

    void withdraw(long call) {
        exchange(null, List.of(), List.of(call), List.of());
    }

    /** The first exchange always has a summary. */
    HivemindReply.CallVerdicts exchange(ModelCalls.@Nullable Summary summary, List<ModelCalls.Request> asked,
            List<Long> withdrawn, List<ModelCalls.End> ended) {
        var sent = ++number == 1 && summary == null ? new ModelCalls.Summary(List.of(), List.of()) : summary;
        var reply = leader.apply(new HivemindCommand.ExchangeCalls(id, number, budget, sent, asked, withdrawn, ended));
        commit.run();
        return take(reply.await());
    }

    private HivemindReply.CallVerdicts take(HivemindReply reply) {
        var told = (HivemindReply.CallVerdicts) reply;
        told.grants().forEach(grant -> verdict(grant.id()).tryComplete(grant));
        told.refusals()
                .forEach(refusal -> verdict(refusal.id())
                        .tryFail(new SwarmException(refusal.code(), refusal.message())));
        if (!awaiting && !silent && !told.wantsSummary()) {
            awaiting = true;
            var _ = leader.apply(new HivemindCommand.AwaitVerdicts(id, number)).onSuccess(next -> {
                awaiting = false;
                take(next);
            });
        }
        return told;
    }

    private Promise<ModelCalls.Grant> verdict(long call) {
        return verdicts.computeIfAbsent(call, _ -> Promise.promise());
    }
}

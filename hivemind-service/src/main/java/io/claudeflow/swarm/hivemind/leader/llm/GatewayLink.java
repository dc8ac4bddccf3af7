package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the leader knows of one process of the model gateway: its calls, and the verdicts that it has not been told yet. Times are monotonic milliseconds. */
final class GatewayLink {
    /** How long a gateway's question waits for verdicts. It is half of the deadline of a request on the bus. */
    private static final long AWAIT_MILLIS = 500;

    /** The ids of its calls that wait. */
    final Set<Long> waiting = new HashSet<>();
    /** Its calls in flight, with their grants unless an earlier leader has admitted them. */
    final Map<Long, ModelCalls.@Nullable Grant> inFlight = new HashMap<>();
    private final List<ModelCalls.Grant> grants = new ArrayList<>();
    private final List<ModelCalls.Refusal> refusals = new ArrayList<>();
    /** The writes of its last exchange, by the id of the command. */
    private Map<Long, Future<?>> writes = Map.of();
    private long number;
    private long summaryNumber;
    private boolean wantsSummary = true;
    /** Whether its last exchange is not answered yet. That answer will take the verdicts along. */
    private boolean exchanging;
    private long heardAt;
    private @Nullable Promise<HivemindReply> awaiting;
    private long awaitingSince;

    /** Returns false if a later exchange has overtaken this one. */
    boolean begin(HivemindCommand.ExchangeCalls exchange, long now) {
        heardAt = now;
        if (exchange.number() <= number) {
            return false;
        }
        wantsSummary = exchange.summary() == null && (wantsSummary || exchange.number() != number + 1);
        number = exchange.number();
        exchanging = true;
        if (exchange.summary() != null) {
            // The verdicts follow anew from the summary, and the gateway may have given up its question.
            summaryNumber = number;
            grants.clear();
            refusals.clear();
            answerAwaiting();
        }
        return true;
    }

    /**
     * Writes the commands of an exchange. A repeated exchange waits for the writes of the earlier one, because it would otherwise never be answered while
     * a commit takes longer than the deadline of a request.
     */
    Future<?> write(List<LedgerCommand.CountUsage> commands, Function<LedgerCommand, Future<?>> log) {
        var earlier = writes;
        writes = new HashMap<>();
        for (var command : commands) {
            var write = earlier.get(command.id());
            var _ = writes.put(command.id(), write == null || write.failed() ? log.apply(command) : write);
        }
        return Future.all(List.copyOf(writes.values()));
    }

    /** The answer to an exchange. If a later one has begun, the gateway no longer waits for it, so it takes no verdicts along. */
    HivemindReply finish(long exchange, String budgetSpent) {
        if (exchange != number) {
            return outdated();
        }
        exchanging = false;
        return take(budgetSpent);
    }

    Future<HivemindReply> await(long lastExchange, long now) {
        heardAt = now;
        if (lastExchange < summaryNumber) {
            return Future.succeededFuture(outdated());
        }
        answerAwaiting();
        Promise<HivemindReply> answer = Promise.promise();
        awaiting = answer;
        awaitingSince = now;
        answerIfDue(now);
        return answer.future();
    }

    void answerIfDue(long now) {
        if (wantsSummary || now - awaitingSince >= AWAIT_MILLIS
                || !exchanging && !(grants.isEmpty() && refusals.isEmpty())) {
            answerAwaiting();
        }
    }

    void answerAwaiting() {
        var answer = awaiting;
        awaiting = null;
        if (answer != null) {
            answer.complete(take(""));
        }
    }

    private HivemindReply take(String budgetSpent) {
        var verdicts = new HivemindReply.CallVerdicts(grants, refusals, wantsSummary, budgetSpent);
        grants.clear();
        refusals.clear();
        return verdicts;
    }

    static HivemindReply outdated() {
        return new HivemindReply.CallVerdicts(List.of(), List.of(), false, "");
    }

    void grant(ModelCalls.Grant grant) {
        waiting.remove(grant.id());
        inFlight.put(grant.id(), grant);
        grants.add(grant);
    }

    void refuse(ModelCalls.Refusal refusal) {
        waiting.remove(refusal.id());
        refusals.add(refusal);
    }

    boolean wantsSummary() {
        return wantsSummary;
    }

    /** Whether the gateway has never sent this leader a summary. */
    boolean isNew() {
        return summaryNumber == 0;
    }

    /** The leader has forgotten calls that the gateway may still have. */
    void lost() {
        wantsSummary = true;
    }

    long silentFor(long now) {
        return now - heardAt;
    }
}

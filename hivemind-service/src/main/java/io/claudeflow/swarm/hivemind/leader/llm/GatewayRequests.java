package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.leader.term.TermProposer;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.port.UsageView;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells the model gateway whether and when a call may be made. The leader decides this, because the gateway's replicas share no state. */
public final class GatewayRequests {
    /** A provider counts as the bottleneck for this long after a call has waited for it, because a per-minute rate limit lets calls through in bursts. */
    private static final long LIMITED_MILLIS = 15_000;
    private static final int MAX_LISTED_TASKS = 100;

    private final LedgerView view;
    private final CallExchanges calls;
    private long limitedUntil = Long.MIN_VALUE;

    public GatewayRequests(LedgerView view, TermProposer log, InstantSource wall, long now) {
        this.view = view;
        calls = new CallExchanges(view, log, new Budgets(view, wall), now);
    }

    public Future<HivemindReply> exchange(HivemindCommand.ExchangeCalls exchange, long now) {
        return calls.exchange(exchange, now);
    }

    public Future<HivemindReply> await(HivemindCommand.AwaitVerdicts await, long now) {
        return calls.await(await, now);
    }

    public boolean hasCall(StepKey step) {
        return calls.admission().hasCall(step);
    }

    /** Whether the step waits for a call that it may not make, because its task is suspended. */
    public boolean isHeldBack(StepKey step) {
        return calls.admission().isHeldBack(step);
    }

    /** How many conversations keep the providers busy: one for each call in flight, and a quarter more that are ready to take their places. */
    public int usefulConversations() {
        int capacity = calls.admission().capacity();
        return capacity + capacity / 4;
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
        return Future.succeededFuture().compose(_ -> {
            var task = HeldSteps.require(view, call.step(), call.agent());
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
            return calls.write(new LedgerCommand.UseApproval(call.id(), call.step(), name, call.arguments()))
                    .map(admitted);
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

    public void tick(long now) {
        calls.tick(now);
        if (calls.admission().hasWaiting()) {
            limitedUntil = now + LIMITED_MILLIS;
        }
    }

    public void end() {
        calls.end();
    }
}

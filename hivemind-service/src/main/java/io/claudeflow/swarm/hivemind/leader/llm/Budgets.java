package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compares the ledger's accounts with the budgets of tasks and of the swarm. */
final class Budgets {
    /** What a call counts at least, until its task has had one to go by. */
    private static final long FIRST_ESTIMATE = 4_096;

    private final LedgerView view;
    private final InstantSource wall;

    /** @param refusal the message once it is spent */
    record Budget(String account, long spent, long limit, Supplier<String> refusal) {
        long left() {
            return limit - spent;
        }

        SwarmException error() {
            return new SwarmException(GatewayProtocol.BUDGET_SPENT, refusal.get());
        }
    }

    Budgets(LedgerView view, InstantSource wall) {
        this.view = view;
        this.wall = wall;
    }

    /** Those that apply to a call of that task. */
    Stream<Budget> of(Task task, SwarmBudget swarm) {
        return Stream.concat(ofTask(task).stream(), ofSwarm(swarm).stream());
    }

    /** A submitted task has a copy of its owner's limit, which may have been raised since. */
    private Optional<Budget> ofTask(Task task) {
        var account = Account.of(task.uid());
        long spent = usage(account, 0).tokens();
        return Optional.ofNullable(view.task(account))
                .map(owner -> owner.spec().llm().tokens())
                .or(() -> Optional.ofNullable(task.spec().llm().tokens()))
                .map(limit -> new Budget(account, spent, limit, () -> "the task's budget of " + limit
                        + " tokens is spent (" + spent
                        + " were used); raise its budget.tokens, or run 'swarm task retry --tokens N TASK'"));
    }

    Optional<Budget> ofSwarm(SwarmBudget budget) {
        long period = budget.period(wall.instant());
        var every = budget.every();
        return Optional.ofNullable(budget.tokens())
                .map(limit -> new Budget(Account.SWARM, usage(Account.SWARM, period).tokens(), limit,
                        () -> "the swarm's budget of " + limit + " tokens is spent"
                                + (every == null ? "" : " until " + Instant.ofEpochMilli(period).plus(every))
                                + "; raise spec.budget.tokens of the SwarmCluster"));
    }

    /** The gateway's estimate follows from the request alone, so it is raised to the mean of the task's calls. */
    long estimate(HivemindCommand.AdmitModelCall call) {
        var usage = usage(Account.of(call.step().taskUid()), 0);
        return Math.max(call.estimate(), usage.calls() == 0 ? FIRST_ESTIMATE : usage.tokens() / usage.calls());
    }

    private TokenUsage usage(String id, long period) {
        var account = view.llm().account(id);
        return account == null || account.period() < period ? TokenUsage.NONE : account.usage();
    }
}

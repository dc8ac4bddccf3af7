package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.patch.GrowingBudget;
import io.claudeflow.swarm.hivemind.ledger.patch.StepModels;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.Costs;
import io.claudeflow.swarm.mesh.llm.LlmSettings;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Compares the ledger's accounts with the budgets of tasks and of the swarm. */
final class Budgets {
    /** What a call counts at least, until its task has had one to go by. */
    private static final long FIRST_ESTIMATE = 4_096;
    /** The manual promises 5 %, and the rest is for wrong guesses of a prompt's tokens. */
    private static final double TOLERANCE = 0.03;
    /** A third of 3 is 1 with this precision. */
    private static final MathContext SHARE_PRECISION = new MathContext(12);

    private final LedgerView view;
    private final InstantSource wall;

    enum Unit {
        TOKENS,
        COST
    }

    /**
     * @param limit the share that the calling step may use
     * @param refusal returns the message once it is spent, with a remark on the next call that may be empty
     */
    record Budget(String account, Unit unit, BigDecimal spent, BigDecimal limit, BigDecimal whole,
            UnaryOperator<String> refusal) {
        /** What further calls may cost. The last one may exceed the limit a little, so that the budget is used up. */
        double room() {
            return whole.doubleValue() * (1 + TOLERANCE) - spent.doubleValue();
        }

        BigDecimal left() {
            return limit.subtract(spent);
        }

        boolean isSpent() {
            return left().signum() <= 0;
        }
    }

    Budgets(LedgerView view, InstantSource wall) {
        this.view = view;
        this.wall = wall;
    }

    /** Those that apply to a call of that task. The task's own are reduced to the share that the calling step may use. */
    List<Budget> of(Task task, Ticket ticket, SwarmBudget swarmBudget) {
        boolean advises = !StepModels.isDispensable(task, ticket.call().step().path());
        var all = new ArrayList<Budget>();
        tokens(task, ticket.share(), advises).ifPresent(all::add);
        cost(task, ticket.share(), advises, ticket.call().quote()).ifPresent(all::add);
        ofSwarm(swarmBudget).ifPresent(all::add);
        return all;
    }

    /** What an admitted call learns of these budgets. */
    static HivemindReply.CallAdmitted shown(Task task, List<Budget> budgets) {
        HivemindReply.CallAdmitted.Cost cost = null;
        Budget tightest = null;
        for (var budget : budgets) {
            if (budget.unit() == Unit.COST) {
                cost = new HivemindReply.CallAdmitted.Cost(budget.spent(), budget.limit());
            } else if (tightest == null || budget.left().compareTo(tightest.left()) < 0) {
                tightest = budget;
            }
        }
        return tightest == null
                ? new HivemindReply.CallAdmitted(task.about().name(), 0, 0, cost)
                : new HivemindReply.CallAdmitted(task.about().name(), tightest.spent().longValue(),
                        tightest.limit().longValue(), cost);
    }

    private Optional<Budget> tokens(Task task, double share, boolean advises) {
        var account = account(Account.of(task.uid()), 0);
        long spent = account.usage().tokens();
        // The tasks that it submits share the default of their owner, as they share a limit that the owner sets.
        var byDefault = Optional.ofNullable(view.task(account.id())).flatMap(TaskDefaults::tokens);
        var advice = byDefault.isPresent()
                ? "; this is the default, so set a larger budget.tokens"
                : "; raise its budget.tokens";
        return byDefault.or(() -> limit(task, LlmSettings::tokens)).map(whole -> {
            var limit = part(BigDecimal.valueOf(whole), share).setScale(0, RoundingMode.CEILING);
            return new Budget(account.id(), Unit.TOKENS, BigDecimal.valueOf(spent), limit, BigDecimal.valueOf(whole),
                    _ -> subject(share, limit + " tokens", whole + " tokens") + " is spent (" + spent
                            + " were used)"
                            + (advises ? advice + ", or run 'swarm task retry --tokens N TASK'" : ""));
        });
    }

    private Optional<Budget> cost(Task task, double share, boolean advises, CallQuote quote) {
        var account = account(Account.of(task.uid()), 0);
        var currency = quote.currency();
        return limit(task, LlmSettings::cost).map(whole -> {
            var spent = account.knownCost();
            var limit = part(whole, share);
            return new Budget(account.id(), Unit.COST, spent, limit, whole,
                    remark -> subject(share, Costs.amount(limit, currency), Costs.amount(whole, currency))
                            + " is spent (the calls have cost " + Costs.amount(spent, currency) + remark + ")"
                            + (advises
                                    ? "; raise its budget.cost, or run 'swarm task retry --max-cost AMOUNT TASK'"
                                    : ""));
        });
    }

    private static BigDecimal part(BigDecimal whole, double share) {
        return share < 1 ? whole.multiply(BigDecimal.valueOf(share), SHARE_PRECISION) : whole;
    }

    private static String subject(double share, String part, String whole) {
        return (share < 1 ? "this step's share (" + part + ") of " : "") + "the task's budget of " + whole;
    }

    /** A submitted task has a copy of its owner's limit, which may have been raised since. */
    private <T> Optional<T> limit(Task task, Function<LlmSettings, @Nullable T> field) {
        var owner = view.task(Account.of(task.uid()));
        var raised = owner == null ? null : field.apply(GrowingBudget.of(owner));
        return Optional.ofNullable(raised == null ? field.apply(task.spec().llm()) : raised);
    }

    /** Throws if the task limits its cost, and the call's cost would not be counted. */
    void requirePrice(Task task, CallQuote quote) {
        if (quote.cost() == null && limit(task, LlmSettings::cost).isPresent()) {
            throw new SwarmException(GatewayProtocol.BUDGET_SPENT,
                    "budget.cost cannot be kept, because the price of the model " + quote.model() + " is not known; "
                            + (quote.currency() == null
                                    ? "add it to the SwarmCluster's other llm.prices"
                                    : "set it with 'swarm llm use --keep-default MODEL --price INPUT,OUTPUT' or in llm.prices")
                            + ", and run 'swarm task retry TASK'");
        }
    }

    Optional<Budget> ofSwarm(SwarmBudget budget) {
        long period = budget.period(wall.instant());
        var every = budget.every();
        return Optional.ofNullable(budget.tokens())
                .map(limit -> new Budget(Account.SWARM, Unit.TOKENS,
                        BigDecimal.valueOf(account(Account.SWARM, period).usage().tokens()), BigDecimal.valueOf(limit),
                        BigDecimal.valueOf(limit), _ -> "the swarm's budget of " + limit + " tokens is spent"
                                + (every == null ? "" : " until " + Instant.ofEpochMilli(period).plus(every))
                                + "; raise spec.budget.tokens of the SwarmCluster"));
    }

    /** The gateway's estimate follows from the request alone, so it is raised to the mean of the task's calls. */
    long estimatedTokens(ModelCalls.Request call) {
        var usage = account(Account.of(call.step().taskUid()), 0).usage();
        return Math.max(call.estimate(), usage.calls() == 0 ? FIRST_ESTIMATE : usage.tokens() / usage.calls());
    }

    private Account account(String id, long period) {
        var account = view.llm().account(id);
        return account == null || account.period() < period ? Account.empty(id) : account;
    }
}

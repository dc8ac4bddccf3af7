package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The admitted calls whose usage is not in the ledger yet, each with what it reserves of the budgets. Times are monotonic milliseconds. */
final class CallsInFlight {
    /** An answer counts as stored after this time, even if its step still runs. */
    private static final long STORED_AFTER_MILLIS = 10_000;

    private final Map<Long, Call> calls = new HashMap<>();
    private final Map<String, Long> tokensByAccount = new HashMap<>();
    private final Map<String, BigDecimal> costByAccount = new HashMap<>();
    private final Map<String, Long> countByTier = new HashMap<>();
    private final Map<StepKey, Long> countByStep = new HashMap<>();
    /** The steps that have just been answered and may not have stored the answer yet, with the time. */
    private final Map<StepKey, Long> answered = new HashMap<>();
    private final Map<String, Long> answeredByAccount = new HashMap<>();

    /** @param outputLimit that of its grant */
    record Call(ModelCalls.Request request, long tokens, BigDecimal cost, long outputLimit) {}

    /** Does nothing if the call is known. */
    void add(Call call) {
        if (calls.putIfAbsent(call.request().id(), call) == null) {
            count(call, 1);
        }
    }

    /** Removes a call that has had its answer. Returns null if it is not in flight. */
    @Nullable
    Call end(long id, long now) {
        var call = remove(id);
        if (call != null && answered.put(call.request().step(), now) == null) {
            add(answeredByAccount, Account.of(call.request().step().taskUid()), 1);
        }
        return call;
    }

    /** A step that asks again has stored its last answer. Returns whether it has just had one. */
    boolean asked(StepKey step) {
        boolean wasAnswered = answered.remove(step) != null;
        if (wasAnswered) {
            add(answeredByAccount, Account.of(step.taskUid()), -1);
        }
        return wasAnswered;
    }

    /** Returns null if the call is not in flight. */
    @Nullable
    Call remove(long id) {
        var call = calls.remove(id);
        if (call != null) {
            count(call, -1);
        }
        return call;
    }

    private void count(Call call, int sign) {
        var step = call.request().step();
        var account = Account.of(step.taskUid());
        add(tokensByAccount, Account.SWARM, sign * call.tokens());
        add(tokensByAccount, account, sign * call.tokens());
        add(countByTier, tier(call.request()), sign);
        add(countByStep, step, sign);
        var cost = costByAccount.getOrDefault(account, BigDecimal.ZERO)
                .add(sign > 0 ? call.cost() : call.cost().negate());
        costByAccount.compute(account, (_, _) -> cost.signum() == 0 ? null : cost);
    }

    /** Adds to a sum, and removes it if it becomes 0. */
    static <K> void add(Map<K, Long> sums, K key, long amount) {
        sums.merge(key, amount, Long::sum);
        sums.remove(key, 0L);
    }

    /** What the calls in flight may use of that budget. */
    BigDecimal reserved(Budgets.Budget budget) {
        return switch (budget.unit()) {
            case TOKENS -> BigDecimal.valueOf(tokensByAccount.getOrDefault(budget.account(), 0L));
            case COST -> costByAccount.getOrDefault(budget.account(), BigDecimal.ZERO);
        };
    }

    boolean has(StepKey step) {
        return countByStep.containsKey(step);
    }

    /** The calls that have the provider and the tier of that one. */
    long count(ModelCalls.Request call) {
        return countByTier.getOrDefault(tier(call), 0L);
    }

    /** Names the provider of a call and its tier. */
    static String tier(ModelCalls.Request call) {
        return call.quote().inFlexTier() ? call.provider() + ModelUsage.FLEX : call.provider();
    }

    /** Whether an answer that is paid for would be lost if a task of that account ended now. */
    boolean hasUnstoredAnswers(String account) {
        return tokensByAccount.containsKey(account) || answeredByAccount.containsKey(account);
    }

    void forgetStoredAnswers(long now, Predicate<StepKey> runs) {
        answered.entrySet()
                .stream()
                .filter(step -> now - step.getValue() > STORED_AFTER_MILLIS || !runs.test(step.getKey()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::asked);
    }
}

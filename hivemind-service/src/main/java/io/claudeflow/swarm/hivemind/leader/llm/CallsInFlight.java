package io.claudeflow.swarm.hivemind.leader.llm;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The admitted calls whose usage is not in the ledger yet, each with an estimate of its tokens and its cost. Gateways repeat theirs regularly, so a new leader
 * learns them, and those of a lost gateway expire. Times are monotonic milliseconds.
 */
final class CallsInFlight {
    private static final long EXPIRY_MILLIS = 10_000;

    private final Map<Long, Call> calls = new HashMap<>();
    private final Map<String, Long> tokensByAccount = new HashMap<>();
    private final Map<String, BigDecimal> costByAccount = new HashMap<>();
    private final Map<String, Long> countByProvider = new HashMap<>();
    /** The steps that have just been answered and may not have stored the answer yet, with the time. */
    private final Map<StepKey, Long> answered = new HashMap<>();

    private record Call(StepKey step, String provider, long tokens, BigDecimal cost, long seen) {}

    void put(HivemindCommand.AdmitModelCall call, long tokens, BigDecimal cost, long now) {
        remove(call.id());
        var added = new Call(call.step(), call.provider(), tokens, cost, now);
        calls.put(call.id(), added);
        count(added, 1);
    }

    void end(long id, long now) {
        var call = remove(id);
        if (call != null) {
            answered.put(call.step(), now);
        }
    }

    /** A step that asks again has stored its last answer. Returns whether it has just had one. */
    boolean asked(StepKey step) {
        return answered.remove(step) != null;
    }

    private @Nullable Call remove(long id) {
        var call = calls.remove(id);
        if (call != null) {
            count(call, -1);
        }
        return call;
    }

    private void count(Call call, int sign) {
        add(tokensByAccount, Account.SWARM, sign * call.tokens());
        add(tokensByAccount, Account.of(call.step().taskUid()), sign * call.tokens());
        add(countByProvider, call.provider(), sign);
        costByAccount.compute(Account.of(call.step().taskUid()), (_, before) -> {
            var sum = Objects.requireNonNullElse(before, BigDecimal.ZERO)
                    .add(call.cost().multiply(BigDecimal.valueOf(sign)));
            return sum.signum() == 0 ? null : sum;
        });
    }

    private static void add(Map<String, Long> sums, String key, long amount) {
        sums.merge(key, amount, Long::sum);
        sums.remove(key, 0L);
    }

    /** What the calls in flight may use of that budget. */
    BigDecimal reserved(Budgets.Budget budget) {
        return switch (budget.unit()) {
            case TOKENS -> BigDecimal.valueOf(tokens(budget.account()));
            case COST -> costByAccount.getOrDefault(budget.account(), BigDecimal.ZERO);
        };
    }

    private long tokens(String account) {
        return tokensByAccount.getOrDefault(account, 0L);
    }

    boolean has(StepKey step) {
        return calls.values().stream().anyMatch(call -> call.step().equals(step));
    }

    long count(String provider) {
        return countByProvider.getOrDefault(provider, 0L);
    }

    /** Whether an answer that is paid for would be lost if a task of that account ended now. */
    boolean hasUnstoredAnswers(String account) {
        return tokens(account) > 0
                || answered.keySet().stream().anyMatch(step -> Account.of(step.taskUid()).equals(account));
    }

    /** Returns the ids of the calls that have expired. */
    List<Long> expire(long now, Predicate<StepKey> runs) {
        var expired = calls.entrySet()
                .stream()
                .filter(call -> now - call.getValue().seen() > EXPIRY_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
        expired.forEach(this::remove);
        answered.entrySet().removeIf(step -> now - step.getValue() > EXPIRY_MILLIS || !runs.test(step.getKey()));
        return expired;
    }
}

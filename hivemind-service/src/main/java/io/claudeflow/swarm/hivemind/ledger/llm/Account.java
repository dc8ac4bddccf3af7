package io.claudeflow.swarm.hivemind.ledger.llm;

import io.claudeflow.swarm.mesh.llm.DecidedApproval;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a task with all tasks that it has submitted, or the whole swarm, has used of language models, and who has decided about their calls of tools.
 *
 * @param id the UID of the task, or {@link #SWARM}
 * @param period for the swarm, when the count began, in milliseconds since 1970
 * @param parts what each part of a divided fix has used, with the path of its step as the id. The task's usage includes these calls
 */
public record Account(String id, TokenUsage usage, long period, List<ModelUsage> models,
        List<DecidedApproval> decided, List<Account> parts) {
    public static final String SWARM = "";

    public Account(String id, TokenUsage usage, long period, List<ModelUsage> models) {
        this(id, usage, period, models, List.of(), List.of());
    }

    public static Account empty(String id) {
        return new Account(id, TokenUsage.NONE, 0, List.of());
    }

    public Account with(DecidedApproval decision) {
        return new Account(id, usage, period, models, decision.addedTo(decided), parts);
    }

    /** A copy with further calls. The list has their models, unless those are unknown. */
    public Account plus(TokenUsage calls, List<ModelUsage> ofCalls) {
        var sum = models;
        for (var model : ofCalls) {
            sum = model.addedTo(sum);
        }
        return new Account(id, usage.plus(calls), period, sum, decided, parts);
    }

    /** The account of one part, which is empty before the part's first call. */
    public Account part(String path) {
        return parts.stream().filter(part -> part.id.equals(path)).findFirst().orElse(empty(path));
    }

    /** A copy in which this account of a part replaces the earlier one. */
    public Account withPart(Account part) {
        return new Account(id, usage, period, models, decided,
                Stream.concat(parts.stream().filter(other -> !other.id.equals(part.id)), Stream.of(part)).toList());
    }

    /** The cost of those calls that had a price. */
    public BigDecimal knownCost() {
        return models.stream()
                .flatMap(model -> Stream.ofNullable(model.cost()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** The account that a task spends. The UID of a submitted task begins with that of its parent and a slash. */
    public static String of(String taskUid) {
        int slash = taskUid.indexOf('/');
        return slash < 0 ? taskUid : taskUid.substring(0, slash);
    }
}

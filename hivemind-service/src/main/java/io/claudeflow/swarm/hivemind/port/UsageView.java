package io.claudeflow.swarm.hivemind.port;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What language models have been used for.
 *
 * @param swarm in the last period of its budget that had a call; null: there was none
 * @param tasks those in the ledger with the most tokens
 * @param people the sums of all tasks in the ledger, each with the name of its person as the id
 */
public record UsageView(@Nullable Account swarm, List<TaskAccount> tasks, List<Account> people) {
    public record TaskAccount(String name, String submittedBy, Account account) {}
}

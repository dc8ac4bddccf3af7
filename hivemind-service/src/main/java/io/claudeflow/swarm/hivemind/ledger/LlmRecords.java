package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.LlmImage;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.mesh.llm.LlmState;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The accounts and pauses, in the ledger and in the leader's view of it. */
public final class LlmRecords {
    /** The most approvals in the state of a task, which bounds its size. */
    private static final int SHOWN_APPROVALS = 8;

    private final Map<String, Account> accounts = new TreeMap<>();
    private final NavigableMap<String, Pause> pauses = new TreeMap<>();

    public LlmRecords(LlmImage image) {
        image.accounts().forEach(account -> accounts.put(account.id(), account));
        image.pauses().forEach(pause -> pauses.put(pause.key(), pause));
    }

    public LlmImage image(Collection<Long> calls) {
        return new LlmImage(List.copyOf(accounts.values()), List.copyOf(pauses.values()), List.copyOf(calls));
    }

    public void take(LedgerChange.LlmChange change) {
        switch (change) {
            case LedgerChange.AccountChanged(var id, var account) -> accounts.compute(id, (_, _) -> account);
            case LedgerChange.PauseChanged(var key, var pause) -> pauses.compute(key, (_, _) -> pause);
        }
    }

    public boolean isEmpty() {
        return accounts.isEmpty() && pauses.isEmpty();
    }

    public @Nullable Account account(String id) {
        return accounts.get(id);
    }

    public Stream<Account> accounts() {
        return accounts.values().stream();
    }

    public @Nullable Pause pause(String taskUid, String path) {
        return pauses.isEmpty() ? null : pauses.get(Pause.key(taskUid, path));
    }

    /** The pauses of a task and of all tasks that it has submitted. */
    public Stream<Pause> pauses(String taskUid) {
        // '0' follows '/'.
        return pauses.subMap(taskUid + "/", taskUid + "0").values().stream();
    }

    /** Null: the task has neither called a model nor asked for an approval. */
    @Nullable
    LlmState state(String taskUid) {
        var account = accounts.get(taskUid);
        var approvals = pauses(taskUid).filter(Pause::awaitsPerson).limit(SHOWN_APPROVALS).map(Pause::call).toList();
        return account == null && approvals.isEmpty()
                ? null
                : new LlmState(account == null ? TokenUsage.NONE : account.usage(), approvals,
                        account == null ? List.of() : account.models(),
                        account == null ? List.of() : account.decided());
    }
}

package io.claudeflow.swarm.hivemind.ledger.rules;

import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.voting.Decision;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A ledger with its own clock: each entry comes 1 ms after the one before. */
final class TestLedger {
    private final Ledger ledger = new Ledger(LedgerImage.empty(1));
    private long time = 1_000_000;

    LedgerResult apply(LedgerCommand... commands) {
        return entry(commands).results().getLast();
    }

    LedgerResult after(long millis, LedgerCommand command) {
        return entryAfter(millis, command).results().getLast();
    }

    ApplyResult entry(LedgerCommand... commands) {
        return entryAfter(1, commands);
    }

    ApplyResult entryAfter(long millis, LedgerCommand... commands) {
        time += millis;
        return ledger.apply(new LedgerEntry(1, 1, time, time + 5, 42, List.of(commands)));
    }

    LedgerResult ofEpoch(long epoch, LedgerCommand command) {
        return ledger.apply(new LedgerEntry(1, epoch, time + 9, time, 42, List.of(command))).results().getLast();
    }

    void tick(long millis) {
        after(millis, new LedgerCommand.Tick());
    }

    long time() {
        return time;
    }

    LedgerImage image() {
        return ledger.image();
    }

    @Nullable
    Task find(String uid) {
        return image().tasks().stream().filter(task -> task.uid().equals(uid)).findFirst().orElse(null);
    }

    Task task(String uid) {
        return Objects.requireNonNull(find(uid));
    }

    TaskState state(String uid) {
        return new LedgerView(image(), 0).state(task(uid));
    }

    Decision decision(String id) {
        return image().decisions().decisions().stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
    }

    Step step(String uid) {
        return task(uid).root();
    }
}

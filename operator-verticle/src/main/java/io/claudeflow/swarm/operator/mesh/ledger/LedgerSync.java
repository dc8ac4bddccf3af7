package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.CancelTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.TrustUpdate;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initial synchronisation of the ledger with the API server, once per epoch, as soon as a leader is known: first the keys for checking
 * tokens and the complete list of agents, then it opens the gate for commands about single agents and tasks. While the gate is closed no
 * single agent is declared and no task submitted, so the complete list cannot remove anything newer. Afterwards it cancels the ledger's
 * tasks whose SwarmTask was deleted while no mesh operator ran. Runs on its own virtual thread.
 */
public final class LedgerSync extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerSync.class);
    private static final Duration KEYS_EVERY = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(200);
    /** Tasks cancelled in one batch. */
    private static final int TOGETHER = 256;

    /** Existing resources, as the caches have them. */
    public interface Inventory {
        /** Every agent of this swarm that has a Pod. */
        Collection<AgentDeclaration> agents();

        /** UIDs of all SwarmTasks of the namespace. */
        Set<String> taskUids();
    }

    private final HivemindClient hivemind;
    private final LedgerStateCache ledgerState;
    private final DeclaredAgents declarations;
    private final TaskStateCache states;
    private final Supplier<TrustUpdate> trust;
    private final Inventory inventory;
    private final LedgerEventRouter.Listener listener;
    private final InitialSyncGate gate;
    private @Nullable Long epoch;
    private boolean swept;
    /** UIDs of the ledger's tasks at the previous step. */
    private @Nullable Set<String> known;
    private @Nullable TrustUpdate told;
    private @Nullable TrustUpdate latestKeys;
    private long keysReadAt;

    /**
     * Creates the synchronisation; {@link #start} runs it.
     *
     * @param trust reads the API server's keys; blocks
     * @param gate opened and closed only here
     */
    public LedgerSync(HivemindClient hivemind, LedgerStateCache ledgerState, DeclaredAgents declarations,
            TaskStateCache states, Supplier<TrustUpdate> trust, Inventory inventory, InitialSyncGate gate,
            LedgerEventRouter.Listener listener) {
        this.hivemind = hivemind;
        this.ledgerState = ledgerState;
        this.declarations = declarations;
        this.states = states;
        this.trust = trust;
        this.inventory = inventory;
        this.gate = gate;
        this.listener = listener;
    }

    @Override
    protected Duration round() {
        if (latestKeys == null || System.nanoTime() - keysReadAt >= KEYS_EVERY.toNanos()) {
            try {
                latestKeys = trust.get();
                keysReadAt = System.nanoTime();
            } catch (SwarmException e) {
                LOG.atWarn().setCause(e).log("the API server's keys could not be read; trying again");
                return PAUSE;
            }
        }
        return step(latestKeys) ? KEYS_EVERY : PAUSE;
    }

    /** False: retry. */
    private boolean step(TrustUpdate keys) {
        var now = ledgerState.state().orElse(null);
        if (now == null) {
            return true;
        }
        try {
            if (epoch == null || epoch != now.epoch()) {
                gate.set(false);
                converge(keys, now.seq());
                epoch = now.epoch();
                swept = false;
                known = null;
                gate.set(true);
                LOG.atInfo().addKeyValue("epoch", now.epoch()).log("the hive-mind knows this swarm's agents and tasks");
                listener.heard(LedgerEventRouter.CONVERGED);
            } else if (!keys.equals(told)) {
                tell(keys);
            }
            swept = swept || sweep();
            return swept;
        } catch (SwarmException e) {
            LOG.atDebug().setCause(e).log("the hive-mind could not be told yet; trying again");
            return false;
        }
    }

    /** Sends keys and agents concurrently, so that the ledger writes them into one entry. */
    private void converge(TrustUpdate keys, long asOf) {
        var trusted = hivemind.send(keys, TraceContext.root());
        var declared = declarations.all(inventory.agents(), asOf);
        await(trusted.compose(_ -> declared));
        told = keys;
    }

    /**
     * Cancels tasks without a SwarmTask, one command each, because there may be more SwarmTasks than one command can name. Returns false at
     * the first call, which only notes the ledger's tasks: the previous operator may just have submitted a task whose SwarmTask this
     * operator's cache does not have yet.
     */
    private boolean sweep() {
        var before = known;
        if (before == null) {
            known = states.uids();
            return false;
        }
        var there = inventory.taskUids();
        var gone = before.stream().filter(uid -> !there.contains(uid)).toList();
        for (int i = 0; i < gone.size(); i += TOGETHER) {
            var some = gone.subList(i, Math.min(i + TOGETHER, gone.size()));
            await(Future.all(some.stream()
                    .map(uid -> hivemind.send(new CancelTask(uid, "the SwarmTask was deleted"),
                            TraceContext.ofUid(uid)))
                    .toList()));
            some.forEach(states::orphaned);
        }
        known = null;
        return true;
    }

    private static void await(Future<?> answers) {
        try {
            answers.await(HivemindClient.LONGEST.toMillis() + 1_000, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new SwarmException(ErrorCode.INDETERMINATE, "the hive-mind did not answer in time", e);
        }
    }

    private void tell(TrustUpdate keys) {
        hivemind.ask(keys, TraceContext.root());
        told = keys;
    }

    @Override
    public void close() {
        gate.set(false);
        super.close();
    }
}

package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerSize;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.kit.capacity.ByteUsage;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;

/** Bounds what {@link Admission} cannot foresee: the ended tasks that are kept for clients, and the results of running tasks. */
public final class LedgerTrimmer {
    /** It is below the warning level, so that ended tasks alone never cause a warning. */
    private static final int EVICTION_PERCENT = 70;
    /** Clients need time to read their results, so ended tasks keep this share however many others wait. */
    private static final int KEPT_PERCENT = 25;
    /** The last task that has ended stays this long, whatever its size. */
    private static final long LAST_RESULT_MILLIS = 60_000;
    private static final int MAX_EVICTED = 1_000;
    /** Of unfinished tasks. With the ended ones, two snapshots and the log then take nearly all of the volume. */
    private static final int CANCELLATION_PERCENT = 140;

    private final LedgerSize size;
    private final Admission admission;
    private final TermProposer log;
    private final Registers registers;
    private boolean writing;
    /** At the last check. A ledger that is too large but does not grow, as after an upgrade, is left alone. */
    private long interimBytes;

    public LedgerTrimmer(LedgerView view, Admission admission, TermProposer log) {
        this.size = view.size();
        this.admission = admission;
        this.log = log;
        this.registers = view.registers();
        this.interimBytes = size.interimBytes();
    }

    /** Writes at most one command at a time; one that fails follows again from the state. */
    public void tick() {
        size.countBallots();
        if (!writing) {
            var usage = admission.ledgerUsage();
            eviction(usage).or(() -> cancellation(usage)).ifPresent(command -> {
                writing = true;
                log.submit(command).onComplete(_ -> writing = false);
                if (command instanceof LedgerCommand.Evict && registers.get(Registers.EVICTIONS).version() == 0) {
                    log.note(new LedgerCommand.WriteRegister(Registers.EVICTIONS, 0, ""));
                }
            });
            interimBytes = size.interimBytes();
        }
    }

    private Optional<LedgerCommand> eviction(ByteUsage usage) {
        long excess = Math.min(usage.used() - usage.limit() / 100 * EVICTION_PERCENT,
                size.endedClientTaskBytes() - usage.limit() / 100 * KEPT_PERCENT);
        var uids = new ArrayList<String>();
        for (var ended = size.endedClientTasks().iterator(); excess > 0 && ended.hasNext()
                && uids.size() < MAX_EVICTED;) {
            var oldest = ended.next();
            if (ended.hasNext()
                    || log.now() - Objects.requireNonNull(oldest.task().outcome()).time() >= LAST_RESULT_MILLIS) {
                uids.add(oldest.task().uid());
                excess -= oldest.bytes();
            }
        }
        return uids.isEmpty()
                ? Optional.empty()
                : Optional.of(new LedgerCommand.Evict(uids));
    }

    /** The last resort: a ledger that outgrows the heap would stop all replicas, also after a restart. */
    private Optional<LedgerCommand> cancellation(ByteUsage usage) {
        long ended = size.endedClientTaskBytes() + size.endedSwarmTaskBytes();
        if (new ByteUsage(usage.used() - ended, usage.limit()).percent() < CANCELLATION_PERCENT
                || !admission.interimResultsCrowd() || size.interimBytes() <= interimBytes) {
            return Optional.empty();
        }
        return size.largestUnfinished()
                .filter(largest -> largest.task().termination() == null)
                .map(largest -> new LedgerCommand.Cancel(largest.task().uid(), "the hive-mind's ledger is at "
                        + usage.describe()
                        + ", and the results of this task's steps take more of it than those of any other; write long output to artifacts, run fewer such tasks at once, or "
                        + admission.howToEnlarge()));
    }
}

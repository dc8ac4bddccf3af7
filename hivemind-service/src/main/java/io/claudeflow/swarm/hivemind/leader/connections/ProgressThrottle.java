package io.claudeflow.swarm.hivemind.leader.connections;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often agents' reports are written to the log: the start of a step once, after {@value #SETTLED} ms; progress at most every
 * {@value #PERIOD} ms, only the latest. If a step ends before, neither is written.
 */
public final class ProgressThrottle {
    static final long PERIOD = 1_000;
    /** A step that ends sooner costs only one log entry, for its end, even while many are waiting. */
    static final long SETTLED = 200;

    private final Map<StepKey, Sample> progress = new HashMap<>();

    private static final class Sample {
        final String agentUid;
        boolean startPending;
        /** When its start was first seen by {@link #due}. */
        long pendingSince = Long.MAX_VALUE;
        long lastNumber = Long.MIN_VALUE;
        long written = Long.MIN_VALUE / 2;
        /** The report that has not been written yet. */
        LedgerCommand.@Nullable StepProgress pending;

        Sample(String agentUid) {
            this.agentUid = agentUid;
        }
    }

    public void started(StepKey step, String agentUid) {
        progress.computeIfAbsent(step, _ -> new Sample(agentUid)).startPending = true;
    }

    public void progress(StepKey step, String agentUid, long number, int percent, String message, boolean waiting) {
        var sample = progress.computeIfAbsent(step, _ -> new Sample(agentUid));
        if (number > sample.lastNumber) {
            sample.lastNumber = number;
            sample.pending = new LedgerCommand.StepProgress(step, sample.agentUid,
                    percent < 0 ? null : Math.min(100, percent), message, waiting);
        }
    }

    /** The attempt has ended, or another agent holds the step. */
    public void forget(StepKey step) {
        progress.remove(step);
    }

    /** The reports to write now. */
    public List<LedgerCommand> due(long now) {
        var due = new ArrayList<LedgerCommand>();
        progress.forEach((step, sample) -> {
            if (sample.pending != null && now - sample.written >= PERIOD) {
                due.add(sample.pending);
                sample.pending = null;
                sample.startPending = false;
                sample.written = now;
            } else if (sample.startPending && sample.pendingSince == Long.MAX_VALUE) {
                sample.pendingSince = now;
            } else if (sample.startPending && now - sample.pendingSince >= SETTLED) {
                due.add(new LedgerCommand.StepStarted(step, sample.agentUid));
                sample.startPending = false;
            }
        });
        return due;
    }
}

package io.claudeflow.swarm.agent.session;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counters of a session since its start. Incremented on its context, read on any thread.
 *
 * @param checkpoints those that the ledger has acknowledged
 * @param failedCheckpoints those that were not taken, because their files could not be copied
 * @param submissions the tasks that scripts have submitted and the ledger has accepted
 * @param messages those of scripts that other agents have received
 */
public record SessionCounts(LongAdder checkpoints, LongAdder failedCheckpoints, LongAdder submissions,
        LongAdder messages) {
    SessionCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }
}

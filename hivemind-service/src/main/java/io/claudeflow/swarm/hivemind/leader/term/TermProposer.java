package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.port.LedgerLog;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log during one term of the leader: closed at its end. Repeats reports of agents until they are written. */
public final class TermProposer {
    private static final Logger LOG = LoggerFactory.getLogger(TermProposer.class);
    /** How long a report whose write failed waits before the next attempt, in milliseconds. */
    private static final long RETRY_DELAY_MILLIS = 250;

    private final LedgerLog ledger;
    private final LeaderMetrics meters;
    private final ArrayDeque<Report> again = new ArrayDeque<>();
    private boolean closed;
    private long ticked;

    private record Report(LedgerCommand command, Consumer<LedgerResult> then, long at) {}

    public TermProposer(LedgerLog ledger, LeaderMetrics meters) {
        this.ledger = ledger;
        this.meters = meters;
    }

    public Future<LedgerResult> submit(LedgerCommand command) {
        if (closed) {
            return Future.failedFuture(
                    new SwarmException(ErrorCode.UNAVAILABLE, "this replica does not lead: ask the leader"));
        }
        long begin = System.nanoTime();
        return ledger.submit(command).onSuccess(_ -> meters.committed(System.nanoTime() - begin));
    }

    /** Writes a command that the leader would issue again anyway: after a failure the next tick repeats it, or the term is over. */
    public void note(LedgerCommand command) {
        submit(command).onFailure(cause -> LOG.atDebug()
                .addKeyValue("command", command.getClass().getSimpleName())
                .setCause(cause)
                .log("not written"));
    }

    /** Writes a command that nothing else would repeat: retries until it is written or the term is over; the next leader issues it anew. */
    public void insist(LedgerCommand command) {
        report(command, ticked, _ -> {});
    }

    /** Writes an agent's report: retries until it is written or the term is over; the agent repeats it to the next leader. */
    public void report(LedgerCommand command, long now, Consumer<LedgerResult> then) {
        submit(command).onComplete(written -> {
            if (closed) {
                return;
            }
            if (written.succeeded()) {
                then.accept(written.result());
            } else {
                again.add(new Report(command, then, now + RETRY_DELAY_MILLIS));
            }
        });
    }

    public void tick(long now) {
        ticked = now;
        for (int left = again.size(); left > 0; left--) {
            var report = again.removeFirst();
            if (report.at() <= now) {
                report(report.command(), now, report.then());
            } else {
                again.add(report);
            }
        }
    }

    public boolean closed() {
        return closed;
    }

    public void close() {
        closed = true;
        again.clear();
    }

    public long now() {
        return ledger.now();
    }

}

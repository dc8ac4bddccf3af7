package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.client.selection.Processes;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.Optional;

/** Stops the process of a local swarm, by force if necessary. */
public final class SwarmShutdown {
    private static final Duration FORCED = Duration.ofSeconds(10);

    private final DataDirectory data;
    private final Listener listener;

    public SwarmShutdown(DataDirectory data, Caller caller) {
        this.data = data;
        this.listener = caller.listener();
    }

    /** Blocks until the process has ended, and returns how long that took. Returns nothing if the swarm had stopped by itself before. */
    public Optional<Duration> run(Duration patience) throws InterruptedException {
        if (Lifetime.of(data) != Lifetime.UNTIL_DOWN && RunRecord.running(data.runRecord()).isEmpty()) {
            return Optional.empty();
        }
        var process = RunRecord.running(data.runRecord())
                .flatMap(RunRecord::process)
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE, "no local swarm runs in " + data.path()));
        long begin = System.nanoTime();
        end(process, patience);
        DataFolder.stayDown(data);
        return Optional.of(Duration.ofNanos(System.nanoTime() - begin));
    }

    /** Asks the process to end, and kills it after that time. */
    void end(ProcessHandle process, Duration patience) throws InterruptedException {
        process.destroy();
        if (!ended(process, patience)) {
            listener.say("swarm: process " + process.pid() + " did not stop within " + patience.toSeconds()
                    + " s and is killed; nothing that was acknowledged is lost");
            process.destroyForcibly();
            if (!ended(process, FORCED)) {
                throw new SwarmException(ErrorCode.INTERNAL, "process " + process.pid()
                        + " cannot be ended; look at it with: ps -p " + process.pid());
            }
        }
    }

    private static boolean ended(ProcessHandle process, Duration patience) throws InterruptedException {
        return Processes.awaitEnd(process, patience, () -> false);
    }
}

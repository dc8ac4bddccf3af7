package io.claudeflow.swarm.cli.up;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.target.DataDirectory;
import io.claudeflow.swarm.client.target.Lifetime;
import io.claudeflow.swarm.client.target.Processes;
import io.claudeflow.swarm.client.target.RunRecord;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;

/** Stops the process of a local swarm, by force if necessary. */
final class SwarmShutdown {
    private static final Duration FORCED = Duration.ofSeconds(10);

    private final DataDirectory data;
    private final Terminal terminal;
    private final String command;

    public SwarmShutdown(DataDirectory data, CommandContext context) {
        this.data = data;
        this.terminal = context.terminal();
        this.command = context.command();
    }

    /** Blocks until the process has ended. */
    public void run(Duration patience) throws InterruptedException {
        if (Lifetime.of(data) != Lifetime.UNTIL_DOWN && RunRecord.running(data.runRecord()).isEmpty()) {
            terminal.line("the swarm in " + data.path() + " has already stopped. Its state is kept.");
            return;
        }
        var process = RunRecord.running(data.runRecord())
                .flatMap(RunRecord::process)
                .orElseThrow(() -> new SwarmException(ErrorCode.UNAVAILABLE, "no local swarm runs in " + data.path()));
        long begin = System.nanoTime();
        end(process, patience);
        DataFolder.stayDown(data);
        terminal.line("the swarm in " + data.path() + " has stopped after "
                + Age.waited(Duration.ofNanos(System.nanoTime() - begin))
                + ".\nIts state is kept. To start it again:\n  " + command + " up"
                + data.option());
    }

    /** Asks the process to end, and kills it after that time. */
    void end(ProcessHandle process, Duration patience) throws InterruptedException {
        process.destroy();
        if (!ended(process, patience)) {
            terminal.say("swarm: process " + process.pid() + " did not stop within " + patience.toSeconds()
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

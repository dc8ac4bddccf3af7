package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.selection.Clients;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.client.selection.Processes;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a swarm as soon as its last command has ended. It runs on a thread in the swarm's own process, so that it also works if that command is
 * killed.
 */
record LastCommandStop(LocalSwarmServer server, DataDirectory data, Listener listener) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LastCommandStop.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration GRACE = Duration.ofSeconds(45);

    @Override
    public void run() {
        var clients = new Clients(data);
        while (clients.tracked() && !server.closed()) {
            try {
                Thread.sleep(POLL_INTERVAL);
                if (!clients.sweep()) {
                    stop(clients);
                }
            } catch (IOException | SwarmException e) {
                LOG.atInfo().setCause(e).log("cannot tell whether a command uses the swarm");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
        // A job of CI that removes its folder must not leave the swarm behind.
        if (RunRecord.running(data.runRecord()).isEmpty()) {
            server.close();
        }
    }

    private void stop(Clients clients) throws IOException, InterruptedException {
        try (var _ = StartLock.acquire(data, listener)) {
            if (clients.closeIfEmpty()) {
                LOG.atInfo().log("stopping the swarm after its last command");
                try {
                    if (Lifetime.of(data) == Lifetime.WITH_COMMANDS) {
                        settle();
                    }
                } finally {
                    server.close();
                }
            }
        }
    }

    private void settle() {
        var work = new OpenWork(server.api());
        try {
            work.interruptJobs();
        } catch (SwarmException e) {
            listener.say("swarm: the unfinished jobs were not suspended: " + e.getMessage());
        }
        work.note(data);
        DataFolder.forget(data);
        try {
            work.refuse(data);
        } catch (SwarmException e) {
            listener.say("swarm: " + e.getMessage() + ". They rest until you run: swarm up --detach" + data.option());
        }
    }

    /** Is called by a command at its end. Blocks until the swarm has stopped, unless another command uses it. */
    static void leave(Caller caller, DataDirectory data) {
        var clients = new Clients(data);
        var swarm = RunRecord.running(data.runRecord()).flatMap(RunRecord::process);
        clients.leave();
        if (swarm.isEmpty() || !Lifetime.of(data).endsWithCommands()) {
            return;
        }
        try {
            if (!Processes.awaitEnd(swarm.get(), GRACE, () -> clients.any() || !Lifetime.of(data).endsWithCommands())) {
                new SwarmShutdown(data, caller).end(swarm.get(), GRACE);
            }
            if (!Processes.runs(swarm.get())) {
                Detached.messages(data).forEach(message -> caller.listener().say("swarm: " + message));
            }
        } catch (IOException | SwarmException e) {
            caller.listener().say("swarm: while the swarm was stopping: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

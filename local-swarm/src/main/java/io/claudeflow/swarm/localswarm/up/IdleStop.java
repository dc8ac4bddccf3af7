package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.selection.Clients;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a swarm that has started by itself, once it has had no task, schedule or command for some time. Runs on a thread of its own. */
record IdleStop(LocalSwarmServer server, DataDirectory data, Duration timeout, Listener listener) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(IdleStop.class);
    private static final int POLLS_PER_TIMEOUT = 30;

    @Override
    public void run() {
        var clients = new Clients(data);
        int quietPolls = 0;
        while (clients.tracked() && !server.closed()) {
            try {
                Thread.sleep(timeout.dividedBy(POLLS_PER_TIMEOUT));
                quietPolls = clients.sweep() ? 0 : quietPolls + 1;
                if (quietPolls >= POLLS_PER_TIMEOUT && !new OpenWork(server.api()).within(timeout)) {
                    stop(clients);
                }
            } catch (IOException | SwarmException e) {
                LOG.atInfo().setCause(e).log("cannot tell whether the swarm is idle");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void stop(Clients clients) throws IOException, InterruptedException {
        try (var _ = StartLock.acquire(data, listener)) {
            if (clients.closeIfEmpty()) {
                // From here on, other commands see a swarm that does not run.
                DataFolder.forget(data);
                LOG.atInfo().addKeyValue("timeout", timeout).log("stopping the idle swarm");
                server.close();
            }
        }
    }
}

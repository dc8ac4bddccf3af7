package io.claudeflow.swarm.cli.console;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.localswarm.up.JobStart;
import java.time.Duration;
import java.time.Instant;

/** The swarm of a console. A local swarm is started as for a job, and is started or found again after it has stopped. The methods block. */
record ConsoleSwarm(Caller caller, SwarmSelection selection, SwarmConnection connection) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** A person who restarts the swarm with {@code swarm down} and {@code swarm up} gets this much time to be first. */
    private static final Duration START_DELAY = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    /** Returns once the API server answers. The pods may still be starting, which the page shows. */
    static ConsoleSwarm open(Caller caller, SwarmSelection selection) throws InterruptedException {
        var local = selection.localData(caller);
        if (local.isPresent()) {
            new JobStart(caller, local.get()).ensureRunning();
        }
        var api = KubeApi.open(selection.target(caller));
        return new ConsoleSwarm(caller, selection,
                new SwarmConnection(api, cluster(selection, api), Services::openAtLeader));
    }

    private static KubeObject cluster(SwarmSelection selection, KubeApi api) {
        try {
            return new Clusters(api, selection.namespaceOr(api.namespace())).choose(selection.cluster());
        } catch (SwarmException e) {
            api.close();
            throw e;
        }
    }

    boolean isLocal() {
        return selection.localData(caller).isPresent();
    }

    /** Returns only by an interrupt. The client of any other cluster than a local swarm finds its server again by itself. */
    void keepRunning() throws InterruptedException {
        var local = selection.localData(caller);
        if (local.isPresent()) {
            keepRunning(local.get());
        }
        Thread.currentThread().join();
    }

    private void keepRunning(DataDirectory data) throws InterruptedException {
        var connected = RunRecord.running(data.runRecord());
        var nextStart = Instant.now();
        var said = "";
        while (true) {
            Thread.sleep(POLL_INTERVAL);
            var run = RunRecord.running(data.runRecord());
            try {
                if (run.isPresent()) {
                    nextStart = Instant.now().plus(START_DELAY);
                    if (!run.equals(connected)) {
                        var api = KubeApi.open(selection.target(caller));
                        connection.reconnect(api, cluster(selection, api));
                        connected = run;
                        said = "";
                    }
                } else if (Instant.now().isAfter(nextStart)) {
                    nextStart = Instant.now().plus(RETRY_INTERVAL);
                    caller.listener().say("The local swarm has stopped, so the console starts it again.");
                    // A question would keep this thread from finding a swarm that another command starts.
                    new JobStart(Caller.of(Listener.SILENT, caller.variables(), caller.directory()), data)
                            .ensureRunning();
                }
            } catch (SwarmException e) {
                if (!said.equals(e.getMessage())) {
                    said = String.valueOf(e.getMessage());
                    caller.listener().warn(said);
                }
            }
        }
    }
}

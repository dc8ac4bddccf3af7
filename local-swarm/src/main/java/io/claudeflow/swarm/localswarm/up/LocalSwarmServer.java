package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.local.LocalCluster;
import io.claudeflow.swarm.localswarm.board.Readiness;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the local cluster in this process, with the definitions and the operator installed. {@link #close} stops it; a signal calls that
 * too.
 */
final class LocalSwarmServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSwarmServer.class);
    private static final Duration STOP = Duration.ofSeconds(15);
    private static final Duration ABANDON = Duration.ofSeconds(20);
    private static final Duration NOTE_WITHIN = Duration.ofSeconds(3);
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(20);

    private final Listener listener;
    private final DataDirectory data;
    private final LocalCluster cluster;
    private final KubeApi api;
    private final Map<String, Long> terms;
    private final @Nullable LocalPrometheus prometheus;
    private volatile boolean closed;

    private LocalSwarmServer(Listener listener, DataDirectory data, LocalCluster cluster, KubeApi api,
            Map<String, Long> terms, @Nullable LocalPrometheus prometheus) {
        this.prometheus = prometheus;
        this.listener = listener;
        this.data = data;
        this.cluster = cluster;
        this.api = api;
        this.terms = Map.copyOf(terms);
    }

    /** Blocks until the cluster is ready for swarms; if that fails, the cluster is stopped. */
    static LocalSwarmServer start(Caller caller, UpRequest request) throws InterruptedException {
        var data = request.data();
        DataFolder.make(data);
        SwarmLog.open(caller, data.log());
        long begin = System.nanoTime();
        var terms = new HashMap<String, Long>();
        var cluster = LocalCluster.start(ClusterConfigs.of(caller, request, api -> new OpenWork(api).clusters()
                .forEach(stored -> terms.put(stored.uid(), Readiness.term(stored)))));
        took("cluster started", begin);
        LocalPrometheus prometheus = null;
        try {
            var api = KubeApi.open(new KubeTarget(data.kubeconfig(), "the API server of this swarm does not answer"));
            // First, so that the operator finds the ConfigMap for the rules at once.
            if (request.monitoring()) {
                prometheus = LocalPrometheus.start(caller, data, api);
            } else {
                LocalPrometheus.remove(api, data);
            }
            new Installation(api, new OperatorManifests()).run();
            took("definitions and operator installed", begin);
            DataFolder.record(data, terms, request.lifetime());
            return new LocalSwarmServer(caller.listener(), data, cluster, api, terms, prometheus);
        } catch (RuntimeException | InterruptedException e) {
            if (prometheus != null) {
                prometheus.close();
            }
            cluster.stop(STOP);
            throw e;
        }
    }

    private static void took(String what, long begin) {
        LOG.atDebug().addKeyValue("ms", Duration.ofNanos(System.nanoTime() - begin).toMillis()).log(what);
    }

    /** Whether it is stopping or has stopped. */
    boolean closed() {
        return closed;
    }

    KubeApi api() {
        return api;
    }

    Map<String, Long> terms() {
        return terms;
    }

    /** Blocks while the cluster runs; fails if it cannot continue. */
    void awaitEnd() {
        cluster.ended().toCompletionStage().toCompletableFuture().join();
    }

    /** Stops pods, controllers and API server, in this order; state is kept. Idempotent. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            if (prometheus != null) {
                prometheus.close();
            }
            noteOpenWork();
            api.close();
            stop();
            DataFolder.forget(data);
        }
    }

    private void noteOpenWork() {
        try {
            var _ = Thread.ofVirtual().start(new OpenWork(api)::awaitInterruptedJobs).join(ANSWERS_WITHIN);
            var _ = Thread.ofVirtual().start(() -> new OpenWork(api).note(data)).join(NOTE_WITHIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the cluster; what does not stop in time ends with the process. */
    private void stop() {
        var stopping = Thread.ofPlatform().daemon().name("stop cluster").start(() -> cluster.stop(STOP));
        try {
            if (!stopping.join(ABANDON)) {
                listener.say("swarm: not everything stopped within " + ABANDON.toSeconds()
                        + " s; what is left ends with this process");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

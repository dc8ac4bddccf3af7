package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.neural.ModelDeclarations;
import io.claudeflow.swarm.operator.mesh.neural.ModelReport;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the wanted models to the neural service: when they change, when the service asks, and every 30 seconds, because the bus may lose
 * messages. Also records the anomalies that the service finds as Events. Any virtual thread.
 */
public final class ModelSync extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ModelSync.class);
    private static final Duration EVERY = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(3);

    private final Bus bus;
    private final SwarmId swarm;
    private final PrimaryResourceCache<SwarmCluster> clusters;
    private final PrimaryResourceCache<SwarmAgent> agents;
    private final EventRecorder events;
    private final ThreadFactory threads;
    private final Runnable changed;
    private volatile Answer last = new Answer(List.of(), Map.of());
    private volatile NeuralReply.@Nullable ModelStatus providers;

    private record Answer(List<DeclaredModel> declared, Map<String, NeuralReply.ModelStatus> states) {}

    /** @param changed called when reports may have changed */
    public ModelSync(Bus bus, SwarmId swarm, PrimaryResourceCache<SwarmCluster> clusters,
            PrimaryResourceCache<SwarmAgent> agents, EventRecorder events, ThreadFactory threads, Runnable changed) {
        this.bus = bus;
        this.swarm = swarm;
        this.clusters = clusters;
        this.agents = agents;
        this.events = events;
        this.threads = threads;
        this.changed = changed;
    }

    public Future<Bus.Registration> listen() {
        return bus.subscribe(NeuralChannels.EVENTS, this::heard);
    }

    /** The state of the models that are wanted now; has them sent if they are others than last time. Does not block. */
    public ModelReport report(SwarmCluster cluster) {
        var wanted = ModelDeclarations.of(cluster, agents.list(swarm.namespace()));
        var answer = last;
        var states = new HashMap<>(answer.states());
        if (!wanted.equals(answer.declared())) {
            wake();
            wanted.stream()
                    .filter(model -> !answer.declared().contains(model))
                    .forEach(model -> states.put(model.name(),
                            new NeuralReply.ModelStatus(NeuralReply.ModelState.LOADING, "")));
        }
        return new ModelReport(cluster, wanted, answer.states().isEmpty() ? Map.of() : states, providers);
    }

    private void heard(NeuralEvent event) {
        if (!event.clusterUid().equals(swarm.clusterUid()) || !running()) {
            return;
        }
        switch (event) {
            case NeuralEvent.ModelsChanged _ -> wake();
            case NeuralEvent.ProviderStatus(_, var status) -> {
                if (!status.equals(providers)) {
                    providers = status;
                    changed.run();
                }
            }
            case NeuralEvent.LoadAnomaly found -> threads.newThread(() -> record(found)).start();
        }
    }

    private void record(NeuralEvent.LoadAnomaly found) {
        var anomaly = found.anomaly();
        var message = String.format(Locale.ROOT, "Metric %s was %.0f at %s, where %.0f was expected (score %.2f of 1).",
                found.metric(), anomaly.value(), found.at().truncatedTo(ChronoUnit.SECONDS),
                Math.max(0, anomaly.expected()), anomaly.score());
        cluster().ifPresent(cluster -> events.warning(cluster, "LoadAnomaly", message));
    }

    private Optional<SwarmCluster> cluster() {
        return clusters.get(swarm.namespace(), swarm.cluster())
                .filter(cluster -> cluster.getSpec().runsNeural());
    }

    @Override
    protected Duration round() {
        boolean answered = cluster().map(this::declare).orElse(true);
        return answered ? EVERY : RETRY;
    }

    private boolean declare(SwarmCluster cluster) {
        var wanted = ModelDeclarations.of(cluster, agents.list(swarm.namespace()));
        var answer = new Answer(wanted,
                bus.avoidingSilentReplicas(NeuralChannels.SERVICE)
                        .request(NeuralChannels.SERVICE,
                                new NeuralCommand.Request(swarm.clusterUid(), new NeuralCommand.DeclareModels(wanted)),
                                TraceContext.unsampled(), RETRY)
                        .map(reply -> ((NeuralReply.Models) reply).models())
                        .onFailure(cause -> LOG.atDebug()
                                .setCause(cause)
                                .log("the neural service was not told its models; it will be"))
                        .otherwise(Map.of())
                        .await());
        if (!answer.equals(last)) {
            last = answer;
            changed.run();
        }
        return !answer.states().isEmpty();
    }
}

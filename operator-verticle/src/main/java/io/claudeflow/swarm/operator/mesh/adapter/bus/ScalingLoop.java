package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.autoscaler.AutoscalerChannels;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.operator.mesh.adapter.kube.AgentUsage;
import io.claudeflow.swarm.operator.mesh.adapter.kube.ScaleWriter;
import io.claudeflow.swarm.operator.mesh.autoscaling.AgentDrain;
import io.claudeflow.swarm.operator.mesh.autoscaling.PendingRepositories;
import io.claudeflow.swarm.operator.mesh.autoscaling.ScalePlan;
import io.claudeflow.swarm.operator.mesh.autoscaling.ScalingState;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerStateCache;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import io.claudeflow.swarm.operator.shared.retry.SyncLoop;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.vertx.core.Future;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the autoscaler, and carries its decision out: every second while there is work, else every five. It runs in the mesh operator that
 * holds the Lease, so there is one writer.
 */
public final class ScalingLoop extends SyncLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ScalingLoop.class);
    private static final Duration BUSY = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final int QUIET_FAILURES = 20;

    private final Bus bus;
    private final SwarmId swarm;
    private final PrimaryResourceCache<SwarmCluster> clusters;
    private final PrimaryResourceCache<SwarmAgent> agents;
    private final LedgerStateCache ledger;
    private final HivemindClient hivemind;
    private final AgentUsage usage;
    private final PendingRepositories repositories;
    private final ScaleWriter writer;
    private int failures;

    public ScalingLoop(Bus bus, SwarmId swarm, PrimaryResourceCache<SwarmCluster> clusters,
            PrimaryResourceCache<SwarmAgent> agents,
            HivemindClient hivemind, LedgerStateCache ledger, AgentUsage usage, PendingRepositories repositories,
            ScaleWriter writer) {
        this.bus = bus;
        this.swarm = swarm;
        this.clusters = clusters;
        this.agents = agents;
        this.ledger = ledger;
        this.hivemind = hivemind;
        this.usage = usage;
        this.repositories = repositories;
        this.writer = writer;
    }

    public Future<Bus.Registration> listen() {
        return bus.subscribe(AutoscalerChannels.LOAD, load -> {
            if (load.sample().mean() > 0) {
                wake();
            }
        });
    }

    @Override
    protected Duration round() {
        try {
            var cluster = clusters.get(swarm.namespace(), swarm.cluster()).filter(swarm::is);
            cluster.filter(one -> !AutoscalingSpec.served(one.getSpec().autoscaling())).ifPresent(writer::clear);
            return cluster.flatMap(one -> ScalingState.of(one, Instant.now())).map(this::attempt).orElse(IDLE);
        } catch (RuntimeException e) {
            if (e instanceof KubernetesClientException refused
                    && refused.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return BUSY;
            }
            LOG.atWarn().setCause(e).log("the swarm was not scaled; trying again");
            return IDLE;
        }
    }

    private Duration attempt(ScalingState state) {
        try {
            var pause = ledger.complete() ? scale(state) : BUSY;
            failures = 0;
            return pause;
        } catch (IllegalArgumentException e) {
            writer.undecided(state, "spec.autoscaling: " + e.getMessage());
            return IDLE;
        } catch (SwarmException e) {
            if (++failures > QUIET_FAILURES) {
                writer.undecided(state, "no decision: " + e.getMessage());
            }
            return BUSY;
        }
    }

    private Duration scale(ScalingState state) {
        var made = AgentKind.COUNTED.among(agents.list(swarm.namespace()), state.cluster());
        var plan = new ScalePlan(state.cluster().getSpec(), made);
        var drain = new AgentDrain(hivemind, state, plan);
        var drained = drain.renew();
        if (drained.isPresent()) {
            writer.retire(state, drained.get());
            return BUSY;
        }
        var connected = ledger.connected();
        Predicate<SwarmAgent> ready = agent -> connected.contains(agent.getMetadata().getUid());
        var policy = state.policy();
        var fleet = new Fleet(state.size(), (int) Math.min(state.size(), made.stream().filter(ready).count()),
                plan.reserves(), 1,
                usage.of(policy, made, ready), plan.firstSizes(policy.max()), state.held(), state.budget());
        var decision = bus
                .request(AutoscalerChannels.EVALUATE,
                        new AutoscalerChannels.Evaluate(swarm.clusterUid(), policy, fleet,
                                repositories.metrics(policy.metrics())),
                        TraceContext.unsampled())
                .await();
        writer.write(state, policy, decision, drain.towards(decision.desired(), ready));
        return decision.desired() == state.size() && fleet.starting() == 0 && made.size() <= state.size() ? IDLE : BUSY;
    }
}

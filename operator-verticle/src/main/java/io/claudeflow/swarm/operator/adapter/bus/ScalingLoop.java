package io.claudeflow.swarm.operator.adapter.bus;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingStatus;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.autoscaler.AutoscalerChannels;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.operator.adapter.kube.AgentUsage;
import io.claudeflow.swarm.operator.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.adapter.kube.ScaleWriter;
import io.claudeflow.swarm.operator.autoscaling.ScalePlan;
import io.claudeflow.swarm.operator.autoscaling.ScalingPolicies;
import io.claudeflow.swarm.operator.autoscaling.ScalingState;
import io.claudeflow.swarm.operator.identity.Owner;
import io.claudeflow.swarm.operator.ledger.LedgerStateCache;
import io.claudeflow.swarm.operator.ledger.SwarmId;
import io.claudeflow.swarm.operator.retry.SyncLoop;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.vertx.core.Future;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the autoscaler, and carries its decision out: every second while there is work, else every five. It runs in the mesh operator that
 * holds the Lease, so there is one writer.
 */
public final class ScalingLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ScalingLoop.class);
    private static final Duration BUSY = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final int QUIET_FAILURES = 20;
    /** Renewed in each round, so agents soon work again if the load returns. */
    private static final Duration DRAINING = Duration.ofSeconds(3);
    /** Renewed until the cluster operator has deleted them; enough for their pods to follow. */
    private static final Duration RETIRING = Duration.ofMinutes(1);

    private final Bus bus;
    private final SwarmId swarm;
    private final PrimaryResourceCache<SwarmCluster> clusters;
    private final PrimaryResourceCache<SwarmAgent> agents;
    private final LedgerStateCache ledger;
    private final HivemindLeader hivemind;
    private final AgentUsage usage;
    private final ScaleWriter writer;
    private final SyncLoop loop = new SyncLoop(this::round);
    private Bus.@Nullable Registration subscription;
    private int failures;

    public ScalingLoop(Bus bus, SwarmId swarm, PrimaryResourceCache<SwarmCluster> clusters,
            PrimaryResourceCache<SwarmAgent> agents,
            LedgerStateCache ledger, AgentUsage usage, ScaleWriter writer) {
        this.bus = bus;
        this.swarm = swarm;
        this.clusters = clusters;
        this.agents = agents;
        this.ledger = ledger;
        this.hivemind = new HivemindLeader(bus, swarm.clusterUid());
        this.usage = usage;
        this.writer = writer;
    }

    public Future<Void> listen() {
        return bus.subscribe(AutoscalerChannels.LOAD, load -> {
            if (load.sample().mean() > 0) {
                loop.wake();
            }
        }).onSuccess(made -> subscription = made).compose(_ -> hivemind.start());
    }

    public Future<Void> silence() {
        return subscription == null ? Future.succeededFuture() : subscription.end().eventually(hivemind::stop);
    }

    /** The caches must be complete. */
    public void start(ThreadFactory threads) {
        loop.start(threads);
    }

    private Duration round() {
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
        var made = agents.list(swarm.namespace())
                .stream()
                .filter(agent -> Owner.controls(state.cluster(), agent) && !agent.isMarkedForDeletion())
                .toList();
        var ready = among(ledger.connected());
        var policy = ScalingPolicies.of(state.spec());
        var plan = new ScalePlan(state.cluster().getSpec(), made);
        var fleet = new Fleet(state.size(), (int) Math.min(state.size(), made.stream().filter(ready).count()),
                plan.reserves(), 1,
                usage.of(policy, made, ready), plan.firstSizes(), state.held(), state.budget());
        var decision = bus
                .request(AutoscalerChannels.EVALUATE,
                        new AutoscalerChannels.Evaluate(swarm.clusterUid(), policy, fleet), TraceContext.unsampled())
                .await();
        if (made.size() > state.size()) {
            var retiring = state.scale().retiring();
            cordon(made.stream().filter(agent -> retiring.contains(agent.getMetadata().getName())).toList(), RETIRING);
        }
        // The agents that the last change retires have to be gone before the next one names others.
        boolean stays = decision.desired() == state.size() || made.size() > state.size();
        writer.write(state, policy, decision,
                stays
                        ? state.scale()
                        : drain(state, plan, decision.desired(), ready));
        return decision.desired() == state.size() && fleet.starting() == 0 ? IDLE : BUSY;
    }

    private AutoscalingStatus.ScaleStatus drain(ScalingState state, ScalePlan plan, int desired,
            Predicate<SwarmAgent> ready) {
        var idle = cordon(List.of(), DRAINING);
        var surplus = plan.surplus(desired, Comparator.comparing(idle::test).thenComparing(ready.negate()::test));
        // Idle ones go on working until the ratios let them go.
        cordon(surplus.stream().filter(idle.negate()).toList(), DRAINING);
        var drained = surplus.stream().filter(idle).toList();
        int size = plan.reachable(state.size(), desired, drained);
        var retiring = plan.surplus(size, Comparator.comparing(among(uids(drained))::test));
        if (size == state.size() || !retiring.stream().allMatch(cordon(retiring, RETIRING))) {
            return state.scale();
        }
        return new AutoscalingStatus.ScaleStatus(size, state.cluster().getMetadata().getGeneration() + 1,
                retiring.stream().map(agent -> agent.getMetadata().getName()).toList(), null);
    }

    /** Returns which agents are idle. */
    private Predicate<SwarmAgent> cordon(List<SwarmAgent> some, Duration lifetime) {
        return among(
                hivemind.ask(new HivemindCommand.CordonAgents(uids(some), lifetime), HivemindReply.BusyAgents.class)
                        .await()
                        .agentUids())
                .negate();
    }

    private static Set<String> uids(List<SwarmAgent> some) {
        return some.stream().map(agent -> agent.getMetadata().getUid()).collect(Collectors.toUnmodifiableSet());
    }

    private static Predicate<SwarmAgent> among(Set<String> uids) {
        return agent -> uids.contains(agent.getMetadata().getUid());
    }

    @Override
    public void close() {
        loop.close();
    }
}

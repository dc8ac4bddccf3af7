package io.claudeflow.swarm.operator.mesh.adapter.kube;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.mesh.autoscaler.Fleet;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import io.claudeflow.swarm.operator.mesh.adapter.kube.MetricsApi.Measurement;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.identity.AgentPodParts;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the agents' processor time and memory from metrics.k8s.io, at most every 15 s. One thread. */
public final class AgentUsage {
    private static final Logger LOG = LoggerFactory.getLogger(AgentUsage.class);
    private static final long EVERY = Duration.ofSeconds(15).toNanos();

    private final MetricsApi api;
    private volatile Map<String, Measurement> pods = Map.of();
    private @Nullable Thread reader;
    private long read;

    public AgentUsage(KubernetesClient client, SwarmId swarm) {
        api = new MetricsApi(client, swarm);
    }

    /** From the last answer. Asks in the background, because a metrics server that hangs must not hold up the other metrics. */
    public Map<String, Fleet.Usage> of(ScalingPolicy policy, List<SwarmAgent> agents, Predicate<SwarmAgent> ready) {
        var resources = policy.metrics()
                .stream()
                .map(ScalingPolicy.Metric::name)
                .filter(Set.of("cpu", "memory")::contains)
                .distinct()
                .toList();
        if (!resources.isEmpty() && (reader == null || System.nanoTime() - read > EVERY)) {
            if (reader != null && reader.isAlive()) {
                pods = Map.of();
            } else {
                read = System.nanoTime();
                reader = Thread.startVirtualThread(this::read);
            }
        }
        return resources.stream()
                .collect(Collectors.toMap(resource -> resource, resource -> usage(resource, agents, ready, pods)));
    }

    private void read() {
        try {
            pods = api.agents();
        } catch (KubernetesClientException e) {
            pods = Map.of();
            LOG.atDebug().setCause(e).log("no usage of agents");
        }
    }

    private static Fleet.Usage usage(String resource, List<SwarmAgent> agents, Predicate<SwarmAgent> ready,
            Map<String, Measurement> pods) {
        var measured = ready.and(agent -> settled(agent, pods.get(agent.getMetadata().getName())));
        double used = agents.stream()
                .filter(measured)
                .mapToDouble(agent -> amount(Objects.requireNonNull(pods.get(agent.getMetadata().getName())).usage(),
                        resource))
                .sum();
        return new Fleet.Usage(used, group(agents, measured, resource), group(agents, ready.negate(), resource),
                group(agents, ready.and(measured.negate()), resource));
    }

    /** A measurement from before the agent was connected is of its start, and would order more agents that start. */
    private static boolean settled(SwarmAgent agent, @Nullable Measurement pod) {
        return pod != null && agent.getStatus() != null && Conditions
                .find(agent.getStatus().conditions(), ConditionCatalog.READY)
                .filter(ready -> ready.getStatus().equals("True") && Instant.parse(ready.getLastTransitionTime())
                        .isBefore(pod.since()))
                .isPresent();
    }

    private static Fleet.Group group(List<SwarmAgent> agents, Predicate<SwarmAgent> which, String resource) {
        var requests = agents.stream()
                .filter(which)
                .mapToDouble(agent -> amount(AgentPodParts.requirements(agent.getSpec().resources()).getRequests(),
                        resource))
                .summaryStatistics();
        return new Fleet.Group((int) requests.getCount(), requests.getSum());
    }

    private static double amount(Map<String, Quantity> quantities, String resource) {
        return quantities.getOrDefault(resource, new Quantity("0")).getNumericalAmount().doubleValue();
    }
}

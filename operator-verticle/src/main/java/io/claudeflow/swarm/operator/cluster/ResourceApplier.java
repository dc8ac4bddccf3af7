package io.claudeflow.swarm.operator.cluster;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.operator.cluster.resources.AccessObjects;
import io.claudeflow.swarm.operator.cluster.resources.ManualScaling;
import io.claudeflow.swarm.operator.cluster.resources.MemoryKeys;
import io.claudeflow.swarm.operator.cluster.resources.MemoryObjects;
import io.claudeflow.swarm.operator.cluster.rollout.OutdatedPods;
import io.claudeflow.swarm.operator.cluster.status.ApplyFailure;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.adapter.kube.DesiredStateCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ServerSideApply;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the desired objects of a SwarmCluster concurrently; those that create pods come after those that the pods mount. One instance per
 * reconciliation.
 */
final class ResourceApplier {
    private static final int MAX_CONFLICTS = 5;

    private final SwarmCluster cluster;
    private final ClusterCaches cache;
    private final PrimaryResourceCache<SwarmAgent> agents;
    private final DesiredStateCache settled;
    private final EventRecorder events;
    private final Context<SwarmCluster> context;
    private final ConcurrentLinkedQueue<ApplyFailure> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger agentsMade = new AtomicInteger();

    ResourceApplier(SwarmCluster cluster, ClusterCaches cache, PrimaryResourceCache<SwarmAgent> agents,
            DesiredStateCache settled, EventRecorder events, Context<SwarmCluster> context) {
        this.cluster = cluster;
        this.cache = cache;
        this.agents = agents;
        this.settled = settled;
        this.events = events;
        this.context = context;
    }

    /** Applies all objects; false when the namespace is terminating. */
    boolean applyAll(List<HasMetadata> mesh, List<HasMetadata> wantedAgents) {
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        var first = new ArrayList<Callable<Boolean>>();
        first.add(() -> secret(RandomSecret.peer(names)));
        if (MemoryObjects.wanted(cluster.getSpec())) {
            first.add(() -> secret(RandomSecret.memory(names.memory())));
            if (MemoryKeys.made(cluster.getSpec())) {
                first.add(() -> secret(RandomSecret.memoryKey(names, BackupSettings.of(cluster).enabled())));
            }
        }
        mesh.stream().filter(object -> !later(object)).forEach(object -> first.add(() -> one(object)));
        if (!all(first)) {
            return false;
        }
        return all(Stream.concat(
                mesh.stream()
                        .filter(ResourceApplier::later)
                        .<Callable<Boolean>>map(object -> () -> one(object)),
                wantedAgents.stream().<Callable<Boolean>>map(agent -> () -> agent(agent))).toList());
    }

    /** Desired objects that could not be applied. */
    List<ApplyFailure> failures() {
        return List.copyOf(failures);
    }

    /** Number of agents created. */
    int agentsMade() {
        return agentsMade.get();
    }

    /** Objects for the second round: those that create pods, and RoleBindings to a Role of the first round. */
    private static boolean later(HasMetadata object) {
        return object instanceof Deployment || object instanceof StatefulSet || object instanceof RoleBinding binding
                && !binding.getRoleRef().getKind().equals(AccessObjects.CLUSTER_ROLE);
    }

    private boolean all(List<Callable<Boolean>> steps) {
        try {
            boolean open = true;
            for (var step : context.getWorkflowExecutorService().invokeAll(steps)) {
                open &= step.get();
            }
            return open;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    private boolean secret(RandomSecret secret) {
        return note(secret.apply(cluster, context.getClient()), "Secret", secret.name());
    }

    private boolean one(HasMetadata object) {
        var meta = object.getMetadata();
        HasMetadata cached = cache.get(object.getClass(), meta.getNamespace(), meta.getName());
        var answer = apply(object, cached);
        if (answer instanceof ApplyResult.Written<HasMetadata> written) {
            cache.written(written.object(), cached);
        }
        return note(answer, object.getKind(), meta.getName());
    }

    private ApplyResult<HasMetadata> apply(HasMetadata object, @Nullable HasMetadata cached) {
        var actual = cached;
        if (object instanceof StatefulSet desired && cached instanceof StatefulSet made && Owner.controls(cluster, made)
                && OutdatedPods.leftToOperator(desired) && !OutdatedPods.leftToOperator(made)) {
            try {
                actual = Rollouts.takeOver(made, context.getClient());
            } catch (KubernetesClientException e) {
                return ApplyResult.of(e);
            }
        }
        return applyScaled(object, actual, 0);
    }

    private ApplyResult<HasMetadata> applyScaled(HasMetadata object, @Nullable HasMetadata actual, int conflicts) {
        try {
            var answer = ServerSideApply.apply(ManualScaling.toApply(cluster.getSpec(), object, actual), actual,
                    cluster, settled, context);
            if (answer instanceof ApplyResult.Written<HasMetadata> written) {
                ManualScaling.undone(cluster.getSpec(), actual, written.object())
                        .ifPresent(message -> events.warning(cluster, "ScalingUndone", message));
            }
            return answer;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || conflicts == MAX_CONFLICTS) {
                throw e;
            }
            return applyScaled(object, context.getClient().resource(object).get(), conflicts + 1);
        }
    }

    private boolean agent(HasMetadata agent) {
        var meta = agent.getMetadata();
        @Nullable
        HasMetadata cached = agents.get(meta.getNamespace(), meta.getName()).orElse(null);
        var answer = ServerSideApply.apply(agent, cached, cluster, settled, context);
        if (cached == null && answer instanceof ApplyResult.Written) {
            agentsMade.incrementAndGet();
        }
        return note(answer, agent.getKind(), meta.getName());
    }

    /** Records a failure; false when the namespace is terminating. */
    private boolean note(ApplyResult<?> answer, String kind, String name) {
        ApplyFailure.of(answer, kind, name).ifPresent(failures::add);
        return !(answer instanceof ApplyResult.Ending);
    }
}

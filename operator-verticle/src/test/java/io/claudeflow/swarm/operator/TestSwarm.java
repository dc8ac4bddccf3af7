package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.mesh.ledger.StatusWriteThrottle;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.ledger.TestLedger;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A SwarmCluster in its own namespace of the embedded API, and what the mesh operator's reconcilers depend on. Tests call the reconcilers
 * themselves and set the time, so that nothing happens by itself.
 */
public final class TestSwarm implements AutoCloseable {
    public static final String NAME = "c";

    public final KubernetesClient client = EmbeddedApi.client();
    public final String namespace = EmbeddedApi.namespace();
    public final SwarmId id;
    public final TestLedger ledger;
    public final AtomicLong nanos = new AtomicLong();
    public final Clock clock;
    public final ThreadFactory threads = Thread.ofVirtual().factory();
    public final EventRecorder eventRecorder = new EventRecorder(client, Labels.MESH_OPERATOR, "test", threads);
    public final PrimaryResourceCache<SwarmCluster> clusters = cache(SwarmCluster.class);
    public final PrimaryResourceCache<SwarmAgent> agents = cache(SwarmAgent.class);
    public final StatusWriteThrottle pacing = new StatusWriteThrottle(Duration.ZERO, Duration.ofSeconds(1), nanos::get);

    /** @param spec of the SwarmCluster, in YAML */
    public TestSwarm(String spec) {
        var begin = Instant.now();
        clock = ((InstantSource) () -> begin.plusNanos(nanos.get())).withZone(ZoneOffset.UTC);
        var cluster = apply(SwarmCluster.class, NAME, spec);
        id = new SwarmId(namespace, NAME, cluster.getMetadata().getUid(), "");
        ledger = new TestLedger(id, nanos::get);
        account();
    }

    /** Creates the ServiceAccount of the agents, without which the API refuses their pods. */
    public void account() {
        client.resource(new ServiceAccountBuilder().withNewMetadata()
                .withName(new SwarmId(namespace, NAME, "", "").names().agentAccount())
                .withNamespace(namespace)
                .endMetadata()
                .build()).create();
    }

    /** A cache that is never behind the API. */
    public <T extends HasMetadata> PrimaryResourceCache<T> cache(Class<T> kind) {
        var cache = new PrimaryResourceCache<>(kind, _ -> "");
        cache.source(new EventSourceContext<>(new ApiReader<>(client, kind), null, client, kind)).start();
        return cache;
    }

    /** Applies a custom resource as a user does; {@code spec} is YAML. */
    public <T extends HasMetadata> T apply(Class<T> kind, String name, String spec) {
        return client.resource(client.getKubernetesSerialization().unmarshal("""
                apiVersion: swarm.claudeflow.io/v1alpha1
                kind: %s
                metadata: {name: %s, namespace: %s}
                spec: %s
                """.formatted(kind.getSimpleName(), name, namespace, spec), kind)).serverSideApply();
    }

    /** The resource as it is now. */
    public <T extends HasMetadata> T now(T resource) {
        return client.resource(resource).get();
    }

    /** Deletes an object that a finalizer keeps for now. */
    public void beginDeletion(HasMetadata object) {
        client.resource(object).edit(there -> {
            there.addFinalizer("example.com/wait");
            return there;
        });
        client.resource(object).delete();
    }

    public void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    /** Reconciles the resource as it is now; if it is gone, as it was. */
    public <T extends HasMetadata> UpdateControl<T> reconcile(Reconciler<T> reconciler, T resource) {
        var there = now(resource);
        return there == null ? reconcile(reconciler, resource, true) : reconcile(reconciler, there, false);
    }

    /** Reconciles the deletion of a resource, even if another one has its name by now. */
    public <T extends HasMetadata> void reconcileDeleted(Reconciler<T> reconciler, T resource) {
        reconcile(reconciler, resource, true);
    }

    /** Reconciles the resource as a cache has it that is behind the API. */
    public <T extends HasMetadata> UpdateControl<T> reconcileOutdated(Reconciler<T> reconciler, T resource) {
        return reconcile(reconciler, resource, false);
    }

    private <T extends HasMetadata> UpdateControl<T> reconcile(Reconciler<T> reconciler, T resource, boolean deleted) {
        try {
            return reconciler.reconcile(resource, context(deleted));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Context of a reconciliation. */
    public <T extends HasMetadata> Context<T> context() {
        return context(false);
    }

    @SuppressWarnings("unchecked") // The proxy has no type arguments.
    private <T extends HasMetadata> Context<T> context(boolean deleted) {
        return (Context<T>) Proxy.newProxyInstance(Context.class.getClassLoader(), new Class<?>[]{Context.class},
                (_, method, _) -> switch (method.getName()) {
                    case "getClient" -> client;
                    case "isPrimaryResourceDeleted" -> deleted;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    @Override
    public void close() {
        eventRecorder.close();
    }
}

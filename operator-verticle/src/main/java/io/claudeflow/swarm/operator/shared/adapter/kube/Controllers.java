package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Configures and runs JOSDK: bounded virtual threads, server-side apply, endless retries with a short first interval. */
public final class Controllers {
    private static final int THREADS = 64;
    /** For the first list of a kind, which may have hundreds of thousands of objects. */
    static final Duration CACHE_SYNC = Duration.ofMinutes(10);
    private static final Duration TERMINATION = Duration.ofSeconds(5);
    private static final long DELETION_RETRY_SECONDS = 3;

    /** Runs the reconciliations. Work that arrives after the stop is dropped, because the next start reconciles everything. */
    private final ThreadPoolExecutor reconciling;
    private final ScheduledExecutorService retries;
    private final Operator operator;
    /** By the name of their controller. */
    private final Map<String, ReplacementAwareReconciler<?>> reconcilers = new ConcurrentHashMap<>();
    private final String fieldManager;
    private final @Nullable String namespace;

    /**
     * Creates controllers that do not run yet.
     *
     * @param namespace the one namespace to watch, or null for all
     * @param threads creates the reconciling threads
     * @param lost called when an informer has stopped for good; only a restart helps then
     */
    public Controllers(KubernetesClient client, String fieldManager, @Nullable String namespace,
            ThreadFactory threads, Consumer<Throwable> lost) {
        this.fieldManager = fieldManager;
        this.namespace = namespace;
        this.reconciling = new ThreadPoolExecutor(THREADS, THREADS, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                threads, new ThreadPoolExecutor.DiscardPolicy());
        reconciling.allowCoreThreadTimeOut(true);
        this.retries = new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
        this.operator = new Operator(config -> config.withKubernetesClient(client)
                .withCloseClientOnStop(false)
                .checkingCRDAndValidateLocalModel(false)
                .withUseSSAToPatchPrimaryResource(true)
                .withExecutorService(reconciling)
                .withWorkflowExecutorService(Executors.newThreadPerTaskExecutor(threads))
                .withMetrics(new CleanupListener())
                .withCacheSyncTimeout(CACHE_SYNC)
                .withReconciliationTerminationTimeout(TERMINATION)
                .withInformerStoppedHandler((informer, cause) -> {
                    if (cause != null) {
                        lost.accept(cause);
                    }
                }));
    }

    /** Adds a controller that is reconciled on every event of its primary resources, deletions included. */
    public <P extends HasMetadata> Controllers add(Reconciler<P> reconciler) {
        var config = ControllerConfigurationOverrider
                .override(operator.getConfigurationService().getConfigurationFor(reconciler));
        config.withFieldManager(fieldManager)
                .withGenerationAware(false)
                .withInformerListLimit(KubernetesClients.PAGE)
                .withTriggerReconcilerOnAllEvents(true)
                .withRetry(new GenericRetry().setInitialInterval(200)
                        .setIntervalMultiplier(2)
                        .setMaxInterval(10_000)
                        .withoutMaxAttempts());
        if (config.build().getResourceClass().equals(SwarmTask.class)) {
            config.withItemStore(TaskOutlines.store()).withInformerListLimit(TaskOutlines.PAGE);
        }
        if (namespace == null) {
            config.watchingAllNamespaces();
        } else {
            config.settingNamespaces(Set.of(namespace));
        }
        var wrapped = new ReplacementAwareReconciler<>(reconciler);
        var controller = (Controller<P>) operator.register(wrapped, config.build());
        wrapped.registeredAs(controller);
        reconcilers.put(controller.getConfiguration().getName(), wrapped);
        return this;
    }

    /** Blocks until all caches are synced; reconciliation has begun by then. */
    public void start() {
        operator.start();
        var _ = retries.scheduleWithFixedDelay(
                () -> reconcilers.values().forEach(ReplacementAwareReconciler::retryDeletions), DELETION_RETRY_SECONDS,
                DELETION_RETRY_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Blocks until running reconciliations are done, at most 5 s. The caches stop last: a reconciliation with empty caches
     * would create everything anew.
     */
    public void stop() {
        retries.shutdown();
        reconciling.getQueue().clear();
        reconciling.shutdown();
        try {
            if (!reconciling.awaitTermination(TERMINATION.toMillis(), TimeUnit.MILLISECONDS)) {
                reconciling.shutdownNow();
            }
        } catch (InterruptedException e) {
            reconciling.shutdownNow();
            Thread.currentThread().interrupt();
        }
        operator.stop();
    }

    /** Whether every informer is watching. */
    public boolean healthy() {
        return operator.getRuntimeInfo().allEventSourcesAreHealthy();
    }

    /** The SDK tells only its metrics when it has discarded the events of a deleted object's name. */
    private final class CleanupListener implements Metrics {
        @Override
        public void cleanupDone(ResourceID id, Map<String, Object> metadata) {
            var controller = String.valueOf(metadata.get(Constants.CONTROLLER_NAME));
            Objects.requireNonNull(reconcilers.get(controller), controller).queueIfPresent(id);
        }
    }
}

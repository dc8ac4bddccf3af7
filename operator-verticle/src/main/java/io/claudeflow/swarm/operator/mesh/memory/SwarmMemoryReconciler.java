package io.claudeflow.swarm.operator.mesh.memory;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.api.v1alpha1.memory.SwarmMemoryStatus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.memory.DeclaredEntry;
import io.claudeflow.swarm.mesh.memory.MemoryCommand.KeepEntry;
import io.claudeflow.swarm.operator.mesh.ledger.DrainState;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReadAfterWriteCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.reference.ClusterIdentity;
import io.claudeflow.swarm.operator.shared.reference.ClusterResolution;
import io.claudeflow.swarm.operator.shared.reference.MemoryBinding;
import io.claudeflow.swarm.operator.shared.retry.RetryDelay;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reconciles SwarmMemories for the mesh operator: writes their entries to the shared memory and reports the result in their status. */
public final class SwarmMemoryReconciler implements Reconciler<SwarmMemory> {
    /** How often an entry is checked and, if it is missing, written again. */
    private static final Duration CHECK = Duration.ofSeconds(30);
    /** Errors of the memory itself, not of the entry: it is unavailable or overloaded. */
    private static final Set<ErrorCode> AWAY = Set.of(ErrorCode.UNAVAILABLE, ErrorCode.INDETERMINATE,
            ErrorCode.EXHAUSTED);

    /** Reasons that are recorded as a normal Event, not as a warning. */
    private static final Set<String> GOOD = Set.of(ConditionCatalog.STORED, ConditionCatalog.EXPIRED);

    private final SwarmMemoryParts parts;
    private final MemoryBinding binding = new MemoryBinding();
    private final ReadAfterWriteCache<SwarmMemory> latest = new ReadAfterWriteCache<>();
    private final StatusWriter<SwarmMemory, SwarmMemoryStatus> status = new StatusWriter<>(SwarmMemory::new,
            Labels.MESH_OPERATOR, latest);
    private final RetryDelay pauses;

    public SwarmMemoryReconciler(SwarmMemoryParts parts) {
        this(parts, System::nanoTime);
    }

    SwarmMemoryReconciler(SwarmMemoryParts parts, LongSupplier nanoTime) {
        this.parts = parts;
        this.pauses = new RetryDelay(nanoTime);
    }

    @Override
    public List<EventSource<?, SwarmMemory>> prepareEventSources(EventSourceContext<SwarmMemory> context) {
        var primaries = context.getPrimaryCache();
        return List.of(parts.view().source(context), parts.signals().source(context),
                parts.clusters().triggering(_ -> primaries.keys().collect(Collectors.toUnmodifiableSet())));
    }

    @Override
    public UpdateControl<SwarmMemory> reconcile(SwarmMemory cached, Context<SwarmMemory> context) {
        if (context.isPrimaryResourceDeleted() || cached.isMarkedForDeletion()) {
            latest.forget(cached);
            pauses.end(cached.getMetadata().getUid());
            parts.entrySync().deleted();
            return UpdateControl.noUpdate();
        }
        var memory = latest.of(cached);
        var present = parts.clusters().list(parts.swarm().namespace());
        var resolution = ClusterResolution.of(binding.clusterRef(memory), binding.boundUid(memory),
                present.stream().map(ClusterIdentity::of).toList());
        if (!(resolution instanceof ClusterResolution.Taken taken) || !parts.swarm().is(taken.cluster())) {
            return UpdateControl.noUpdate();
        }
        if (parts.drain().over() && binding.boundUid(memory) != null) {
            status.writeOnVersion(memory, binding.unbound(memory, parts.clock().instant()), context);
        } else if (!taken.cluster().ending()) {
            return store(memory, present.stream().filter(parts.swarm()::is).findFirst().orElseThrow(), context);
        }
        return UpdateControl.noUpdate();
    }

    private UpdateControl<SwarmMemory> store(SwarmMemory memory, SwarmCluster cluster, Context<SwarmMemory> context) {
        var now = parts.clock().instant();
        return switch (MemoryPlan.of(memory, cluster, now)) {
            case MemoryPlan.Leave(var ready) -> {
                write(memory, MemoryStatus.missing(memory, cluster, ready, now), context);
                yield UpdateControl.noUpdate();
            }
            case MemoryPlan.Keep(var entry) -> UpdateControl.<SwarmMemory>noUpdate()
                    .rescheduleAfter(keep(memory, cluster, entry, now, context));
        };
    }

    /** Writes the entry and the status; returns when to reconcile again. */
    private Duration keep(SwarmMemory memory, SwarmCluster cluster, DeclaredEntry entry, Instant now,
            Context<SwarmMemory> context) {
        var meta = memory.getMetadata();
        try {
            var kept = parts.entrySync().keep(new KeepEntry(meta.getUid(), meta.getName(), entry));
            write(memory, MemoryStatus.kept(memory, cluster, entry, kept, now), context);
            pauses.end(meta.getUid());
            return next(entry.expires(), now);
        } catch (SwarmException e) {
            write(memory, MemoryStatus.missing(memory, cluster, failure(e, cluster), now), context);
            return pauses.next(meta.getUid());
        }
    }

    private static Duration next(@Nullable Instant expires, Instant now) {
        return expires == null || expires.isAfter(now.plus(CHECK))
                ? CHECK
                : Duration.between(now, expires).plusMillis(1);
    }

    private static ConditionState failure(SwarmException cause, SwarmCluster cluster) {
        return AWAY.contains(cause.code())
                ? ConditionState.no(ConditionCatalog.READY, ConditionCatalog.MEMORY_UNAVAILABLE,
                        "The memory does not answer (" + cause.getMessage() + "); see the condition MemoryReady of"
                                + " SwarmCluster '" + cluster.getMetadata().getName() + "'.")
                : ConditionState.no(ConditionCatalog.READY, ConditionCatalog.REFUSED, cause.getMessage() + ".");
    }

    private void write(SwarmMemory memory, SwarmMemoryStatus desired, Context<SwarmMemory> context) {
        if (!desired.equals(memory.getStatus()) && status.writeOnVersion(memory, desired, context)) {
            record(memory, desired);
        }
    }

    /** Records an Event when the reason of the Ready condition has changed. */
    private void record(SwarmMemory memory, SwarmMemoryStatus now) {
        var ready = Conditions.find(now.conditions(), ConditionCatalog.READY).orElseThrow();
        var before = Conditions.find(binding.conditions(memory), ConditionCatalog.READY);
        if (before.filter(known -> known.getReason().equals(ready.getReason())).isPresent()) {
            return;
        }
        if (GOOD.contains(ready.getReason())) {
            parts.eventRecorder().normal(memory, ready.getReason(), ready.getMessage());
        } else {
            parts.eventRecorder().warning(memory, ready.getReason(), ready.getMessage());
        }
    }

    /** Dependencies of the reconciler. */
    public record SwarmMemoryParts(SwarmId swarm, PrimaryResourceCache<SwarmCluster> clusters,
            PrimaryResourceCache<SwarmMemory> view,
            ReconcileTriggers<SwarmMemory> signals, MemoryEntrySync entrySync, DrainState drain,
            EventRecorder eventRecorder,
            Clock clock) {}
}

package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.CancelTask;
import io.claudeflow.swarm.mesh.hivemind.TaskPlacement;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.operator.mesh.job.JobImage;
import io.claudeflow.swarm.operator.mesh.job.JobNames;
import io.claudeflow.swarm.operator.mesh.schedule.Schedules;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReadAfterWriteCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.StatusWriter;
import io.claudeflow.swarm.operator.shared.adapter.kube.TaskOutlines;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.reference.TaskBinding;
import io.claudeflow.swarm.operator.shared.retry.RetryDelay;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reconciles SwarmTasks for the mesh operator: submits them to the ledger and writes the ledger's state to their status. */
public final class SwarmTaskReconciler implements Reconciler<SwarmTask> {
    /** Shortest interval at which the reason why a task waits is read again; the intervals grow. */
    private static final Duration MIN_POLL_INTERVAL = Duration.ofSeconds(1);

    private final SwarmTaskParts parts;
    private final TaskBinding binding = new TaskBinding();
    private final TaskEvents news;
    private final JobResults results;
    private final TaskExpiry expiry;
    private final Schedules schedules;
    private final PlacementReasons reasons;
    private final ReadAfterWriteCache<SwarmTask> latest = new ReadAfterWriteCache<>();
    private final StatusWriter<SwarmTask, SwarmTaskStatus> status = new StatusWriter<>(SwarmTask::new,
            Labels.MESH_OPERATOR, latest);
    private final TaskSender sender;
    private final TaskDelivery delivery;
    private final TemplateReconciler templates;
    /** Backoff for failures that end without an event: a full volume, a Job that cannot be created. */
    private final RetryDelay pauses;

    public SwarmTaskReconciler(SwarmTaskParts parts) {
        this(parts, System::nanoTime);
    }

    SwarmTaskReconciler(SwarmTaskParts parts, LongSupplier nanoTime) {
        this.parts = parts;
        this.news = new TaskEvents(parts.eventRecorder());
        this.reasons = new PlacementReasons(parts.hivemind(), nanoTime);
        this.pauses = new RetryDelay(nanoTime);
        this.delivery = new TaskDelivery(parts, status);
        this.sender = new TaskSender(parts, status, pauses, delivery);
        this.schedules = new Schedules(parts.view(), parts.signals(), parts.eventRecorder());
        this.results = new JobResults(parts);
        this.expiry = new TaskExpiry(parts, schedules);
        this.templates = new TemplateReconciler(parts, status, schedules);
    }

    @Override
    public List<EventSource<?, SwarmTask>> prepareEventSources(EventSourceContext<SwarmTask> context) {
        var primaries = context.getPrimaryCache();
        var sources = new ArrayList<EventSource<?, SwarmTask>>(parts.jobs().sources(context));
        sources.add(parts.view().source(context));
        sources.add(parts.signals().source(context));
        sources.add(parts.clusters().triggering(_ -> primaries.keys().collect(Collectors.toUnmodifiableSet())));
        return sources;
    }

    @Override
    public UpdateControl<SwarmTask> reconcile(SwarmTask cached, Context<SwarmTask> context) {
        if (context.isPrimaryResourceDeleted() || cached.isMarkedForDeletion()) {
            latest.forget(cached);
            schedules.runEnded(cached);
            parts.issues().forget(cached);
            return restoredSince(cached) ? UpdateControl.noUpdate() : deleted(cached);
        }
        var task = latest.of(cached);
        var state = parts.states().get(task.ledgerUid()).orElse(null);
        if (state == null && parts.full() && !parts.drain().over() && TaskSubmission.awaitsRoom(task)) {
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(pauses.next(task.ledgerUid()));
        }
        return (needsWhole(task, state) ? TaskOutlines.whole(task, context.getClient()) : Optional.of(task))
                .filter(read -> read.ledgerUid().equals(task.ledgerUid()))
                .map(read -> reconcile(read, state, context))
                .orElseGet(UpdateControl::noUpdate);
    }

    /** Whether the spec may be passed on, or a final status written. For all else the cached outline is enough. */
    private boolean needsWhole(SwarmTask task, @Nullable TaskState state) {
        if (binding.ended(task)) {
            return TaskRerun.wanted(task) || !TaskStatus.observed(task) || templates.reopens(task)
                    || parts.succession().inherits(task, state != null, false);
        }
        return mine(task)
                .filter(cluster -> state == null || state.phase().terminal() || TemplateReconciler.isTemplate(task)
                        || task.getMetadata().getGeneration() > state.generation()
                        || JobImage.place(task.getSpec(), cluster.getSpec().executor(), parts.images()).job())
                .isPresent();
    }

    private UpdateControl<SwarmTask> reconcile(SwarmTask task, @Nullable TaskState state, Context<SwarmTask> context) {
        if (parts.restoring().getAsBoolean()) {
            return awaitRestore(task, context);
        }
        if (binding.ended(task) && parts.succession().inherits(task, state != null, TaskRerun.wanted(task))) {
            status.writeOnVersion(task, parts.restoredStatus().inherited(task), context);
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(MIN_POLL_INTERVAL);
        }
        if (binding.ended(task) && TaskDelivery.repeats(task, state) && mine(task).isPresent()) {
            delivery.repeat(task, state, context);
            return UpdateControl.noUpdate();
        }
        if (binding.ended(task) && !TaskRerun.begun(task, state) && !templates.reopens(task)) {
            return TaskRerun.wanted(task) && parts.swarm().clusterUid().equals(binding.boundUid(task))
                    ? rerun(task, state, context)
                    : ended(task, state, context);
        }
        var cluster = mine(task);
        if (cluster.isEmpty()) {
            return UpdateControl.noUpdate();
        }
        if (cluster.get().isMarkedForDeletion() && (state == null || !state.phase().terminal())) {
            return ending(task, context);
        }
        if (TemplateReconciler.isTemplate(task)) {
            return templates.reconcile(task, cluster.get(), context);
        }
        if (TaskDelivery.underWay(task)) {
            delivery.advance(task, context);
            return UpdateControl.noUpdate();
        }
        if (state != null && state.generation() == TaskSender.RESTORED && state.phase().terminal()
                && repeatsRerun(task, context)) {
            return UpdateControl.noUpdate();
        }
        return InterruptedJobs.cancelIfDue(task, parts.clock().instant(), context.getClient(), state == null
                ? sender.unknown(task, cluster.get(), context)
                : known(task, state, cluster.get(), context));
    }

    /** Nothing runs, expires or is scheduled until the restore has said which tasks have run already. */
    private UpdateControl<SwarmTask> awaitRestore(SwarmTask task, Context<SwarmTask> context) {
        if (!parts.succession().untouched(task)) {
            return binding.ended(task) || mine(task).isEmpty() ? UpdateControl.noUpdate() : ending(task, context);
        }
        var left = sender.untilSubmissionIsLate(task);
        if (left.isPositive()) {
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(left.plusMillis(1));
        }
        var waiting = parts.restoredStatus().waiting(task);
        if (!waiting.equals(task.getStatus())) {
            status.writeOnVersion(task, waiting, context);
        }
        return UpdateControl.noUpdate();
    }

    /** A restored ledger may have the result from before a rerun that was under way. False: there is none to repeat, and the result stands. */
    private boolean repeatsRerun(SwarmTask task, Context<SwarmTask> context) {
        if (TaskRerun.number(task) == null) {
            return false;
        }
        if (TaskSpecMapper.cancelled(task.getSpec())) {
            status.writeOnVersion(task, TaskStatus.cancelled(task, parts.swarm(), parts.clock().instant()), context);
            return true;
        }
        return TaskSpecMapper.suspended(task.getSpec()) || !parts.gate().open()
                || TaskRerun.ask(task, task.getStatus() == null ? Map.of() : task.getStatus().corrections(),
                        parts.hivemind()) == null;
    }

    /** The ledger's next state of the task replaces the final status. */
    private UpdateControl<SwarmTask> rerun(SwarmTask task, @Nullable TaskState state, Context<SwarmTask> context) {
        if (!parts.gate().open()) {
            return UpdateControl.noUpdate();
        }
        results.forget(task.ledgerUid());
        // A cancellation of the rerun has to be sent, even if one of the earlier run was.
        sender.forget(task.ledgerUid());
        var corrections = task.getStatus().corrections();
        var refusal = TaskRerun.lostInputs(task, parts.memory());
        try {
            corrections = TaskRerun.corrections(task,
                    name -> context.getClient()
                            .resources(SwarmTask.class)
                            .inNamespace(parts.swarm().namespace())
                            .withName(name)
                            .get());
        } catch (SwarmException e) {
            refusal = e.getMessage();
        }
        if (refusal == null && TaskRerun.isFirstRun(task, state)) {
            sender.reopen(task, corrections, context);
            return UpdateControl.noUpdate();
        }
        boolean corrected = refusal == null && !corrections.equals(task.getStatus().corrections());
        // The status has the corrections before the ledger does, because the task's Jobs take them from there.
        if (corrected && !status.writeOnVersion(task, task.getStatus().toBuilder().corrections(corrections).build(),
                context)) {
            return UpdateControl.noUpdate();
        }
        refusal = refusal == null ? TaskRerun.ask(task, corrections, parts.hivemind()) : refusal;
        if (refusal != null) {
            var refused = TaskStatus.notRerun(task, refusal, parts.clock().instant());
            if (corrected ? status.write(task, refused, context) : status.writeOnVersion(task, refused, context)) {
                parts.eventRecorder().warning(task, ConditionCatalog.CHANGE_REFUSED, "spec.rerun: " + refusal);
            }
        }
        return UpdateControl.noUpdate();
    }

    /** A final state is in the status. */
    private void keep(SwarmTask task, TaskState state) {
        results.ended(task, state);
        schedules.runEnded(task);
    }

    /** Submits everything that has not ended again, under the same keys, because the ledger may have lost it. */
    public void resubmit() {
        sender.forgetAll();
    }

    private Optional<SwarmCluster> mine(SwarmTask task) {
        var all = parts.clusters().list(parts.swarm().namespace());
        boolean mine = parts.takes(task, all) || sender.sent(task).submitted();
        return mine ? all.stream().filter(parts.swarm()::is).findFirst() : Optional.empty();
    }

    private void forget(String uid) {
        sender.forget(uid);
        pauses.end(uid);
        news.forget(uid);
        reasons.forget(uid);
        parts.pacing().forget(uid);
        parts.jobs().forget(uid);
        parts.deliveries().forget(uid);
    }

    /** Whether a restore has brought a deleted task back, so that its entry in the ledger now belongs to the new object. */
    private boolean restoredSince(SwarmTask deleted) {
        return parts.view()
                .get(deleted.getMetadata().getNamespace(), deleted.getMetadata().getName())
                .filter(present -> !present.getMetadata().getUid().equals(deleted.getMetadata().getUid())
                        && present.ledgerUid().equals(deleted.ledgerUid()))
                .isPresent();
    }

    private UpdateControl<SwarmTask> deleted(SwarmTask task) {
        var uid = task.ledgerUid();
        boolean concerned = sender.sent(task).submitted() || parts.states().get(uid).isPresent()
                || parts.swarm().clusterUid().equals(binding.boundUid(task));
        if (concerned) {
            // Sent even while the gate is closed: the sweep may have listed the SwarmTasks before this deletion.
            parts.hivemind()
                    .ask(new CancelTask(uid, "the SwarmTask was deleted"),
                            TraceContext.ofUid(uid));
            parts.states().orphaned(uid);
        }
        results.forget(uid);
        expiry.forget(uid);
        forget(uid);
        return UpdateControl.noUpdate();
    }

    /** Only a rerun changes a final status. The task is never submitted again, and the ledger may drop it. */
    private UpdateControl<SwarmTask> ended(SwarmTask task, @Nullable TaskState state, Context<SwarmTask> context) {
        if (state != null && state.phase().terminal()) {
            keep(task, state);
        } else if (state != null && state.generation() == TaskSender.RESTORED) {
            // It has ended after the backup was made, and must not run again.
            parts.hivemind()
                    .ask(new CancelTask(state.taskUid(), "the SwarmTask has ended already"),
                            TraceContext.ofUid(state.taskUid()));
        }
        if (state == null) {
            results.forget(task.ledgerUid());
            schedules.runEnded(task);
        }
        forget(task.ledgerUid());
        if (parts.swarm().clusterUid().equals(binding.boundUid(task)) && !TaskStatus.observed(task)) {
            status.write(task, TaskStatus.seen(task), context);
        }
        var control = UpdateControl.<SwarmTask>noUpdate();
        return Stream.of(results.preserve(task), expiry.removeWhatIsDue(task, context.getClient()))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .map(control::rescheduleAfter)
                .orElse(control);
    }

    private UpdateControl<SwarmTask> ending(SwarmTask task, Context<SwarmTask> context) {
        if (parts.drain().over() && binding.boundUid(task) != null) {
            status.writeOnVersion(task, binding.unbound(task, parts.clock().instant()), context);
            forget(task.ledgerUid());
        }
        return UpdateControl.noUpdate();
    }

    private UpdateControl<SwarmTask> known(SwarmTask task, TaskState state, SwarmCluster cluster,
            Context<SwarmTask> context) {
        sender.cancel(task, state);
        sender.update(task, state, cluster);
        boolean jobs = JobImage.place(task.getSpec(), cluster.getSpec().executor(), parts.images()).job();
        var failure = jobs
                ? parts.jobs()
                        .reconcile(task, state, TaskSpecMapper.accepted(task, cluster, parts.images()), cluster,
                                parts.clock().instant(), context.getClient())
                : Optional.<String>empty();
        var job = jobs ? JobNames.current(task, state) : null;
        var time = parts.clock().instant();
        boolean waits = PlacementReasons.waits(state);
        var placement = waits ? reasons.of(state) : null;
        var plain = TaskStatus.of(task, parts.swarm(), state, job, sender.sent(task).refused(), placement, time);
        var problem = jobs && !state.phase().terminal()
                ? failure.or(() -> parts.jobs().problem(task, time, context.getClient()))
                : failure;
        var entry = ResultEntry.write(task, state, parts.memory(), time);
        if (entry instanceof ResultEntry.Outcome.Later) {
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(pauses.next(state.taskUid()));
        }
        if (entry instanceof ResultEntry.Outcome.Failed(var sentence)) {
            parts.eventRecorder().warning(task, "ResultNotStored", sentence);
            problem = Optional.of(sentence);
            plain = plain.toBuilder()
                    .warnings(Stream.concat(Stream.of(sentence), plain.warnings().stream()).toList())
                    .build();
        }
        var now = delivery.afterWork(task, cluster,
                problem.isEmpty() ? plain : plain.toBuilder().message(problem.get()).build());
        var control = write(task, state, placement, now, context);
        if (failure.isPresent() || jobs && parts.jobs().waits(task)) {
            return control.rescheduleAfter(pauses.next(state.taskUid()));
        }
        if (waits) {
            var pause = pauses.next(state.taskUid());
            return control.rescheduleAfter(pause.compareTo(MIN_POLL_INTERVAL) < 0 ? MIN_POLL_INTERVAL : pause);
        }
        pauses.end(state.taskUid());
        reasons.forget(state.taskUid());
        return control;
    }

    private UpdateControl<SwarmTask> write(SwarmTask task, TaskState state, @Nullable TaskPlacement placement,
            SwarmTaskStatus now, Context<SwarmTask> context) {
        if (now.equals(task.getStatus())) {
            return UpdateControl.noUpdate();
        }
        var wait = parts.pacing().next(state.taskUid(), state.phase().terminal());
        if (!wait.isZero()) {
            return UpdateControl.<SwarmTask>noUpdate().rescheduleAfter(wait.plusMillis(1));
        }
        var span = parts.span("write status", task);
        boolean written = TaskChange.fixed(task)
                ? status.write(task, now, context)
                : status.writeOnVersion(task, now, context);
        span.end();
        if (written) {
            news.tell(task, state);
            news.unmatched(task, placement);
            if (now.pullRequest() != null) {
                parts.signals().one(parts.swarm().namespace(), task.getMetadata().getName());
            } else if (state.phase().terminal()) {
                keep(task, state);
            }
        }
        return UpdateControl.noUpdate();
    }
}

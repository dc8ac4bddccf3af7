package io.claudeflow.swarm.jobs.saved;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.client.task.Interrupted;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.extract.ExtractJob;
import io.claudeflow.swarm.jobs.extract.ExtractOutcome;
import io.claudeflow.swarm.jobs.extract.ExtractRequest;
import io.claudeflow.swarm.jobs.extract.parts.TableRecord;
import io.claudeflow.swarm.jobs.run.JobRunner;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.run.SwarmSource;
import io.claudeflow.swarm.jobs.submit.ModelRequest;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.results.TableRecipient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs the batch of a saved table until the table is no longer active. All that it needs is in the table's folder, so any console can go on where
 * another has ended. The caller holds the table's lock for running. One thread uses it, and it blocks.
 */
final class BatchRun {
    private static final Duration STOP_CHECK = Duration.ofMillis(200);
    private static final Duration LEAST_PAUSE = Duration.ofSeconds(1);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);
    /** Listing the runs of a large task takes time, so the pause after it is this many times as long. */
    private static final int PAUSE_FACTOR = 5;

    private final TableFolder folder;
    private final Caller caller;
    private final SwarmSelection where;
    private volatile boolean swarmIsAway;

    BatchRun(TableFolder folder, Caller console, SwarmSelection where) {
        this.folder = folder;
        this.where = where;
        caller = Caller.of(onlyAtSignal(console.listener()), console.variables(), console.directory());
    }

    /** The page shows the progress. The terminal is told only what a signal has done to the tasks. */
    private static Listener onlyAtSignal(Listener terminal) {
        return new Listener() {
            @Override
            public void say(String message) {
                if (ProcessEnd.signalled()) {
                    terminal.say(message);
                }
            }

            @Override
            public void warn(String warning) {}
        };
    }

    boolean swarmIsAway() {
        return swarmIsAway;
    }

    /** A signal ends it, and leaves the table active for the next console. */
    void run() throws InterruptedException {
        for (var state = folder.state(); state.phase.isActive() && !ProcessEnd.signalled(); state = folder.state()) {
            var ready = new SwarmSource.Ready(where, state.models);
            try (var runner = new JobRunner(caller, _ -> ready)) {
                runner.jobs().hint(_ -> "");
                attempt(runner, state);
            } catch (RuntimeException e) {
                if (isPassing(e)) {
                    swarmIsAway = true;
                    Thread.sleep(RETRY_PAUSE);
                } else if (!ProcessEnd.signalled()) {
                    folder.change((present, _) -> BatchEnd.fail(present, "The table cannot go on: "
                            + (e instanceof SwarmException ? e.getMessage() : e.toString())));
                }
            }
        }
    }

    private static boolean isPassing(RuntimeException failure) {
        return failure instanceof SwarmException known && (known.code().equals(ErrorCode.UNAVAILABLE)
                || known.code().equals(ErrorCode.UNAUTHENTICATED)
                || known.code().blame() == ErrorCode.Blame.INDETERMINATE);
    }

    private void attempt(JobRunner runner, TableState state) throws InterruptedException {
        if (state.task.isEmpty()) {
            startOrEnd(runner, state);
            return;
        }
        var swarm = runner.connect();
        try (var _ = swarm.api()) {
            var task = swarm.tasks().find(state.task).orElse(null);
            swarmIsAway = false;
            if (task == null) {
                // The task has expired or was deleted while no console ran. A new task reuses the kept answers.
                folder.change((present, _) -> present.task = "");
            } else {
                finish(runner, swarm, task);
            }
        }
    }

    /** Creates the task for the remaining documents. After a crash at this point, the same request takes over the task that it has created. */
    private void startOrEnd(JobRunner runner, TableState state) throws InterruptedException {
        var remaining = folder.read(DocumentLog::queued);
        var costLeft = state.costLeft();
        boolean spent = costLeft != null && costLeft.compareTo(ModelRequest.LEAST_COST) < 0;
        if (remaining.isEmpty() || spent || state.phase == TableState.Phase.STOPPING) {
            folder.change((present, log) -> {
                if (present.phase == state.phase) {
                    present.phase = log.queued().isEmpty()
                            ? present.phase == TableState.Phase.SAMPLING
                                    ? TableState.Phase.SAMPLED
                                    : TableState.Phase.IDLE
                            : spent ? TableState.Phase.BUDGET_SPENT : TableState.Phase.STOPPED;
                }
            });
            return;
        }
        var request = ExtractRequest.ofRecord(state.question, remaining.stream().sorted().toList(), costLeft);
        try (var job = ExtractJob.of(request, caller.in(folder.documents()))) {
            var task = job.start(runner);
            folder.change((present, _) -> present.task = task);
        } catch (IOException e) {
            throw folder.failure(e);
        }
    }

    private void finish(JobRunner runner, JobSwarm swarm, KubeObject task) throws InterruptedException {
        var answers = new AnswerCollector(folder, swarm.api(), swarm.cluster());
        try {
            var ended = follow(runner, swarm, task.name(), answers);
            if (ended.isEmpty()) {
                suspend(swarm, task.name(), answers);
                return;
            }
            answers.collect(swarm.tasks().get(task.name()));
            var end = BatchEnd.of(ended.get());
            var failures = end.failures();
            folder.change((state, log) -> {
                var queued = log.queued();
                log.store(failures.stream().filter(run -> queued.contains(run.path("item").asText())).toList(), false);
                end.applyTo(state);
            });
            Jobs.markCollected(swarm.api(), ended.get().task(), JobLabel.EXTRACT);
            TablePart.of(task).ifPresent(part -> TableRecord.delete(caller, part.table()));
        } catch (RuntimeException e) {
            if (isPassing(e) || ProcessEnd.signalled()) {
                throw e;
            }
            if (!(e instanceof SwarmException known && known.code().blame() == ErrorCode.Blame.USER)) {
                // The task waits until a person goes on, for example after making room on the disk.
                runner.jobs().cancel();
                throw e;
            }
            // Following the same task again would fail again.
            boolean deleted = swarm.tasks().find(task.name()).isEmpty();
            folder.change((state, _) -> {
                abandon(state, swarm.tasks());
                state.phase = deleted ? TableState.Phase.STOPPED : state.phase;
            });
            if (!deleted) {
                throw e;
            }
        }
    }

    /** Cancels the unfinished task of a batch. A later task reuses the answers that it has completed. */
    static void abandon(TableState state, Tasks tasks) {
        if (!state.task.isEmpty()) {
            tasks.find(state.task).ifPresent(task -> tasks.cancel(task.name()));
            state.task = "";
        }
    }

    /** Collects answers until the job has ended. Returns nothing if a person has asked for a stop before that. */
    private Optional<ExtractOutcome.Ended> follow(JobRunner runner, JobSwarm swarm, String task,
            AnswerCollector answers)
            throws InterruptedException {
        if (isStopping()) {
            return Optional.empty();
        }
        var job = new FutureTask<>(() -> ExtractJob.follow(runner, task, TableFile.NONE, TableRecipient.NONE, null));
        var follower = Thread.ofPlatform().daemon().name("table-job").start(job);
        try {
            long due = System.nanoTime();
            while (!follower.join(STOP_CHECK)) {
                long now = System.nanoTime();
                if (isStopping()) {
                    runner.jobs().cancel();
                    return Optional.empty();
                } else if (now - due >= 0) {
                    answers.collect(swarm.tasks().get(task));
                    due = System.nanoTime() + Math.max(LEAST_PAUSE.toNanos(), PAUSE_FACTOR * (System.nanoTime() - now));
                }
            }
            return Optional.of(job.get());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } finally {
            follower.interrupt();
            follower.join();
        }
    }

    private boolean isStopping() {
        return folder.state().phase == TableState.Phase.STOPPING;
    }

    /** A stop suspends the tasks, because a cancellation would lose the answers whose pictures are still being read. */
    private void suspend(JobSwarm swarm, String task, AnswerCollector answers) throws InterruptedException {
        var open = TablePart.all(swarm.api(), swarm.tasks().get(task)).stream().filter(Interrupted::isOpen).toList();
        for (var part : open) {
            if (!Interrupted.isSuspended(part)) {
                Interrupted.suspend(swarm.api(), part);
            }
        }
        answers.collect(swarm.tasks().get(task));
        for (var part : open) {
            answers.collectUnchecked(part);
        }
        folder.change((state, _) -> state.phase = state.phase == TableState.Phase.STOPPING
                ? TableState.Phase.STOPPED
                : state.phase);
    }
}

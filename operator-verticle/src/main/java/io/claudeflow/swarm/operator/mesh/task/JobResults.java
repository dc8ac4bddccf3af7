package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.artifact.ArchivedRuns;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.operator.mesh.memory.UploadUse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Makes the results of a job last as long as its SwarmTask. The memory would delete long results after a week, and the ledger keeps only the
 * latest tasks, so a job's runs are archived before it drops them. Each job does this in its own reconciliation. Blocks.
 */
final class JobResults {
    /** Ended tasks must not fill the ledger while the memory is away, so it then drops a job without its archive, unless the job has an uncollected table. */
    private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    /** A full memory refuses the commands. */
    private static final Duration REFUSAL_INTERVAL = Duration.ofMinutes(5);
    /** New work may be waiting for the room of an uncollected table, so the swarm has to notice soon that the table can go. */
    private static final Duration HELD_INTERVAL = Duration.ofSeconds(30);
    private static final int KEYS_PER_COMMAND = 100;

    private final SwarmTaskParts parts;
    private final KeptTasks kept = new KeptTasks();
    /** The jobs that have ended and are in the ledger, by UID. */
    private final Map<String, Job> jobs = new ConcurrentHashMap<>();

    /** One end of a job. */
    private static final class Job {
        private final String name;
        private final long seq;
        private volatile boolean lasting;
        private volatile boolean archived;
        /** Whether an Event has said that the job stays in the ledger for its table. */
        private volatile boolean held;
        /** When the ledger needed its room; null: it stays there. */
        private volatile @Nullable Instant dropped;

        Job(String name, long seq) {
            this.name = name;
            this.seq = seq;
        }
    }

    JobResults(SwarmTaskParts parts) {
        this.parts = parts;
    }

    /** The final state of any task is in its status. Lets the ledger drop the tasks that have to make room for it. */
    void ended(SwarmTask task, TaskState state) {
        var job = jobs.get(state.taskUid());
        if (UploadUse.job(task).isPresent() && (job == null || job.seq != state.seq())) {
            jobs.put(state.taskUid(), new Job(task.getMetadata().getName(), state.seq()));
            parts.signals().one(parts.swarm().namespace(), task.getMetadata().getName());
        } else if (job != null && job.dropped != null) {
            return;
        }
        for (var dropped : kept.keep(state, parts.ledgerLimit())) {
            var other = jobs.get(dropped.taskUid());
            if (other == null) {
                parts.acknowledgements().add(dropped.taskUid(), dropped.seq());
            } else {
                other.dropped = parts.clock().instant();
                parts.signals().one(parts.swarm().namespace(), other.name);
            }
        }
    }

    /** The task runs again, was deleted, or has left the ledger. */
    void forget(String uid) {
        kept.forget(uid);
        jobs.remove(uid);
    }

    /** Does what is due for a task that has ended. Returns when to call it again, if that has failed. */
    Optional<Duration> preserve(SwarmTask task) {
        var job = jobs.get(task.ledgerUid());
        if (job == null || job.archived) {
            return Optional.empty();
        }
        var dropped = job.dropped;
        try {
            if (!job.lasting) {
                keepLongResults(task);
                job.lasting = true;
            }
            if (dropped != null) {
                archive(task.ledgerUid());
            }
        } catch (SwarmException e) {
            boolean refused = e.code().blame() == ErrorCode.Blame.USER;
            if (dropped == null) {
                return Optional.of(refused ? REFUSAL_INTERVAL : RETRY_INTERVAL);
            }
            if (!refused && parts.clock().instant().isBefore(dropped.plus(ARCHIVE_TIMEOUT))) {
                return Optional.of(RETRY_INTERVAL);
            }
            if (ResultCollection.hasUncollectedTable(task)) {
                hold(task, job, e);
                return Optional.of(HELD_INTERVAL);
            }
            parts.eventRecorder()
                    .warning(task, "ItemsNotArchived",
                            "swarm task items can no longer list this job, because the ledger"
                                    + " needed its room, and its runs could not be archived: " + e.getMessage());
        }
        if (dropped != null) {
            job.archived = true;
            parts.acknowledgements().add(task.ledgerUid(), job.seq);
        }
        return Optional.empty();
    }

    /** The ledger has the only copy of the table. If such tables fill the ledger, its limits stop new work. */
    private void hold(SwarmTask task, Job job, SwarmException cause) {
        if (!job.held) {
            job.held = true;
            parts.eventRecorder()
                    .warning(task, "TableHeld",
                            "its table has not been collected and could not be archived, so it stays in the ledger,"
                                    + " and new work may have to wait for that room. Make room in the memory, write the"
                                    + " table to a file with swarm task items, or delete the job. The cause: "
                                    + cause.getMessage());
        }
    }

    /** Only a patch can be continued, so the many conversations of a table go after their week. */
    private void keepLongResults(SwarmTask task) {
        var uid = task.ledgerUid();
        if (UploadUse.job(task).filter(JobLabel.FIX::equals).isPresent()) {
            parts.memory().ask(new MemoryCommand.KeepWithTask(uid, List.of(), true));
        }
        HivemindReply.Runs page = null;
        do {
            page = runs(uid, page == null ? 0 : page.last(), false);
            page.resultKeys()
                    .stream()
                    .distinct()
                    .gather(Gatherers.windowFixed(KEYS_PER_COMMAND))
                    .forEach(keys -> parts.memory().ask(new MemoryCommand.KeepWithTask(uid, keys, false)));
        } while (page.more());
    }

    private void archive(String uid) {
        var lastSteps = new ArrayList<Integer>();
        HivemindReply.Runs page;
        do {
            page = runs(uid, lastSteps.isEmpty() ? 0 : lastSteps.getLast(), true);
            lastSteps.add(page.last());
            parts.memory().ask(new MemoryCommand.StoreRuns(uid, lastSteps.size(), page.json(), 0));
        } while (page.more());
        parts.memory()
                .ask(new MemoryCommand.StoreRuns(uid, 0,
                        Json.write(new ArchivedRuns(ArchivedRuns.FORMAT, page.subtasks(), lastSteps)),
                        lastSteps.size() + 1));
    }

    private HivemindReply.Runs runs(String uid, int after, boolean whole) {
        return (HivemindReply.Runs) parts.hivemind()
                .ask(new HivemindCommand.ReadRuns(uid, after, whole),
                        TraceContext.unsampled());
    }
}

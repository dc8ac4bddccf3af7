package io.claudeflow.swarm.jobs.extract.parts;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.jobs.retry.TaskRetry;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Brings the parts of a table to their end, one after another. The next part starts when the present part has too few items left to keep the agents busy.
 * It takes over the tasks that exist, so any command can go on where another has stopped. One thread uses it; it blocks.
 */
public final class PartLoop implements AutoCloseable {
    /** Twice the calls that a task makes at once, so that the next part is uploaded before agents are idle. */
    private static final int FEW_ITEMS = 512;
    private static final Set<String> NO_ROOM = Set.of("MemoryFull", "DiskFull", Usage.UPLOAD_OVER_LIMIT.name());
    private static final PartSummary.Stop CANCELLED = new PartSummary.Stop(PartSummary.Stop.CANCELLED,
            "the job was cancelled");
    private static final TaskRetry FAILED_ITEMS = new TaskRetry(false, Map.of(), JsonNodeFactory.instance.objectNode(),
            Map.of(), null, null, List.of());

    private final JobSwarm swarm;
    private final int count;
    private final @Nullable PartSource source;
    private final PartProgress progress;
    private final PartWatch watch;
    private final Map<Integer, TaskRetry> retries = new HashMap<>();
    private final Set<Integer> followed = new HashSet<>();
    private final Set<Integer> cancelledBefore = new HashSet<>();
    /** The parts for which there was no room or budget while the previous part was running. */
    private final Set<Integer> crowded = new HashSet<>();
    /** The reason for each part that the swarm has refused. Such a part is a single document that is too large. */
    private final Map<Integer, String> refused = new HashMap<>();
    private TaskBudget budget;
    private boolean onlyRetries;
    private PartSummary.@Nullable Stop stop;
    private @Nullable Duration timeout;
    private long began;

    /** Gets the parts in their order, each as soon as it will not run again. */
    public interface Reader {
        /** @param task null if the part has not run, for the given reason */
        void read(int number, @Nullable KubeObject task, String reason) throws InterruptedException;
    }

    /** @param source null if the inputs are not available, so that only the tasks that exist are followed */
    public PartLoop(JobSwarm swarm, String table, int count, @Nullable PartSource source, TaskBudget budget,
            Listener listener) {
        this.swarm = swarm;
        this.count = count;
        this.source = source;
        this.budget = budget;
        progress = new PartProgress(listener, count, source == null ? List.of() : source.parts());
        watch = new PartWatch(swarm.api(), swarm.namespace(), table, progress::show);
    }

    /** Reads the tasks that exist, and resumes those that were interrupted. Call it first. */
    public void open() throws InterruptedException {
        watch.start();
        for (var task : watch.all().entrySet()) {
            if (TaskEnd.of(task.getValue()).isEmpty()) {
                follow(task.getKey(), task.getValue());
            }
        }
    }

    /** The tasks by their numbers, without their items. */
    public NavigableMap<Integer, KubeObject> tasks() {
        return watch.all();
    }

    /** The tasks whose usage counts towards the table's budget. They include deleted tasks. */
    public List<KubeObject> spenders() {
        return watch.everSeen();
    }

    public PartSummary.@Nullable Stop stop() {
        return stop;
    }

    /** Whether the table has stopped because its own budget is spent. */
    public boolean isOverBudget() {
        return spent().equals(stop);
    }

    /** Lets a part run again when its turn comes. */
    public void retry(int number, TaskRetry retry) {
        retries.put(number, retry);
    }

    /** Lets the items run again that have not completed in the parts that have ended. */
    public void retryFailed() {
        tasks().forEach((number, task) -> {
            if (isUnfinished(task)) {
                retry(number, FAILED_ITEMS);
            }
        });
    }

    /** Whether the task has failed or was cancelled, or is about to be. */
    public static boolean isUnfinished(KubeObject task) {
        var end = TaskEnd.of(task);
        return end.isPresent() ? end.get().exitCode() != 0 : task.json().at("/spec/cancel").asBoolean();
    }

    /** Runs only the parts that were given to {@link #retry} before this call. */
    public void onlyRetry() {
        onlyRetries = true;
        tasks().forEach((number, task) -> {
            if (TablePart.isCancelled(task)) {
                cancelledBefore.add(number);
            }
        });
    }

    /** Gives the table another budget, and shares it among the running parts. */
    public void changeBudget(TaskBudget total) {
        budget = total;
        TableBudget.shareAmong(swarm.api(), total, spenders()).forEach(watch::expect);
    }

    /** Starts the first part, unless the table has a task. */
    public void begin() throws InterruptedException {
        for (int number = 1; number <= count && tasks().isEmpty(); number++) {
            start(number);
        }
    }

    /** Throws {@link TaskWait#NOT_ENDED} when the time is over. */
    public void run(Reader reader, @Nullable Duration limit) throws InterruptedException {
        timeout = limit;
        began = System.nanoTime();
        // A caller with a time limit calls this method repeatedly, so it gets the results only when all parts have ended.
        for (int number = 1; number <= count; number++) {
            finish(number);
            if (limit == null) {
                read(number, reader);
            }
        }
        for (int number = 1; number <= count && limit != null; number++) {
            read(number, reader);
        }
        watch.close();
    }

    private void read(int number, Reader reader) throws InterruptedException {
        var task = watch.get(number);
        try {
            reader.read(number, task, refused.getOrDefault(number,
                    "it has not run" + (stop == null ? "" : ", because " + stop.message())));
        } catch (SwarmException e) {
            if (task == null || source == null || !e.code().equals(ErrorCode.NOT_FOUND)) {
                throw e;
            }
            // The hive-mind no longer has the steps of the task. A new task reuses the kept answers.
            replace(number, task);
            finish(number);
            reader.read(number, watch.get(number), "its result is no longer stored");
        }
    }

    private void finish(int number) throws InterruptedException {
        boolean concerned = !onlyRetries || retries.containsKey(number) || followed.contains(number);
        start(number);
        if (isDue(number)) {
            // A later part has the room or the budget that this one needs.
            for (int later = number + 1; later <= count; later++) {
                var _ = await(later, false);
            }
            start(number);
        }
        var task = await(number, true);
        if (task != null && stop == null && concerned && hasFailed(task) && isSpent(task)) {
            // The unused budget of the next part becomes free only when that part has ended.
            var _ = await(number + 1, false);
            retry(number, FAILED_ITEMS);
            start(number);
            task = await(number, false);
            if (task != null && hasFailed(task) && isSpent(task)) {
                halt(spent());
            }
        }
        if (task != null && hasFailed(task) && stop == null && concerned) {
            PartFault.of(swarm, task).ifPresent(this::halt);
        }
        // The message after an interruption names the followed tasks, so the last task stays followed.
        tasks().headMap(number, followed.contains(number + 1)).values().forEach(swarm.jobs()::forget);
    }

    private boolean isSpent(KubeObject task) throws InterruptedException {
        return TableBudget.isSpent(task) || PartFault.lacksMoney(swarm, task);
    }

    private static boolean hasFailed(KubeObject task) {
        return task.text("status.phase").equals("Failed");
    }

    private boolean isDue(int number) {
        return stop == null && number <= count && !refused.containsKey(number)
                && (retries.containsKey(number)
                        || source != null && !onlyRetries && !followed.contains(number) && watch.get(number) == null);
    }

    /** Creates the part's task or lets it run again, if that is due. */
    private void start(int number) throws InterruptedException {
        noticeCancellation();
        var task = watch.get(number);
        if (!isDue(number)) {
            if (task != null) {
                follow(number, task);
            }
            return;
        }
        var others = spenders().stream().filter(other -> task == null || !other.uid().equals(task.uid())).toList();
        boolean alone = others.stream().allMatch(other -> TaskEnd.of(other).isPresent());
        var free = new TableBudget(budget).without(others);
        if (!free.exceeds(TableBudget.spent(task))) {
            postpone(number, alone, spent());
            return;
        }
        boolean overlaps = alone && !followed.contains(number) && isDue(number + 1) && !repeats(number + 1);
        var share = free.share(TableBudget.spent(task),
                overlaps ? weight(number) / (weight(number) + weight(number + 1)) : 1);
        try {
            var started = task == null
                    ? Objects.requireNonNull(source).create(number, share)
                    : rerun(number, task, share);
            retries.remove(number);
            watch.expect(started);
            follow(number, started);
        } catch (SwarmException e) {
            refuse(number, alone, e);
        }
    }

    private KubeObject rerun(int number, KubeObject task, TaskBudget share) throws InterruptedException {
        var retry = Objects.requireNonNull(retries.get(number));
        if (source != null) {
            source.uploadAgain(number);
        }
        // An interruption has to find the task from the moment at which it runs again.
        swarm.jobs().follow(swarm.api(), task);
        try {
            new TaskRetry(retry.all(), Map.of(), TableBudget.json(share).setAll(retry.budget()), Map.of(), null, null,
                    retry.items())
                    .send(swarm.api(), task);
        } catch (SwarmException e) {
            if (source == null || retry.all() || !retry.items().isEmpty() || !e.code().equals(ErrorCode.INVALID)) {
                throw e;
            }
            // The hive-mind no longer has the steps of the task. A new task reuses the kept answers.
            replace(number, task);
            return source.create(number, new TableBudget(share).without(List.of(task)).total());
        }
        var again = swarm.tasks().get(task.name());
        swarm.jobs().observe(again);
        return again;
    }

    private void replace(int number, KubeObject task) throws InterruptedException {
        followed.remove(number);
        swarm.jobs().forget(task);
        swarm.tasks().delete(task);
        while (watch.get(number) != null) {
            pause(task);
        }
    }

    /** A lack of room is not final while another part runs, because the inputs of that part can be evicted when it has ended. */
    private void refuse(int number, boolean alone, SwarmException failure) {
        boolean lacksRoom = NO_ROOM.contains(failure.code().name());
        if (lacksRoom && alone && source != null && source.isOversized(number) && watch.get(number) == null) {
            refused.put(number, String.valueOf(failure.getMessage()));
        } else if (!lacksRoom || tasks().isEmpty()) {
            throw failure;
        } else {
            postpone(number, alone, new PartSummary.Stop("NoRoom",
                    "the swarm has no room for further inputs: " + failure.getMessage()));
        }
    }

    private void postpone(int number, boolean alone, PartSummary.Stop reason) {
        if (alone) {
            halt(reason);
        } else {
            crowded.add(number);
        }
    }

    private PartSummary.Stop spent() {
        return new PartSummary.Stop(GatewayProtocol.BUDGET_SPENT.name(), "the budget of the table is spent");
    }

    private boolean repeats(int number) {
        return source != null && source.part(number).repeats();
    }

    private double weight(int number) {
        return source == null ? 1 : source.part(number).to() - source.part(number).from();
    }

    private void follow(int number, KubeObject task) throws InterruptedException {
        followed.add(number);
        swarm.jobs().follow(swarm.api(), task);
        tasks().headMap(number)
                .values()
                .stream()
                .filter(earlier -> TaskEnd.of(earlier).isPresent())
                .forEach(swarm.jobs()::forget);
    }

    /** Returns the part's task when it has ended, or null if it has none. */
    private @Nullable KubeObject await(int number, boolean startsNext) throws InterruptedException {
        while (true) {
            var task = watch.get(number);
            noticeCancellation();
            if (task == null || TaskEnd.of(task).isPresent()) {
                return task;
            }
            var refusal = TaskEnd.refusal(task);
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            int next = number + 1;
            if (startsNext && isDue(next) && !crowded.contains(next) && !repeats(next)
                    && PartProgress.openItems(task) <= FEW_ITEMS && !TableBudget.isNearlySpent(task)) {
                start(next);
            } else {
                pause(task);
            }
        }
    }

    private void pause(KubeObject task) throws InterruptedException {
        if (timeout != null && System.nanoTime() - began > timeout.toNanos()) {
            throw new SwarmException(TaskWait.NOT_ENDED,
                    "the table has not ended within " + Durations.format(timeout) + " (" + progress.line()
                            + "). Its running parts go on, and the others start while a command waits: swarm task wait "
                            + swarm.selected(task.name()));
        }
        watch.awaitChange();
        progress.sayIfStalled();
        tasks().values().forEach(swarm.jobs()::observe);
    }

    /** Stops the whole table if somebody has cancelled or deleted one of its parts. */
    private void noticeCancellation() {
        var tasks = tasks();
        boolean cancelled = !tasks.keySet().containsAll(followed) || tasks.entrySet()
                .stream()
                .anyMatch(task -> !retries.containsKey(task.getKey()) && !cancelledBefore.contains(task.getKey())
                        && TablePart.isCancelled(task.getValue()));
        if (cancelled && !CANCELLED.equals(stop)) {
            stop = CANCELLED;
            tasks.values()
                    .stream()
                    .filter(task -> TaskEnd.of(task).isEmpty())
                    .findFirst()
                    .ifPresent(task -> swarm.tasks().cancel(task.name()));
        }
    }

    private void halt(PartSummary.Stop reason) {
        stop = stop == null ? reason : stop;
    }

    @Override
    public void close() {
        watch.close();
    }
}

package io.claudeflow.swarm.hivemind.ledger.task;

import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** How large a task may be. */
public final class TaskLimits {
    /** Most runs of all subtasks together, and so most items of one. */
    public static final int RUNS = 10_000;
    /** Most bytes of all items together. Kubernetes stores no object of more than 1.5 MiB. */
    public static final int ITEM_BYTES = 1 << 20;
    /** Most characters of one item. */
    public static final int ITEM_CHARS = 253;
    /** Most characters of the rest of a spec. */
    public static final int SPEC_CHARS = 256 * 1024;
    /** Most bytes of the results of all runs together. Replicas must agree on it: another value needs another feature level. */
    public static final long RESULT_BYTES = 64L << 20;
    /** Most runs of a task that is not {@link #wide}. Their results, of 64 KiB each, stay below {@link #RESULT_BYTES}. */
    private static final int NARROW_RUNS = 1_023;
    /** Most Jobs of a task at once, because each is an object in Kubernetes and a line of the task's state. */
    private static final int JOBS = 1_023;

    private TaskLimits() {}

    /** Whether a task has so many runs that the ledger keeps less of each result and checkpoint. */
    public static boolean wide(TaskSpec spec) {
        return runs(spec) > NARROW_RUNS;
    }

    private static int runs(TaskSpec spec) {
        int runs = 0;
        for (var subtask : spec.workflow().subtasks()) {
            runs += runs(subtask);
        }
        return runs;
    }

    /** The number of a subtask's steps. */
    static int runs(Subtask subtask) {
        return Math.max(1, subtask.items().size());
    }

    /** Which limit a spec exceeds, with the field and what to do; null: none. */
    public static @Nullable String problem(TaskSpec spec) {
        if (runs(spec) > RUNS) {
            return "subtasks: they have " + runs(spec) + " runs together, allowed are " + RUNS
                    + "; split the task, or let one item stand for several";
        }
        long itemBytes = 0;
        long itemChars = 0;
        int atOnce = 0;
        for (var subtask : spec.workflow().subtasks()) {
            for (var item : subtask.items()) {
                itemBytes += bytes(item);
                itemChars += item.length();
            }
            atOnce += subtask.parallelism() == 0 ? runs(subtask) : Math.min(runs(subtask), subtask.parallelism());
        }
        if (itemBytes > ITEM_BYTES) {
            return "subtasks: their items have " + itemBytes + " bytes together, allowed are " + ITEM_BYTES
                    + "; move what the items have in common into the script, or split the task";
        }
        if (spec.place().job() && atOnce > JOBS) {
            return "subtasks: they may need " + atOnce + " Jobs at once, allowed are " + JOBS
                    + "; set a lower parallelism";
        }
        long rest = spec.size() - itemChars;
        return rest > SPEC_CHARS ? "spec: has " + rest + " characters, allowed are " + SPEC_CHARS : null;
    }

    /** The length of a text in UTF-8. */
    static int bytes(String text) {
        return text.isEmpty() ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }
}

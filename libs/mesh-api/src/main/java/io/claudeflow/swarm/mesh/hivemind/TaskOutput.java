package io.claudeflow.swarm.mesh.hivemind;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a task has produced besides its result.
 *
 * @param warnings a few sentences about what was cut, dropped, masked or ignored
 * @param data what it has sent to the shared memory; empty until it has ended
 * @param reuse null until it has ended, and for a task without reuse
 * @param proof null until a patch has won a vote, and for a vote of release 0.4.0 or earlier
 * @param codes the {@code TaskCodes} that apply to it
 * @param items null until it has ended, and for a task without items
 */
public record TaskOutput(List<String> warnings, List<Total> data, @Nullable Reuse reuse, @Nullable Proof proof,
        List<String> codes, @Nullable Items items) {
    public static final TaskOutput NONE = new TaskOutput(List.of(), List.of(), null, null, List.of(), null);

    public TaskOutput {
        warnings = List.copyOf(warnings);
        data = List.copyOf(data);
        codes = List.copyOf(codes);
    }

    /** @param kind a {@link DataPiece.Kind} in lower case */
    public record Total(String kind, int pieces, long bytes) {}

    /** How many items have taken a stored result, and how many have run. */
    public record Reuse(int reused, int ran) {}

    /**
     * How the items of all subtasks have ended.
     *
     * @param firstFailure the task's message without the count of failed items; null unless the task has failed because a subtask has
     * @param toCheckWarning the warning that counts the items to check; null if no item is to check
     */
    public record Items(int total, int failed, int toCheck, @Nullable String firstFailure,
            @Nullable String toCheckWarning) {}
}

package io.claudeflow.swarm.mesh.hivemind;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a task has produced besides its result.
 *
 * @param warnings a few sentences about what was cut, dropped, masked or ignored
 * @param data what it has sent to the shared memory; empty until it has ended
 * @param reuse null until it has ended, and for a task without reuse
 * @param proof null until a patch has won a vote, and for a vote of release 0.4.0 or earlier
 * @param codes the {@code TaskCodes} that apply to it
 */
public record TaskOutput(List<String> warnings, List<Total> data, @Nullable Reuse reuse, @Nullable Proof proof,
        List<String> codes) {
    public static final TaskOutput NONE = new TaskOutput(List.of(), List.of(), null, null, List.of());

    public TaskOutput {
        warnings = List.copyOf(warnings);
        data = List.copyOf(data);
        // Earlier releases send none.
        codes = List.copyOf(Objects.requireNonNullElse(codes, List.of()));
    }

    /** @param kind a {@link DataPiece.Kind} in lower case */
    public record Total(String kind, int pieces, long bytes) {}

    /** How many items have taken a stored result, and how many have run. */
    public record Reuse(int reused, int ran) {}
}

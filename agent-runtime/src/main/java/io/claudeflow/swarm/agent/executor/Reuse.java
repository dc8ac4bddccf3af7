package io.claudeflow.swarm.agent.executor;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;

/** Ends the step of an item with the result that an earlier task has kept. Blocks. */
public final class Reuse {
    private Reuse() {}

    /** Empty: the step has to run. */
    public static Optional<StepOutcome> outcome(StepRequest request) throws IOException {
        var files = request.inputs().files();
        if (files == null || !files.items().reuses()) {
            return Optional.empty();
        }
        var values = new HashMap<>(request.environment());
        request.inputs().results().forEach(result -> values.put(result.variable(), result.value()));
        return files.keptResult(values, request.fields().setup())
                .map(result -> new StepOutcome(StepOutcome.End.SUCCEEDED, 0, result, false, Duration.ZERO, ""));
    }
}

package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import org.jspecify.annotations.Nullable;

/**
 * The best patch of a task that has ended without a winner. The patch fails the check, but is {@link Progress}.
 *
 * @param candidate the name of the patch for the option {@code --step}
 * @param output how the check has ended with the patch
 * @param doubt why {@code findings} may be too low, in words that continue "because"; null: the count is believed
 */
public record UnfinishedPatch(String candidate, int findingsBefore, int findings, String output,
        @Nullable String doubt) {
    /** Returns null if the task has not ended, has a winner, or has made no progress. */
    static @Nullable UnfinishedPatch of(Task task) {
        return !task.terminal() || !task.spec().votesOnPatches() || task.winner().isPresent()
                ? null
                : Progress.best(task)
                        .map(best -> new UnfinishedPatch(best.handOver().changes(), Progress.baselineCount(task),
                                best.findings(), best.round().checkResult(),
                                best.isBelieved() ? null : best.round().doubt()))
                        .orElse(null);
    }
}

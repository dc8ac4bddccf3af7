package io.claudeflow.swarm.hivemind.ledger.step;

import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Sums over some steps.
 *
 * @param some        the bits of the {@link StepTrait}s that at least one of them has
 * @param every       the bits of the traits that all of them have
 * @param attempts    that have begun
 * @param busy        steps that count towards their subtask's parallelism
 * @param parts       steps that are neither hedges nor onExit
 * @param done        those of the parts that are {@link Step#done}
 * @param resultBytes of the parts' results, in UTF-8
 * @param startedAt   when the first attempt began; null: none has
 */
public record StepTotals(int some, int every, int attempts, int busy, int parts, int done, long resultBytes,
        @Nullable Instant startedAt) {
    public static final StepTotals NONE = new StepTotals(0, -1, 0, 0, 0, 0, 0, null);

    static StepTotals of(Step step) {
        int traits = StepTrait.of(step);
        boolean exit = step.path().equals(StepKey.EXIT);
        boolean part = !exit && !step.path().startsWith(StepKey.HEDGE);
        return new StepTotals(traits, traits, exit ? 0 : step.begun(), busy(step.phase()) ? 1 : 0, part ? 1 : 0,
                part && step.done() ? 1 : 0, part ? step.resultOrEmpty().getBytes(StandardCharsets.UTF_8).length : 0,
                step.startedAt());
    }

    private static boolean busy(StepPhase phase) {
        return switch (phase) {
            case BLOCKED, DECIDING, QUEUED, ELECTING, FINISHED -> false;
            case WAITING, BACKOFF, SUSPENDED, JOB_WANTED, JOB_RUNNING, ASSIGNED, RUNNING, CANCELLING -> true;
        };
    }

    StepTotals plus(StepTotals other) {
        boolean earlier = other.startedAt == null || startedAt != null && startedAt.isBefore(other.startedAt);
        return new StepTotals(some | other.some, every & other.every, attempts + other.attempts, busy + other.busy,
                parts + other.parts, done + other.done, resultBytes + other.resultBytes,
                earlier ? startedAt : other.startedAt);
    }
}

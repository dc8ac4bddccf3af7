package io.claudeflow.swarm.hivemind.ledger.step;

import io.claudeflow.swarm.hivemind.ledger.step.Step.End;

/** The properties by which a {@link StepTree} finds steps without looking at the others. */
public enum StepTrait {
    BLOCKED,
    DECIDING,
    QUEUED,
    FINISHED,
    /** A process runs for it. */
    RUNNING,
    /** It is suspended or paused. */
    SUSPENDED,
    /** It may be assigned, or waits for its backoff or its Job. */
    READY,
    /** An agent holds it. */
    HELD,
    /** Its present attempt has begun and not ended. */
    UNDER_WAY,
    /** It has not ended, and neither an agent nor a container has it. */
    WAITS,
    FAILED,
    CANCELLED,
    SKIPPED,
    /** It has no end; the task's own step never has one. */
    OPEN,
    /** It has ended in another way than by completing. */
    INCOMPLETE,
    /** A part of its result is missing. */
    TRUNCATED,
    /** It has ended with a warning, or with a flaw in its result. */
    WARNED,
    /** An agent holds it or has held it. */
    PLACED,
    /** A model has chosen its agent. */
    PLACED_BY_MODEL;

    private static final StepTrait[] ALL = values();

    /** The traits of a step, one bit for each. */
    static int of(Step step) {
        int bits = 0;
        for (var trait : ALL) {
            bits |= trait.holds(step) ? trait.bit() : 0;
        }
        return bits;
    }

    int bit() {
        return 1 << ordinal();
    }

    public boolean holds(Step step) {
        var phase = step.phase();
        var end = step.end();
        var assignment = step.assignment();
        var output = step.finalOutput();
        return switch (this) {
            case BLOCKED -> phase == StepPhase.BLOCKED;
            case DECIDING -> phase == StepPhase.DECIDING;
            case QUEUED -> phase == StepPhase.QUEUED;
            case FINISHED -> phase == StepPhase.FINISHED;
            case RUNNING -> phase.running();
            case SUSPENDED -> phase == StepPhase.SUSPENDED;
            case READY -> phase == StepPhase.WAITING || phase == StepPhase.BACKOFF || phase == StepPhase.JOB_WANTED;
            case HELD -> phase.held();
            case UNDER_WAY -> phase.underWay();
            case WAITS -> !phase.held() && !phase.running() && phase != StepPhase.FINISHED;
            case FAILED -> end != null && end.kind() == End.Kind.FAILED;
            case CANCELLED -> end != null && end.kind() == End.Kind.CANCELLED;
            case SKIPPED -> end != null && end.kind() == End.Kind.SKIPPED;
            case OPEN -> end == null;
            case INCOMPLETE -> end != null && end.kind() != End.Kind.COMPLETED;
            case TRUNCATED -> end != null && end.truncated();
            case WARNED -> output != null && !(output.warnings().isEmpty() && output.resultFlaw().isEmpty());
            case PLACED -> assignment != null;
            case PLACED_BY_MODEL -> assignment != null && !assignment.model().isEmpty();
        };
    }
}

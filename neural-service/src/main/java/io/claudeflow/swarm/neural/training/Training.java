package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.neural.model.Comparison;
import org.jspecify.annotations.Nullable;

/**
 * The progress or the result of a model's last training.
 *
 * @param epoch how many of the epochs are done
 * @param validationError the least so far; null: the cold start is not done
 * @param problem why it has failed
 */
public record Training(State state, int epoch, int epochs, @Nullable Double validationError,
        @Nullable Comparison comparison, @Nullable String problem) {
    public enum State {
        RUNNING,
        PAUSED,
        /** It was better, and serves. */
        PROMOTED,
        /** It was no better than the serving version. */
        REJECTED,
        FAILED
    }

    Training in(State other) {
        return new Training(other, epoch, epochs, validationError, comparison, null);
    }

    Training at(Checkpoint checkpoint) {
        return new Training(state, checkpoint.epochs(), epochs, checkpoint.validationError(), null, null);
    }

    Training compared(Comparison result) {
        return new Training(result.better() ? State.PROMOTED : State.REJECTED, epoch, epochs, validationError, result,
                null);
    }

    Training failed(String why) {
        return new Training(State.FAILED, epoch, epochs, validationError, null, why);
    }
}

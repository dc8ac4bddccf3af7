package io.claudeflow.swarm.mesh.hivemind;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * A piece of a task's data that lies in the shared memory, as the ledger records it with its step.
 *
 * @param step the path of the step
 * @param digest SHA-256 in hexadecimal; empty for a log that was never sent to a memory
 */
public record DataPiece(Kind kind, String step, int attempt, String digest, long bytes) {
    /** The ledger stores these by name. */
    public enum Kind {
        /** The archive with the files of a step. */
        ARTIFACTS,
        /** A result that is too long for the ledger. */
        RESULT,
        CONVERSATION,
        LOG,
        /** The archive with what a step has changed in its working directory. */
        CHANGES;

        /** Empty for an unknown name. */
        public static Optional<Kind> named(String name) {
            return Stream.of(values()).filter(kind -> kind.name().equals(name)).findFirst();
        }
    }
}

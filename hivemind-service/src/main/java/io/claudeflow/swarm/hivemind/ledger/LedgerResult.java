package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;

/** The result of one command. */
public sealed interface LedgerResult {
    /** Applied, or there was nothing to do. */
    record Done(long seq) implements LedgerResult {}

    /** The task is in the ledger, or was before. */
    record Submitted(HivemindReply.Submitted.Outcome outcome, long seq) implements LedgerResult {}

    /** Whether an agent's report was accepted. */
    record Verdict(Kind kind) implements LedgerResult {
        /** Stored now, stored before, or too late. */
        public enum Kind {
            STORED,
            DUPLICATE,
            FENCED
        }
    }

    /** A ballot was counted, now or before: its index in the decision, and its hash. */
    record Receipt(int index, String hash) implements LedgerResult {}

    /** The present state of a register, whether or not this command wrote it. */
    record Registered(Register register) implements LedgerResult {}

    /** Not applied; nothing has changed. */
    record Refused(ErrorCode code, String message) implements LedgerResult {}
}

package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;

/** The feature levels that this release reads and writes. */
final class FeatureLevels {
    private FeatureLevels() {}

    /** The feature level that a reader needs for that command. */
    static int level(LedgerCommand command) {
        boolean recent = command instanceof LedgerCommand.WriteRegister
                || command instanceof LedgerCommand.Update update && update.spec() != null;
        return recent ? LedgerEntry.FEATURE_LEVEL : LedgerEntry.COMMON_LEVEL;
    }

    /** The feature level that a reader needs for that image. */
    static int level(LedgerImage image) {
        return image.registers().isEmpty() ? LedgerEntry.COMMON_LEVEL : LedgerEntry.FEATURE_LEVEL;
    }

    static void check(String what, int level) {
        if (level < 1 || level > LedgerEntry.FEATURE_LEVEL) {
            throw new UnreadableException("the " + what + " has feature level " + level + ", this release reads 1 to "
                    + LedgerEntry.FEATURE_LEVEL + ": start the release that wrote it", null);
        }
    }
}

package io.claudeflow.swarm.hivemind.codec;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerImage;
import io.claudeflow.swarm.hivemind.ledger.TaskLimits;

/** The feature levels that this release reads and writes. */
final class FeatureLevels {
    private FeatureLevels() {}

    /** The feature level that a reader needs for that command. */
    static int level(LedgerCommand command) {
        if (command instanceof LedgerCommand.Submit submit && TaskLimits.wide(submit.task().spec())) {
            return LedgerEntry.WIDE_LEVEL;
        }
        if (command instanceof LedgerCommand.Update update && update.spec() != null) {
            return TaskLimits.wide(update.spec()) ? LedgerEntry.WIDE_LEVEL : LedgerEntry.REGISTER_LEVEL;
        }
        return command instanceof LedgerCommand.WriteRegister ? LedgerEntry.REGISTER_LEVEL : LedgerEntry.COMMON_LEVEL;
    }

    /** The feature level that a reader needs for that image. */
    static int level(LedgerImage image) {
        if (image.tasks().stream().anyMatch(task -> TaskLimits.wide(task.spec()))) {
            return LedgerEntry.WIDE_LEVEL;
        }
        return image.registers().isEmpty() ? LedgerEntry.COMMON_LEVEL : LedgerEntry.REGISTER_LEVEL;
    }

    static void check(String what, int level) {
        if (level < 1 || level > LedgerEntry.FEATURE_LEVEL) {
            throw new UnreadableException("the " + what + " has feature level " + level + ", this release reads 1 to "
                    + LedgerEntry.FEATURE_LEVEL + ": start the release that wrote it", null);
        }
    }
}

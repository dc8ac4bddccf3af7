package io.claudeflow.swarm.hivemind.ledger;

import java.util.List;

/**
 * One entry of the log.
 *
 * @param featureLevel the lowest level that a reader must support to apply it
 * @param epoch        of the ledger; an entry of another epoch changes nothing
 * @param time         logged milliseconds: the last entry's plus what passed on the leader's monotonic clock; decides deadlines
 * @param wallMillis   the leader's wall clock; shown to people, decides nothing
 * @param salt         the leader's random number, from which every jitter in this entry is derived
 * @param commands     in order
 */
public record LedgerEntry(int featureLevel, long epoch, long time, long wallMillis, long salt,
        List<LedgerCommand> commands) {
    /** The first level with registers and changed specs. */
    public static final int REGISTER_LEVEL = 3;
    /** The first level with {@code TaskLimits.wide} tasks. */
    public static final int WIDE_LEVEL = 4;
    /** The first level with language models: their tasks, usage and pauses. */
    public static final int LLM_LEVEL = 5;
    /** The first level with reruns, items from results, artifacts and referenced variables. */
    public static final int RERUN_LEVEL = 6;
    /** The first level with evictions, reruns of completed steps whose data is lost, fields that only agents read, changed budgets, judges and {@link Registers#CONVERSATIONS}. */
    public static final int DATA_LEVEL = 7;
    /** The first level whose votes on patches run a baseline, rank changed tests last, and stop candidates that cannot win. Its reruns may correct scripts and reopen votes. */
    public static final int BASELINE_LEVEL = 8;
    /** The first level whose votes on patches let the candidates repair patches that have failed. */
    public static final int REPAIR_LEVEL = 9;
    /** The first level whose votes on patches rank proven patches first, ask for a missing test, and let judges abstain. */
    public static final int PROOF_LEVEL = 10;
    /** The first level whose tasks name their models and limit their cost, and whose votes on patches take turns, have a review and notice a flaky check. */
    public static final int TURN_LEVEL = 11;
    /** The first level with {@link Registers#SUSPENSIONS}. */
    public static final int SUSPENSION_LEVEL = 12;
    /** The highest level that this release reads. */
    public static final int FEATURE_LEVEL = SUSPENSION_LEVEL;
    /** The level of entries without newer features, so that replicas of the previous release can read them too. */
    public static final int COMMON_LEVEL = 2;

    public LedgerEntry {
        commands = List.copyOf(commands);
    }
}

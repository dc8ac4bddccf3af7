package io.claudeflow.swarm.hivemind.leader.term;

import io.claudeflow.swarm.hivemind.ledger.LedgerEntry;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.Registers;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.hivemind.port.AgentTransport;
import io.claudeflow.swarm.hivemind.port.LedgerLog;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether all replicas can read the log entries that this release can write: during an update, replicas of two releases run side by side,
 * and one that cannot read an entry stops for good.
 */
public final class ReleaseCompatibility {
    private final LedgerView view;
    private final LedgerLog ledger;
    private final AgentTransport transport;

    public ReleaseCompatibility(LedgerView view, LedgerLog ledger, AgentTransport transport) {
        this.view = view;
        this.ledger = ledger;
        this.transport = transport;
    }

    /** Ordinals of voters that have not reported that they read registers; null: unknown, because the voters are being changed. */
    @Nullable
    public List<Integer> behind() {
        if (!view.registers().isEmpty()) {
            // A register was written already, so every present voter can read them.
            return List.of();
        }
        return below(LedgerEntry.REGISTER_LEVEL);
    }

    private @Nullable List<Integer> below(int level) {
        var members = ledger.group().members();
        return members == null
                ? null
                : members.voters()
                        .stream()
                        .filter(voter -> !voter.id().equals(members.self())
                                && transport.ledgerLevel(voter.ordinal()) < level)
                        .map(RaftGroup.Peer::ordinal)
                        .toList();
    }

    /** Whether all voters are known to read registers and changed specs. */
    public boolean one() {
        return List.of().equals(behind());
    }

    /** Whether all voters are known to read wide tasks: they say so, or the ledger has such a task already. */
    public boolean readWideTasks() {
        return List.of().equals(below(LedgerEntry.WIDE_LEVEL))
                || view.tasks().stream().anyMatch(task -> TaskLimits.wide(task.spec()));
    }

    /** Whether all voters are known to read entries about language models: the ledger has some already, or they say so. */
    public boolean readLlm() {
        return !view.llm().isEmpty() || List.of().equals(below(LedgerEntry.LLM_LEVEL))
                || view.tasks().stream().anyMatch(task -> TaskLimits.needsLlmLevel(task.spec()));
    }

    /** Why the level of reruns cannot be written; null: all voters say that they read it, or the ledger has a task of that level. */
    public @Nullable SwarmException rerunsUnreadable() {
        return List.of().equals(below(LedgerEntry.RERUN_LEVEL))
                || view.tasks().stream().anyMatch(task -> TaskLimits.needsRerunLevel(task.spec()))
                        ? null
                        : new SwarmException(ErrorCode.UNAVAILABLE,
                                "retries, artifacts, itemsFrom and valueFrom need all replicas of the hive-mind to be connected and of this release");
    }

    /** Whether all voters are known to read {@link LedgerEntry#DATA_LEVEL}: the ledger has used it already, or they say so. */
    public boolean readDataLevel() {
        return view.registers().get(Registers.EVICTIONS).version() > 0 || view.registers().conversationRules()
                || List.of().equals(below(LedgerEntry.DATA_LEVEL))
                || view.tasks().stream().anyMatch(task -> task.spec().hasLaterFields());
    }

    /** Whether all voters are known to read {@link LedgerEntry#BASELINE_LEVEL}: they say so, or the ledger has such a vote already. */
    public boolean readBaselineLevel() {
        return List.of().equals(below(LedgerEntry.BASELINE_LEVEL))
                || view.decisions().stream().anyMatch(decision -> decision.rules().hasCheckRules());
    }

    /** Whether all voters are known to read {@link LedgerEntry#REPAIR_LEVEL}: they say so, or the ledger has such a vote already. */
    public boolean readRepairLevel() {
        return List.of().equals(below(LedgerEntry.REPAIR_LEVEL))
                || view.decisions().stream().anyMatch(decision -> decision.rules().repairs() > 0);
    }

    /** Whether all voters are known to read {@link LedgerEntry#PROOF_LEVEL}: they say so, or the ledger has such a vote already. */
    public boolean readProofLevel() {
        return List.of().equals(below(LedgerEntry.PROOF_LEVEL))
                || view.decisions().stream().anyMatch(decision -> decision.rules().usesProof());
    }

    /** Whether all voters are known to read {@link LedgerEntry#TURN_LEVEL}: they say so, or the ledger has such a task or vote already. */
    public boolean readTurnLevel() {
        return List.of().equals(below(LedgerEntry.TURN_LEVEL))
                || view.tasks().stream().anyMatch(task -> task.spec().hasTurnFields())
                || view.decisions().stream().anyMatch(decision -> decision.rules().usesGroups());
    }

    /** Whether all voters say that they read {@link LedgerEntry#SUSPENSION_LEVEL}. */
    public boolean readSuspensionLevel() {
        return List.of().equals(below(LedgerEntry.SUSPENSION_LEVEL));
    }

    /** The error while {@link #readLlm} is false. */
    public static SwarmException llmUnreadable() {
        return new SwarmException(ErrorCode.UNAVAILABLE,
                "the first use of a language model needs all replicas of the hive-mind to be connected and of this release");
    }
}

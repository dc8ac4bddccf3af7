package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.llm.Account;
import io.claudeflow.swarm.hivemind.ledger.llm.Pause;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.ledger.swarm.Queen;
import io.claudeflow.swarm.hivemind.ledger.swarm.Register;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.Tombstone;
import io.claudeflow.swarm.mesh.hivemind.Trust;
import io.claudeflow.swarm.voting.Decision;
import org.jspecify.annotations.Nullable;

/** One change that an entry made. Applied in order to an image, these give the ledger's present state. */
public sealed interface LedgerChange {
    record TaskChanged(Task task) implements LedgerChange {}

    record TaskGone(Tombstone tombstone) implements LedgerChange {}

    /** A client's task was removed without a tombstone, because its client has settled it. */
    record TaskSettled(String taskUid) implements LedgerChange {}

    record DecisionChanged(Decision decision) implements LedgerChange {}

    record DecisionGone(String id) implements LedgerChange {}

    /** Another agent is queen, or none is. */
    record QueenChanged(Queen queen) implements LedgerChange {}

    record AgentDeclared(Agent agent) implements LedgerChange {}

    record AgentGone(String agentUid) implements LedgerChange {}

    /** An agent was lost, or is back. */
    record PresenceChanged(Agent agent) implements LedgerChange {}

    record TrustChanged(Trust trust) implements LedgerChange {}

    record DrainChanged(Drain drain) implements LedgerChange {}

    record MembershipChanged(Membership membership) implements LedgerChange {}

    record ArrangementChanged(SwarmSettings settings) implements LedgerChange {}

    record RegisterChanged(Register register) implements LedgerChange {}

    /** A change of the {@link LlmRecords}. A value of null means that the record was removed. */
    sealed interface LlmChange extends LedgerChange {}

    record AccountChanged(String id, @Nullable Account account) implements LlmChange {}

    record PauseChanged(String key, @Nullable Pause pause) implements LlmChange {}
}

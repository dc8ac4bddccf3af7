package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.DeclareAgents;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.RemoveAgents;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Declares agents to the ledger and remembers what was declared, so that nothing is sent twice. Any thread that may block; calls wait for
 * the ledger's commit.
 */
public final class DeclaredAgents {
    private final HivemindClient hivemind;
    private final Map<String, AgentDeclaration> told = new ConcurrentHashMap<>();

    public DeclaredAgents(HivemindClient hivemind) {
        this.hivemind = hivemind;
    }

    /** Declares all existing agents; the ledger removes others that it knew at {@code asOf}. Does not block. */
    Future<Void> all(Collection<AgentDeclaration> agents, long asOf) {
        return Future
                .all(new DeclareAgents(List.copyOf(agents), asOf).parts()
                        .stream()
                        .map(part -> hivemind.send(part, TraceContext.root()))
                        .toList())
                .<Void>mapEmpty()
                .onSuccess(_ -> {
                    told.clear();
                    agents.forEach(agent -> told.put(agent.agentUid(), agent));
                });
    }

    /** Declares one agent, unless the ledger already has the same declaration. */
    public void one(AgentDeclaration agent) {
        if (agent.equals(told.get(agent.agentUid()))) {
            return;
        }
        hivemind.ask(new DeclareAgents(List.of(agent), null),
                TraceContext.ofUid(agent.agentUid()));
        told.put(agent.agentUid(), agent);
    }

    /** Returns the UIDs of the agents that hold a step or are about to get one. */
    public Set<String> busy() {
        return ((HivemindReply.BusyAgents) hivemind.ask(new HivemindCommand.CordonAgents(Set.of(), Duration.ZERO),
                TraceContext.unsampled())).agentUids();
    }

    /** Removes the agent of a pod that is gone, so that its token is refused. Sends nothing for a pod that was never declared. */
    public void gone(String podUid, String reason) {
        var before = told.values().stream().filter(agent -> agent.podUid().equals(podUid)).findFirst().orElse(null);
        if (before != null) {
            hivemind.ask(new RemoveAgents(List.of(podUid), reason),
                    TraceContext.ofUid(before.agentUid()));
            told.remove(before.agentUid(), before);
        }
    }
}

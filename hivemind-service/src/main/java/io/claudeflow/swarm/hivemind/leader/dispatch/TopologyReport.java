package io.claudeflow.swarm.hivemind.leader.dispatch;

import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.swarm.Agent;
import io.claudeflow.swarm.hivemind.port.TopologyView;
import io.claudeflow.swarm.hivemind.topology.Positions;
import io.claudeflow.swarm.hivemind.topology.Ring;
import java.util.Comparator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports the topology with the presence and the load of every agent. */
public final class TopologyReport {
    private final LedgerView view;
    private final Supplier<Positions> positions;
    private final ConnectedAgents sessions;
    private final StepsByAgent stepsByAgent;

    public TopologyReport(LedgerView view, Supplier<Positions> positions, ConnectedAgents sessions,
            StepsByAgent stepsByAgent) {
        this.view = view;
        this.positions = positions;
        this.sessions = sessions;
        this.stepsByAgent = stepsByAgent;
    }

    /** Agents with a place first, the queen before the others unless a ring has its own order; then lost agents. */
    public TopologyView get() {
        var now = positions.get();
        var queen = now.queen().map(Agent::name).orElse(null);
        var standing = now.shape() instanceof Ring
                ? now.line().stream()
                : now.line().stream().sorted(Comparator.comparing(agent -> !agent.name().equals(queen)));
        var lost = view.agents().stream().filter(Agent::lost).sorted(Comparator.comparingLong(Agent::index));
        return new TopologyView(now.topology(), queen, view.queen().term(),
                Stream.concat(standing, lost).map(agent -> member(now, agent)).toList());
    }

    private TopologyView.Member member(Positions now, Agent agent) {
        var presence = agent.lost()
                ? TopologyView.Presence.LOST
                : sessions.of(agent.uid()) == null
                        ? TopologyView.Presence.DISCONNECTED
                        : TopologyView.Presence.CONNECTED;
        var above = agent.lost() ? null : now.shape().above(agent);
        return new TopologyView.Member(agent.name(), agent.declaration().type(), presence,
                above == null ? null : above.name(),
                (int) stepsByAgent.of(agent.uid()).stream().filter(held -> !held.step().waitsAtAgent()).count(),
                agent.declaration().slots());
    }
}

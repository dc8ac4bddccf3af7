package io.claudeflow.swarm.hivemind.leader.agents;

import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.term.LeaderMetrics;
import io.claudeflow.swarm.hivemind.ledger.Agent;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.hivemind.topology.Positions;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.Delivery;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Message;
import io.claudeflow.swarm.mesh.agent.v1.Received;
import io.claudeflow.swarm.mesh.agent.v1.Relayed;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Forwards messages between agents along the edges of the topology, without storing them. The receiver acknowledges a message; until then
 * the sender repeats it, also to a new leader.
 */
public final class AgentMessageRouter {
    private static final int MAX_PAYLOAD_BYTES = 64 * 1024;
    /** Most bytes of a message to all, summed over all receivers. */
    private static final long MAX_BROADCAST_BYTES = 8L << 20;
    private static final int SHOWN = 5;

    private final String cluster;
    private final LedgerView view;
    private final ConnectedAgents sessions;
    private final Supplier<Positions> positions;
    private final LeaderMetrics meters;

    public AgentMessageRouter(String cluster, LedgerView view, ConnectedAgents sessions,
            Supplier<Positions> positions, LeaderMetrics meters) {
        this.cluster = cluster;
        this.view = view;
        this.sessions = sessions;
        this.positions = positions;
        this.meters = meters;
    }

    /** Forwards an agent's message to another agent, or to all neighbours. */
    void take(String agentUid, Message message) {
        var answer = Relayed.newBuilder().setId(message.getId());
        try {
            int agents = handOn(agentUid, message);
            if (!message.getTo().isEmpty()) {
                // The receiver acknowledges it.
                return;
            }
            meters.message("taken");
            answer.setAgents(agents);
        } catch (SwarmException e) {
            meters.message("refused");
            answer.setCode(e.code().name()).setText(String.valueOf(e.getMessage()));
        }
        sessions.tell(agentUid, GatewayFrame.newBuilder().setRelayed(answer).build());
    }

    /** An agent has received or refused a message: tells its sender. */
    void received(Received received) {
        boolean taken = received.getCode().isEmpty();
        meters.message(taken ? "taken" : "refused");
        sessions.tell(received.getFromUid(),
                GatewayFrame.newBuilder()
                        .setRelayed(Relayed.newBuilder()
                                .setId(received.getId())
                                .setAgents(taken ? 1 : 0)
                                .setCode(received.getCode())
                                .setText(received.getText()))
                        .build());
    }

    /** The agent whose edges apply: the pod of a Job has no place in the topology and uses the queen's. */
    private Agent sender(String agentUid) {
        var agent = view.agent(agentUid);
        var standing = agent == null || agent.declaration().job() == null
                ? agent
                : positions.get().queen().orElse(null);
        if (standing == null) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "the swarm has no agents at the moment");
        }
        return standing;
    }

    private int handOn(String agentUid, Message message) {
        var from = sender(agentUid);
        var self = Objects.requireNonNullElse(view.agent(agentUid), from);
        int size = message.getPayload().size();
        if (size > MAX_PAYLOAD_BYTES) {
            throw new SwarmException(ErrorCode.INVALID,
                    "a message has " + size + " bytes, allowed are " + MAX_PAYLOAD_BYTES);
        }
        var receivers = message.getTo().isEmpty() ? neighbours(from) : List.of(receiver(from, message));
        if ((long) size * receivers.size() > MAX_BROADCAST_BYTES) {
            throw new SwarmException(ErrorCode.INVALID, size + " bytes for each of " + receivers.size()
                    + " agents are more than " + MAX_BROADCAST_BYTES + " together");
        }
        var frame = GatewayFrame.newBuilder()
                .setDelivery(Delivery.newBuilder().setFrom(self.name()).setFromUid(agentUid).setMessage(message))
                .build();
        receivers.forEach(receiver -> sessions.tell(receiver.uid(), frame));
        return receivers.size();
    }

    /** All connected agents to which an edge leads. */
    private List<Agent> neighbours(Agent from) {
        var shape = positions.get().shape();
        return positions.get()
                .standing()
                .stream()
                .filter(agent -> sessions.of(agent.uid()) != null && shape.joined(from, agent))
                .toList();
    }

    private Agent receiver(Agent from, Message message) {
        var now = positions.get();
        var name = message.getTo();
        var to = now.named(name).or(() -> now.named(cluster + "-" + name)).orElse(null);
        if (to == null && !message.getAnswers().isEmpty()) {
            // A Job has no place in the topology, but it may get answers to its own messages.
            var asked = view.agents()
                    .stream()
                    .filter(agent -> agent.declaration().job() != null && agent.name().equals(name))
                    .findFirst();
            if (asked.isPresent()) {
                return asked.get();
            }
        }
        if (to == null) {
            boolean lost = view.agents()
                    .stream()
                    .anyMatch(agent -> agent.name().equals(name) || agent.name().equals(cluster + "-" + name));
            throw lost
                    ? new SwarmException(ErrorCode.UNAVAILABLE, name + " is lost at the moment")
                    : new SwarmException(ErrorCode.NOT_FOUND, "the swarm has no agent " + name);
        }
        boolean back = !message.getAnswers().isEmpty() && now.shape().joined(to, from);
        if (!now.shape().joined(from, to) && !back) {
            throw new SwarmException(TaskRequests.TOPOLOGY_FORBIDS, forbidden(now, from, to));
        }
        if (sessions.of(to.uid()) == null) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, name + " is not connected at the moment");
        }
        return to;
    }

    private static String forbidden(Positions now, Agent from, Agent to) {
        var others = now.standing()
                .stream()
                .filter(agent -> now.shape().joined(from, agent))
                .map(Agent::name)
                .sorted()
                .toList();
        var shown = others.stream().limit(SHOWN).collect(Collectors.joining(", "));
        return "topology " + now.topology().name().toLowerCase(Locale.ROOT) + ": no edge leads from " + from.name()
                + " to " + to.name() + (others.isEmpty() ? "" : "; it may speak to " + shown)
                + (others.size() > SHOWN ? " and " + (others.size() - SHOWN) + " more" : "");
    }
}

package io.claudeflow.swarm.hivemind.leader.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.leader.TestLeader;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Message;
import io.claudeflow.swarm.mesh.agent.v1.Received;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which agents may send messages to which. */
class AgentMessageRouterTest extends TestLeader {
    private final Map<String, SessionId> agents = new HashMap<>();

    @BeforeEach
    void join() {
        for (var name : List.of("queen", "one", "two")) {
            agents.put(name, join(name, name.equals("queen") ? "coordinator" : "coder"));
        }
        commit();
    }

    private void arrange(Topology topology) {
        assertFalse(leader.role()
                .handle(Fixtures.setTopology(topology, List.of("coordinator"), ++generation))
                .failed());
        commit();
        told.clear();
    }

    private long generation;

    private void say(String from, Message.Builder message) {
        sessions().frames(of(from), List.of(AgentFrame.newBuilder().setMessage(message.setId("m")).build()));
    }

    private SessionId of(String agent) {
        return Objects.requireNonNull(agents.get(agent));
    }

    private static Message.Builder to(String name) {
        return Message.newBuilder().setTo(name).setPayload(ByteString.copyFromUtf8("hi"));
    }

    private List<GatewayFrame> heard(String agent) {
        return told.getOrDefault(of(agent), List.of());
    }

    private String refusal(String agent) {
        var answer = heard(agent).getLast().getRelayed();
        return answer.getCode() + ": " + answer.getText();
    }

    @Test
    void aMessageIsHandedOnWithItsSenderAndAnsweredByItsReceiver() {
        say("one", to("two"));
        var delivery = heard("two").getLast().getDelivery();
        assertEquals("one hi", delivery.getFrom() + " " + delivery.getMessage().getPayload().toStringUtf8());
        assertEquals(List.of(), heard("one").stream().filter(GatewayFrame::hasRelayed).toList());
        sessions().frames(of("two"), List.of(AgentFrame.newBuilder()
                .setReceived(Received.newBuilder().setId("m").setFromUid(delivery.getFromUid()))
                .build()));
        assertEquals(1, heard("one").getLast().getRelayed().getAgents());
    }

    @Test
    void aRefusalNamesTheEdgeThatIsMissing() {
        arrange(Topology.STAR);
        say("one", to("two"));
        assertEquals("TopologyForbids: topology star: no edge leads from one to two; it may speak to queen",
                refusal("one"));
        arrange(Topology.RING);
        say("one", to("queen"));
        assertEquals("TopologyForbids: topology ring: no edge leads from one to queen; it may speak to two",
                refusal("one"));
        say("queen", to("two").setAnswers("q"));
        assertEquals("queen", heard("two").getLast().getDelivery().getFrom(), "an answer goes back the way it came");
        say("one", to("three"));
        assertEquals("NotFound: the swarm has no agent three", refusal("one"));
        sessions().closed(of("two"));
        say("one", to("two"));
        assertEquals("Unavailable: two is not connected at the moment", refusal("one"));
    }

    @Test
    void aMessageToAllGoesToThoseToWhomAnEdgeLeads() {
        arrange(Topology.STAR);
        say("queen", to(""));
        assertEquals(2, heard("queen").getLast().getRelayed().getAgents());
        say("two", to(""));
        assertEquals(1, heard("two").getLast().getRelayed().getAgents());
        assertEquals("two", heard("queen").getLast().getDelivery().getFrom());
        say("two", to("").setPayload(ByteString.copyFrom(new byte[65_537])));
        assertEquals("Invalid: a message has 65537 bytes, allowed are 65536", refusal("two"));
    }
}

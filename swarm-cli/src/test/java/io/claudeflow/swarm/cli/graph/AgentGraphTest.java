package io.claudeflow.swarm.cli.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.claudeflow.swarm.client.graph.MermaidGraph;
import io.claudeflow.swarm.client.graph.SvgGraph;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class AgentGraphTest {
    private static AgentGraph graph(String yaml) {
        return new AgentGraph(new ObjectMapper().valueToTree(new Yaml().load(yaml)));
    }

    private static AgentGraph tree() {
        return graph("""
                topology: hierarchical
                queen: lead
                queenTerm: 2
                agents:
                - {name: lead, type: coordinator, status: Connected, busy: 0/1}
                - {name: second, type: coordinator, status: Lost, busy: 0/1, above: lead}
                - {name: a, type: coder, status: Connected, busy: 1/2, above: second}
                - {name: b, type: coder, status: Disconnected, busy: 0/2, above: lead}
                """);
    }

    private static AgentGraph ring() {
        return graph("""
                topology: ring
                queenTerm: 0
                agents:
                - {name: x, type: coder, status: Connected, busy: 0/1}
                - {name: y, type: coder, status: Connected, busy: 0/1}
                - {name: w, type: warm, status: Connected, busy: 0/1}
                """);
    }

    @Test
    void onATerminalATreeIsATree() {
        assertEquals("""
                hierarchical of 4 agents; the queen is lead (term 2)
                AGENT       TYPE          STATUS         BUSY
                lead ♛      coordinator   Connected      0/1
                ├─ second   coordinator   Lost           0/1
                │  └─ a     coder         Connected      1/2
                └─ b        coder         Disconnected   0/2""", String.join("\n", tree().lines(false)));
    }

    @Test
    void aRingComesBackToItsFirstPastWarmAgents() {
        assertEquals(List.of("ring of 3 agents", "AGENT   TYPE    STATUS      BUSY", "x       coder   Connected   0/1",
                "→ y     coder   Connected   0/1", "→ x", "w       warm    Connected   0/1"), ring().lines(false));
        var mermaid = MermaidGraph.draw(ring().graph());
        assertTrue(mermaid.contains("  n1 --> n0\n  n0 --> n1\n"), mermaid);
    }

    @Test
    void aMeshIsJoinedBothWays() {
        var mesh = graph("""
                topology: mesh
                agents: [{name: x, status: Connected}, {name: y, status: Lost}, {name: z, status: Connected}]
                """);
        var mermaid = MermaidGraph.draw(mesh.graph());
        assertTrue(mermaid.contains("  n0 --- n1\n  n0 --- n2\n  n1 --- n2\n"), mermaid);
        assertEquals(3 + 1, SvgGraph.draw(mesh.graph()).split("<path d=\"M[0-9]+ ", -1).length - 1,
                "three lines and the arrow's head");
    }
}

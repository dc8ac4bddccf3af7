package io.claudeflow.swarm.cli.graph;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.graph.Graph;
import io.claudeflow.swarm.client.graph.Graph.Shape;
import io.claudeflow.swarm.mesh.hivemind.WarmLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The agents of a swarm and the connections between them, from {@code GET /v1/topology}. */
public final class AgentGraph {
    /** A mesh of more agents is drawn without edges, because they would cover everything. */
    private static final int MAX_AGENTS_WITH_EDGES = 12;
    private static final Map<String, Shape> SHAPES = Map.of("mesh", Shape.MESH, "ring", Shape.RING);

    private final JsonNode formation;
    private final Shape shape;
    private final List<JsonNode> agents;
    /** Without the warm agents, which a ring passes over. */
    private final List<JsonNode> ring;

    public AgentGraph(JsonNode formation) {
        this.formation = formation;
        shape = SHAPES.getOrDefault(formation.path("topology").asText(), Shape.FLOW);
        agents = formation.path("agents").valueStream().toList();
        ring = agents.stream()
                .filter(agent -> shape == Shape.RING && !agent.path("type").asText().equals(WarmLabels.TYPE))
                .toList();
    }

    /** The graph for Mermaid and SVG. */
    public Graph graph() {
        var nodes = new ArrayList<Graph.Node>();
        for (int i = 0; i < agents.size(); i++) {
            var agent = agents.get(i);
            nodes.add(new Graph.Node(name(agent), agent.path("status").asText(),
                    (isQueen(agent) ? "queen" : agent.path("type").asText()) + " " + agent.path("busy").asText(),
                    after(i)));
        }
        return new Graph(title(), shape, nodes, formation.path("queen").asText());
    }

    private List<String> after(int index) {
        return switch (shape) {
            case FLOW -> agents.get(index).path("above").isTextual()
                    ? List.of(agents.get(index).path("above").asText())
                    : List.of();
            case RING -> {
                int place = ring.indexOf(agents.get(index));
                yield place < 0 || ring.size() < 2
                        ? List.of()
                        : List.of(name(ring.get(Math.floorMod(place - 1, ring.size()))));
            }
            case MESH -> agents.size() > MAX_AGENTS_WITH_EDGES
                    ? List.of()
                    : agents.subList(0, index).stream().map(AgentGraph::name).toList();
        };
    }

    private String title() {
        return formation.path("topology").asText() + " of " + agents.size()
                + (agents.size() == 1 ? " agent" : " agents")
                + (formation.has("queen")
                        ? "; the queen is " + formation.path("queen").asText() + " (term "
                                + formation.path("queenTerm").asText() + ")"
                        : "");
    }

    /** The graph as text for a terminal. */
    public List<String> lines(boolean colour) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("AGENT", "TYPE", "STATUS", "BUSY"));
        if (shape == Shape.FLOW) {
            agents.stream().filter(agent -> !agent.path("above").isTextual()).forEach(top -> branch(top, "", "", rows));
        } else {
            ring.forEach(agent -> rows.add(row(agent, rows.size() > 1 ? "→ " : "")));
            if (ring.size() > 1) {
                rows.add(List.of("→ " + name(ring.getFirst())));
            }
            agents.stream().filter(agent -> !ring.contains(agent)).forEach(agent -> rows.add(row(agent, "")));
        }
        var columns = new Columns(colour);
        columns.fit(rows);
        var lines = new ArrayList<>(List.of(title()));
        rows.forEach(row -> lines.add(columns.row(row)));
        return lines;
    }

    /** Adds an agent and the agents below it as a tree. */
    private void branch(JsonNode agent, String prefix, String indent, List<List<String>> rows) {
        rows.add(row(agent, prefix));
        var below = agents.stream().filter(other -> other.path("above").asText().equals(name(agent))).toList();
        for (var one : below) {
            boolean last = one.equals(below.getLast());
            branch(one, indent + (last ? "└─ " : "├─ "), indent + (last ? "   " : "│  "), rows);
        }
    }

    private List<String> row(JsonNode agent, String prefix) {
        return List.of(prefix + name(agent) + (isQueen(agent) ? " ♛" : ""), agent.path("type").asText(),
                agent.path("status").asText(), agent.path("busy").asText());
    }

    private boolean isQueen(JsonNode agent) {
        return name(agent).equals(formation.path("queen").asText());
    }

    private static String name(JsonNode agent) {
        return agent.path("name").asText();
    }
}

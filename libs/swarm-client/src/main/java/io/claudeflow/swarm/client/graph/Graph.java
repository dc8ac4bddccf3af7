package io.claudeflow.swarm.client.graph;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A graph to draw.
 *
 * @param title description for people who cannot see it
 * @param nodes in drawing order
 * @param queen the name of the node that is the queen; empty: none
 */
public record Graph(String title, Shape shape, List<Node> nodes, String queen) {
    public Graph {
        nodes = List.copyOf(nodes);
    }

    /** Meaning of the edges, which also determines the layout. */
    public enum Shape {
        /** Directed, from left to right. */
        FLOW,
        /** Directed, in a circle. */
        RING,
        /** Undirected, between any two nodes. */
        MESH
    }

    /**
     * A node, drawn as a box.
     *
     * @param phase determines its colour; may be empty
     * @param detail may be empty
     * @param after names of the nodes with an edge to this one
     */
    public record Node(String name, String phase, String detail, List<String> after) {
        public Node {
            after = List.copyOf(after);
        }
    }

    /** Layer of each node by name: the length of the longest path to it. Limited by the number of nodes if there is a cycle. */
    public Map<String, Integer> layers() {
        var layers = new HashMap<String, Integer>();
        for (int round = 0; round < nodes.size(); round++) {
            for (var node : nodes) {
                int layer = node.after()
                        .stream()
                        .mapToInt(name -> layers.getOrDefault(name, 0) + 1)
                        .max()
                        .orElse(0);
                layers.put(node.name(), Math.min(layer, nodes.size() - 1));
            }
        }
        return layers;
    }
}

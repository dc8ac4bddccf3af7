package io.claudeflow.swarm.cli.graph;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.graph.Graph;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.jobs.patch.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Builds the graph of a SwarmTask: its subtasks in the order of the spec, then its own script if it has one. */
final class TaskGraph {
    private TaskGraph() {}

    /** The graph of a SwarmTask, with or without a status. */
    public static Graph of(KubeObject task) {
        var states = new HashMap<String, JsonNode>();
        task.json().path("status").path("subtasks").forEach(state -> states.put(state.path("name").asText(), state));
        var nodes = new ArrayList<Graph.Node>();
        for (var subtask : task.json().path("spec").path("subtasks")) {
            var name = subtask.path("name").asText();
            var needed = new ArrayList<String>();
            subtask.path("dependsOn").forEach(other -> needed.add(other.asText()));
            if (subtask.has("itemsFrom") && !needed.contains(subtask.path("itemsFrom").asText())) {
                needed.add(subtask.path("itemsFrom").asText());
            }
            var state = states.getOrDefault(name, task.json().path("nothing"));
            nodes.add(new Graph.Node(name, state.path("phase").asText(), detail(subtask, state), needed));
        }
        if (!task.text("spec.task").isEmpty()) {
            nodes.add(new Graph.Node(task.name(), phase(task, nodes), "", withoutFollowers(nodes)));
        }
        return new Graph("Graph of task " + task.name(), Graph.Shape.FLOW, nodes, "");
    }

    /** The graph of a vote: the parts of a divided fix side by side, each candidate and its review, in a row if they take turns, and then the task. */
    static Graph ofVote(KubeObject task, List<Part> parts, List<Candidate> candidates) {
        boolean inTurn = task.json().at("/spec/consensus/inTurn").asBoolean();
        var nodes = new ArrayList<Graph.Node>();
        for (var part : parts) {
            nodes.add(new Graph.Node(part.name(), part.phase(),
                    detail(Phrases.counted(part.findings(), "finding"), part.leftOut().isEmpty() ? "" : part.state()),
                    List.of()));
        }
        for (var candidate : candidates) {
            var turn = candidate.turn();
            nodes.add(new Graph.Node(candidate.name(), candidate.phase(),
                    detail(turn.merge() ? "the merged parts" : turn.model(), candidate.proof()),
                    inTurn ? withoutFollowers(nodes) : List.of()));
            if (!turn.review().isEmpty()) {
                var phase = switch (turn.review()) {
                    case Candidate.IN_REVIEW -> "Running";
                    case Candidate.ACCEPTED -> "Completed";
                    default -> "Failed";
                };
                nodes.add(new Graph.Node(Candidate.reviewOf(candidate.name()), phase,
                        detail(turn.reviewer(), turn.review()), List.of(candidate.name())));
            }
        }
        nodes.add(new Graph.Node(task.name(), task.text("status.phase"), "", withoutFollowers(nodes)));
        return new Graph("Graph of task " + task.name(), Graph.Shape.FLOW, nodes, "");
    }

    private static String detail(String model, String state) {
        return Phrases.printable(model) + (model.isEmpty() || state.isEmpty() ? "" : ", ") + state;
    }

    private static String detail(JsonNode subtask, JsonNode state) {
        int items = subtask.path("items").size();
        var parts = new ArrayList<String>();
        if (items > 0) {
            parts.add(state.path("done").asText("0/" + items) + " items");
        }
        if (subtask.has("when")) {
            parts.add("when " + subtask.path("when").asText());
        }
        return String.join(", ", parts);
    }

    /** The task's own script runs after its subtasks. */
    private static String phase(KubeObject task, List<Graph.Node> subtasks) {
        var phase = task.text("status.phase");
        boolean ended = subtasks.stream().allMatch(node -> List.of("Completed", "Skipped").contains(node.phase()));
        boolean over = List.of("Completed", "Failed", "Cancelled").contains(phase);
        return over || ended || phase.isEmpty() ? phase : "Blocked";
    }

    private static List<String> withoutFollowers(List<Graph.Node> nodes) {
        return nodes.stream()
                .map(Graph.Node::name)
                .filter(name -> nodes.stream().noneMatch(other -> other.after().contains(name)))
                .toList();
    }
}

package io.claudeflow.swarm.localswarm.board;

import static java.time.temporal.ChronoUnit.SECONDS;

import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.resource.ConditionSeverity;
import java.time.Instant;
import java.util.List;

/**
 * One object on the board.
 *
 * @param state one word
 * @param detail what it waits for, or what is wrong; empty if there is nothing to report
 */
public record BoardRow(String kind, String name, String state, String detail) {
    private static final String STARTING = "Starting";

    /** Row of a SwarmCluster; it shows Starting, or less, until the cluster is ready in this run. */
    static BoardRow cluster(KubeObject cluster, Readiness readiness) {
        var phase = cluster.text("status.phase", "Pending");
        if (readiness.stale(cluster)) {
            return new BoardRow("swarmcluster", cluster.qualifiedName(), STARTING, "");
        }
        if (readiness.ready(cluster)) {
            return Readiness.full(cluster)
                    ? new BoardRow("swarmcluster", cluster.qualifiedName(), "Degraded",
                            cluster.condition("Ready").orElseThrow().message())
                    : new BoardRow("swarmcluster", cluster.qualifiedName(), "Ready", agents(cluster));
        }
        var wrong = ConditionSeverity.notFine(cluster)
                .stream()
                .filter(condition -> !ConditionSeverity.notAvailable(condition))
                .toList();
        var ready = cluster.condition("Ready").map(KubeObject.Condition::message).orElse("");
        var detail = !ready.isEmpty() ? ready : wrong.isEmpty() ? "" : ConditionSeverity.sentence(wrong.getFirst());
        return new BoardRow("swarmcluster", cluster.qualifiedName(), phase.equals("Ready") ? STARTING : phase,
                cluster.holds("Ready") ? agents(cluster) : detail);
    }

    /** Whether the object still has the status of a previous run. Compared in whole seconds, like the times of conditions. */
    private static boolean stale(KubeObject object, Instant begin) {
        return object.changed("Ready").filter(changed -> changed.isBefore(begin.truncatedTo(SECONDS))).isPresent();
    }

    /** Row of a pod that does not run an agent. */
    static BoardRow pod(KubeObject pod, Instant begin) {
        if (stale(pod, begin)) {
            return new BoardRow("pod", pod.qualifiedName(), STARTING, "");
        }
        var phase = pod.text("status.phase", "Pending");
        if (!pod.text("metadata.deletionTimestamp").isEmpty()) {
            return new BoardRow("pod", pod.qualifiedName(), "Terminating", "");
        }
        var ready = pod.condition("Ready").filter(condition -> condition.status().equals("True")).isPresent();
        var waiting = waiting(pod);
        return new BoardRow("pod", pod.qualifiedName(), phase.equals("Running") && ready
                ? "Ready"
                : waiting.isEmpty() ? phase : waiting.getFirst(), waiting.size() > 1 ? waiting.getLast() : "");
    }

    private static List<String> waiting(KubeObject pod) {
        for (var container : pod.json().path("status").path("containerStatuses")) {
            var state = container.path("state").path("waiting");
            if (state.hasNonNull("reason")) {
                return state.hasNonNull("message")
                        ? List.of(state.path("reason").asText(), state.path("message").asText())
                        : List.of(state.path("reason").asText());
            }
        }
        return List.of();
    }

    /** Row of a SwarmAgent. */
    static BoardRow agent(KubeObject agent, Instant begin) {
        if (stale(agent, begin)) {
            return new BoardRow("swarmagent", agent.qualifiedName(), STARTING, agent.text("spec.type"));
        }
        var wrong = ConditionSeverity.notFine(agent)
                .stream()
                .filter(condition -> condition.type().equals("ClusterResolved")
                        || List.of("Refused", "NameTaken", "PodFailed").contains(condition.reason()))
                .findFirst();
        return new BoardRow("swarmagent", agent.qualifiedName(), agent.text("status.phase", "Pending"),
                wrong.map(ConditionSeverity::sentence).orElse(agent.text("spec.type")));
    }

    /** The row as a part of a message about what is not ready. */
    String phrase() {
        return kind + " " + name + " is " + (state.equals("Running") ? "running but not ready" : state)
                + (detail.isEmpty() ? "" : " (" + detail.replace('\n', ' ') + ")");
    }

    private static String agents(KubeObject cluster) {
        return Phrases.counted(cluster.number("status.agents.connected", 0), "agent");
    }
}

package io.claudeflow.swarm.cli.task;

import io.claudeflow.swarm.cli.adapter.kube.KubeObject;

/** Describes the state of a running or waiting task in one line. Pure. */
final class TaskStep {
    private TaskStep() {}

    static String of(KubeObject task) {
        var phase = task.text("status.phase");
        var line = new StringBuilder(TaskEnd.label(task))
                .append(": ")
                .append(phase.isEmpty() ? "Pending" : phase);
        var call = task.json().at("/status/approvals/0");
        if (call.isObject()) {
            return line + ": a call waits; see it with swarm task chat, and decide with: swarm task approve|reject "
                    + task.name() + " " + call.path("id").asText();
        }
        if (TaskEnd.hasCandidates(task) && phase.equals("Running") && !task.holds("InputRequired")
                && !task.texts("status.assignedAgents").isEmpty()) {
            // Each candidate has a line of its own.
            return line.toString();
        }
        var agents = task.texts("status.assignedAgents");
        if (!agents.isEmpty()) {
            line.append(" on ").append(String.join(", ", agents));
        }
        int attempt = attempt(task);
        if (attempt > 1) {
            line.append(", attempt ").append(attempt);
        }
        int progress = task.number("status.progress", -1);
        if (progress >= 0 && !TaskEnd.hasCandidates(task)) {
            line.append(", ").append(progress).append(" %");
        }
        var message = task.text("status.message");
        if (message.isEmpty()) {
            message = task.conditions()
                    .stream()
                    .filter(condition -> condition.status().equals("False")
                            && (condition.type().equals("ClusterResolved") || condition.type().equals("Accepted")))
                    .map(KubeObject.Condition::message)
                    .findFirst()
                    .orElse("");
        }
        return line + (message.isEmpty() ? "" : ": " + message);
    }

    /** The status counts the attempts of all steps together. For a task of several steps, people count how often they have started it. */
    static int attempt(KubeObject task) {
        boolean several = !task.texts("spec.subtasks").isEmpty() || !task.texts("status.subtasks").isEmpty()
                || TaskEnd.hasCandidates(task);
        return several ? task.number("status.rerun", 0) + 1 : task.number("status.attempts", 0);
    }
}

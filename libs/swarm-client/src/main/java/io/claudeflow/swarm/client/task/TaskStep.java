package io.claudeflow.swarm.client.task;

/** Describes the state of a running or waiting task in one line. Pure. */
final class TaskStep {
    private TaskStep() {}

    static String of(TaskView task) {
        var status = task.status();
        var line = new StringBuilder(task.label()).append(": ")
                .append(status.phase().isEmpty() ? "Pending" : status.phase());
        if (!status.waitingCall().isEmpty()) {
            return line + ": a call waits; see it with swarm task chat, and decide with: swarm task approve|reject "
                    + task.name() + " " + status.waitingCall();
        }
        var agents = status.execution().agents();
        if (status.hasCandidates() && status.phase().equals("Running") && !status.inputRequired()
                && !agents.isEmpty() && !status.waitsForService()) {
            // Each candidate has a line of its own.
            return line.toString();
        }
        if (!agents.isEmpty()) {
            line.append(" on ").append(String.join(", ", agents));
        }
        if (status.execution().attempt() > 1) {
            line.append(", attempt ").append(status.execution().attempt());
        }
        if (status.progress() != null && !status.hasCandidates()) {
            line.append(", ").append(status.progress()).append(" %");
        }
        return line + (status.message().isEmpty() ? "" : ": " + status.message());
    }
}

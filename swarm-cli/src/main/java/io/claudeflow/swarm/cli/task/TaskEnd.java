package io.claudeflow.swarm.cli.task;

import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Optional;

/**
 * Result of a task that has ended.
 *
 * @param exitCode exit code of a command that waited for it: 0; the script's own code; 124 after a timeout; else 1
 * @param sentence message for people
 */
public record TaskEnd(int exitCode, String sentence) {
    private static final int LAST_EXIT_CODE = 255;

    /** The result; empty if the task has not ended. */
    public static Optional<TaskEnd> of(KubeObject task) {
        var name = label(task);
        var message = task.text("status.message");
        var failed = task.condition("Failed");
        var reason = failed.map(KubeObject.Condition::reason).orElse(task.text("status.reason"));
        var why = message.isEmpty() ? failed.map(KubeObject.Condition::message).orElse("") : message;
        return switch (task.text("status.phase")) {
            case "Completed" -> Optional.of(new TaskEnd(ExitCode.OK, name + " is complete" + details(task)));
            case "Cancelled" -> Optional.of(new TaskEnd(ExitCode.FAILED, name + " was cancelled" + colon(why)));
            case "Failed" -> Optional.of(new TaskEnd(failedCode(task, reason),
                    name + " failed" + (reason.isEmpty() ? "" : " (" + reason + ")") + colon(why) + details(task)));
            default -> Optional.empty();
        };
    }

    /** The failure of a command that waits for a task which the operator refuses; empty if it is not refused. */
    public static Optional<SwarmException> refusal(KubeObject task) {
        return task.refusal().map(why -> new SwarmException(ErrorCode.INVALID, label(task) + " was refused: " + why));
    }

    /** Names a task in messages. */
    static String label(KubeObject task) {
        return (task.json().path("status").has("uid") ? "task " : "swarmtask/") + task.name();
    }

    public static boolean hasCandidates(KubeObject task) {
        var status = task.json().path("status");
        return status.has("decisionId") || status.has("vote");
    }

    private static int failedCode(KubeObject task, String reason) {
        if (reason.equals("TimedOut")) {
            return ExitCode.TASK_TIMED_OUT;
        }
        int own = task.number("status.exitCode", 0);
        return own > 0 && own <= LAST_EXIT_CODE ? own : ExitCode.FAILED;
    }

    private static String colon(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    private static String details(KubeObject task) {
        var agents = String.join(", ", task.texts("status.assignedAgents"));
        var duration = task.text("status.duration");
        int attempts = TaskStep.attempt(task);
        return (agents.isEmpty() ? "" : ", by " + agents) + (duration.isEmpty() ? "" : ", in " + duration)
                + (attempts > 1 ? ", at attempt " + attempts : "");
    }
}

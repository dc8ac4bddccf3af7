package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.config.Durations;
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

    /** The result of a SwarmTask; empty if it has not ended. */
    public static Optional<TaskEnd> of(KubeObject task) {
        return of(TaskView.ofResource(task));
    }

    /** The result; empty if the task has not ended. */
    public static Optional<TaskEnd> of(TaskView task) {
        var name = task.label();
        var status = task.status();
        var why = colon(status.message());
        return switch (status.phase()) {
            case "Completed" ->
                Optional.of(new TaskEnd(ExitCode.OK,
                        name + " is complete" + (status.stoppedAsPassing() ? why : "") + details(status.execution())));
            case "Cancelled" -> Optional.of(new TaskEnd(ExitCode.FAILED, name + " was cancelled" + why));
            case "Failed" -> Optional.of(new TaskEnd(failedCode(status),
                    name + " failed" + (status.reason().isEmpty() ? "" : " (" + status.reason() + ")") + why
                            + details(status.execution())));
            default -> Optional.empty();
        };
    }

    /** The failure of a command that waits for a task which the operator refuses; empty if it is not refused. */
    public static Optional<SwarmException> refusal(KubeObject task) {
        return task.refusal()
                .map(why -> new SwarmException(ErrorCode.INVALID, "swarmtask/" + task.name() + " was refused: " + why));
    }

    private static int failedCode(TaskStatus status) {
        if (status.reason().equals("TimedOut")) {
            return ExitCode.TASK_TIMED_OUT;
        }
        return status.exitCode() > 0 && status.exitCode() <= LAST_EXIT_CODE ? status.exitCode() : ExitCode.FAILED;
    }

    private static String colon(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    private static String details(TaskStatus.Execution execution) {
        return (execution.agents().isEmpty() ? "" : ", by " + String.join(", ", execution.agents()))
                + (execution.duration().isEmpty() ? "" : ", in " + Age.rounded(Durations.parse(execution.duration())))
                + (execution.attempt() > 1 ? ", at attempt " + execution.attempt() : "");
    }
}

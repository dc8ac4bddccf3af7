package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.script.Submission;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.agent.v1.TaskSubmitted;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.Consumer;

/** The tasks that a step has submitted, each sent again until it is answered. Used on one Vert.x context. */
final class PendingSubmissions extends PendingRequests<String> {
    static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final int NAME = 48;

    private final Step step;
    private final String task;
    private final SessionCounts counts;

    PendingSubmissions(Context context, Step step, String task, Consumer<AgentFrame> out, SessionCounts counts,
            Duration deadline) {
        super(context, out, deadline, "submitted tasks",
                "the task may or may not have been taken");
        this.step = step;
        this.task = task;
        this.counts = counts;
    }

    Future<String> submit(Submission submission) {
        return say(number -> Frames.submit(step, number,
                submission.name().isEmpty() ? name(number) : submission.name(), submission));
    }

    /** A unique name: the submitting task's name, shortened, with attempt and request number. */
    private String name(long number) {
        return task.substring(0, Math.min(NAME, task.length())) + "-" + step.getAttempt() + "-" + number;
    }

    void answered(TaskSubmitted answer) {
        if (answer.getTaskUid().isEmpty()) {
            fail(answer.getNumber(), new SwarmException(Frames.code(answer.getCode()), answer.getMessage()));
        } else if (complete(answer.getNumber(), answer.getTaskUid())) {
            counts.submission();
        }
    }
}

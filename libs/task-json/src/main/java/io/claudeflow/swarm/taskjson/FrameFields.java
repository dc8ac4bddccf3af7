package io.claudeflow.swarm.taskjson;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.agent.v1.SubmitTask;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.task.v1.Work;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives the fields of the gRPC protocols the names that they have in a SwarmTask, and passes them to {@link TaskPlanner}. */
public final class FrameFields {
    private FrameFields() {}

    /** Throws IllegalArgumentException for a negative duration. */
    public static TaskPlan plan(Work work, boolean person) {
        var task = fields(work.getExecutor(), work.getScript(), work.getParametersMap(), work.getAgentType(),
                work.getRequiredCapabilitiesList())
                .put("priority", work.hasPriority() ? work.getPriority() : null)
                .put("timeout", duration("timeout_millis", work.getTimeoutMillis()))
                .put("queueTimeout", duration("queue_timeout_millis", work.getQueueTimeoutMillis()))
                .put("startTimeout", duration("start_timeout_millis", work.getStartTimeoutMillis()))
                .put("heartbeatTimeout", duration("heartbeat_timeout_millis", work.getHeartbeatTimeoutMillis()))
                .put("deadline", duration("deadline_millis", work.getDeadlineMillis()))
                .put("resume", work.getResume());
        work.getEnvironmentMap()
                .forEach((name, value) -> task.withArrayProperty("environment")
                        .addObject()
                        .put("name", name)
                        .put("value", value));
        work.getAgentSelectorMap().forEach(task.putObject("agentSelector").putObject("matchLabels")::put);
        task.putObject("retries")
                .put("limit", work.hasRetryLimit() ? work.getRetryLimit() : null)
                .put("backoff", duration("retry_backoff_millis", work.getRetryBackoffMillis()))
                .put("onLost", work.getLostNever() ? "never" : null);
        return TaskPlanner.plan(task, TaskContext.ofClient(person));
    }

    /** The task of a script or a model. */
    public static TaskPlan plan(SubmitTask submit, TaskSpec parent) {
        var task = fields(submit.getExecutor(), submit.getScript(), submit.getParametersMap(), submit.getAgentType(),
                submit.getRequiredCapabilitiesList())
                .put("priority", submit.hasPriority() ? submit.getPriority() : null);
        task.putObject("agentSelector").put("name", submit.getAgentName().isEmpty() ? null : submit.getAgentName());
        return TaskPlanner.plan(task, TaskContext.ofStep(parent, submit.getStep().getPath(),
                submit.getExecutor().equals(ExecutorType.LLM.word())));
    }

    private static ObjectNode fields(String executor, String script, Map<String, String> parameters, String agentType,
            List<String> capabilities) {
        var task = Json.MAPPER.createObjectNode()
                .put("executor", executor.isEmpty() ? null : executor)
                .put("task", script)
                .put("agentType", agentType);
        parameters.forEach(task.putObject("parameters")::put);
        capabilities.forEach(task.putArray("requiredCapabilities")::add);
        return task;
    }

    /** Programs send the largest number to mean no limit. */
    private static @Nullable String duration(String field, long millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("work." + field + ": " + millis + " is below 0");
        }
        return millis == 0 ? null : Math.min(millis, TaskReader.MAX_DURATION.toMillis()) + "ms";
    }
}

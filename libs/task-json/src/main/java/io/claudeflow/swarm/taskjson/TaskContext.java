package io.claudeflow.swarm.taskjson;

import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import org.jspecify.annotations.Nullable;

/**
 * Who submits a task, and the values of the defaults that {@link TaskSource} gives them.
 *
 * @param place where the steps run, by the task's own fields and those of its swarm
 * @param strategy that of the swarm
 * @param hasModel true if it is unknown, as is {@code hasMemory}; a step that needs either then fails with the reason
 * @param parent the task that submits it; null: none
 * @param parentStep the path of the step that submits it
 */
public record TaskContext(TaskSource source, StepPlace place, Strategy strategy, boolean hasModel, boolean hasMemory,
        @Nullable TaskSpec parent, String parentStep) {
    public static TaskContext ofSwarm(StepPlace place, Strategy strategy, boolean hasModel, boolean hasMemory) {
        return new TaskContext(TaskSource.SWARMTASK, place, strategy, hasModel, hasMemory, null, "");
    }

    public static TaskContext ofClient(boolean person) {
        return new TaskContext(TaskSource.client(person), StepPlace.AGENT, Strategy.PARALLEL, true, true, null, "");
    }

    public static TaskContext ofStep(TaskSpec parent, String path, boolean model) {
        return new TaskContext(model ? TaskSource.MODEL : TaskSource.SCRIPT, StepPlace.AGENT, Strategy.PARALLEL, true,
                true, parent, path);
    }
}

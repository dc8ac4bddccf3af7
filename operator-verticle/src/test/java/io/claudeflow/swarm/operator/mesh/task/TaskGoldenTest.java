package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.taskjson.TaskPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Golden tests for a SwarmTask and its SwarmCluster: what is submitted to the ledger, or why nothing is. */
public class TaskGoldenTest {
    private static final Images IMAGES = new Images("o", "h", "claudeflow/swarm-agent:1", "g", "n", "ng", "a", "l",
            Map.of(),
            "IfNotPresent");

    /** What the ledger gets of a task. */
    public static TaskSpec accepted(SwarmTask task, SwarmCluster cluster) {
        return TaskSpecMapper.plan(task, cluster, Golden.IMAGES, _ -> false).orThrow();
    }

    @TestFactory
    Stream<DynamicTest> resolved() {
        return Golden.cases("task", in -> {
            var task = Golden.one(in, SwarmTask.class);
            var cluster = Golden.one(in, SwarmCluster.class);
            var name = cluster.getMetadata().getName();
            var plan = TaskSpecMapper.plan(task, cluster, IMAGES, agent -> agent.equals(name + "-analyst-1"));
            if (plan instanceof TaskPlan.Refused refused) {
                return List.of(Map.of("refused", refused.message()));
            }
            var spec = plan.orThrow();
            var out = new ArrayList<Object>(List.of(Map.of("submitted", spec.toString())));
            if (spec.place().job()) {
                var subtasks = spec.workflow().subtasks();
                var path = subtasks.isEmpty() ? "" : subtasks.getFirst().paths().getFirst();
                var step = new StepKey(task.getMetadata().getUid(), path, 2);
                out.addAll(TaskJobs.desired(task, spec, step, cluster, Golden.SWARM, IMAGES));
            }
            return out;
        });
    }
}

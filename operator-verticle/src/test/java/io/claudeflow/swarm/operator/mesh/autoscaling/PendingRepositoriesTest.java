package io.claudeflow.swarm.operator.mesh.autoscaling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.RepositoriesStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.mesh.autoscaler.ScalingPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PendingRepositoriesTest {
    private final List<SwarmTask> tasks = new ArrayList<>(List.of(new SwarmTask()));
    private final PendingRepositories pending = new PendingRepositories("own", () -> tasks);

    private void addTemplate(String clusterUid, int count) {
        var task = new SwarmTask();
        task.setStatus(SwarmTaskStatus.builder()
                .clusterUid(clusterUid)
                .repositories(new RepositoriesStatus(count, 0, count, 0, 0, 0, 0, 0))
                .build());
        tasks.add(task);
    }

    private Map<String, Double> metrics(String query) {
        return pending.metrics(
                List.of(new ScalingPolicy.Metric(PendingRepositories.METRIC, ScalingPolicy.Target.AVERAGE_VALUE, 2,
                        query)));
    }

    @Test
    void onlyTheTemplatesOfThisSwarmCount() {
        addTemplate("other", 7);
        assertEquals(Map.of(), metrics(""));

        addTemplate("own", 3);
        addTemplate("own", 2);
        assertEquals(Map.of(PendingRepositories.METRIC, 5.0), metrics(""));
        assertEquals(Map.of(), metrics("sum(mine)"));
    }

    @Test
    void oneZeroFollowsTheDeletionOfTheLastTemplate() {
        addTemplate("own", 3);
        assertEquals(Map.of(PendingRepositories.METRIC, 3.0), metrics(""));

        tasks.clear();

        assertEquals(Map.of(PendingRepositories.METRIC, 0.0), metrics(""));
        assertEquals(Map.of(), metrics(""));
    }
}

package io.claudeflow.swarm.cli.job;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.task.submit.MaxCost;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.target.KubeTarget;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.mesh.llm.TaskBudget;
import java.util.ArrayList;
import java.util.List;

/**
 * An open connection to the swarm of a job. The caller closes the client.
 *
 * @param cluster its SwarmCluster
 */
record JobSwarm(KubeTarget target, KubeApi api, KubeObject cluster, FollowedJobs jobs) {
    String namespace() {
        return cluster.namespace();
    }

    Tasks tasks() {
        return new Tasks(api, namespace());
    }

    /** Gives the running ones of these tasks equal shares of what all have left of a budget, and returns them. */
    List<KubeObject> share(TaskBudget total, List<KubeObject> tasks) {
        var running = tasks.stream().filter(task -> TaskEnd.of(task).isEmpty()).toList();
        var rest = new TableBudget(total).without(tasks.stream().filter(task -> TaskEnd.of(task).isPresent()).toList());
        var changed = new ArrayList<KubeObject>();
        for (var task : running) {
            var share = rest.without(changed).share(TableBudget.spent(task), 1.0 / (running.size() - changed.size()));
            var patch = JsonNodeFactory.instance.objectNode();
            patch.withObject("/spec/budget")
                    .put("tokens", share.tokens() == null ? null : (Long) Math.max(1, share.tokens()))
                    .put("cost", share.cost() == null ? null : share.cost().max(MaxCost.LEAST));
            changed.add(api.patch(TaskPaths.one(task.namespace(), task.name()), patch));
        }
        return changed;
    }

    /** The name of a task with the options that select this swarm, so that a hint can be copied. */
    String selected(String task) {
        return task + api.selection(namespace());
    }
}

package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import java.util.function.Consumer;

/**
 * Cancels a task, whether it is a SwarmTask or has come over HTTP, gRPC or the bus. Blocks.
 *
 * @param states gets a line with the new state of each task that had not ended
 */
public record TaskCancellation(KubeApi api, String namespace, Listener listener, Consumer<String> states) {
    /** @param other finds the task if no SwarmTask has that name */
    public void cancel(String name, NamedTask.Lookup other) throws InterruptedException {
        var tasks = new Tasks(api, namespace);
        var found = tasks.find(name).orElse(null);
        if (found == null) {
            var task = other.get();
            try (var hivemind = Services.hivemind(api, task.swarm())) {
                var state = hivemind.post(task.path() + "/cancel", JsonNodeFactory.instance.objectNode());
                states.accept(
                        name + " is " + (state.has("finishedAt") ? state.path("phase").asText() : "being cancelled"));
            }
        } else if (tasks.cancel(name)) {
            states.accept("swarmtask.swarm.claudeflow.io/" + name + " cancelled");
            TablePart.of(found)
                    .ifPresent(part -> listener.say("That covers all " + part.count() + " parts of its table."));
        } else {
            listener.say("swarmtask/" + name + " has ended already");
        }
    }
}

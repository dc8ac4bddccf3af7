package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A task as a command sees it at one moment.
 *
 * @param resource the SwarmTask, or null for a task that came over HTTP, gRPC or the bus, whose name is its UID
 */
public record TaskView(String name, @Nullable KubeObject resource, TaskStatus status) {
    public static TaskView ofResource(KubeObject task) {
        return new TaskView(task.name(), task, TaskStatus.ofResource(task));
    }

    public static TaskView ofHttp(String uid, JsonNode answer) {
        return new TaskView(uid, null, TaskStatus.ofHttp(answer));
    }

    /** Names the task in messages. */
    public String label() {
        return (resource == null ? "task " : "swarmtask/") + name;
    }

    /** Whether the SwarmTask has a script or prompt of its own, which combines the results if it also has items. */
    public boolean hasOwnStep() {
        return resource != null && !resource.text("spec.task").isEmpty();
    }

    /** Whether the items of the SwarmTask are uploaded files or rows. */
    public boolean hasUploadedItems() {
        return resource != null && !resource.text("spec.each.data").isEmpty();
    }

    /** Whether the values in the answers of the SwarmTask's items are looked up. */
    public boolean hasSources() {
        return resource != null && resource.json().at("/spec/each/sources").asBoolean();
    }

    /** How many of a subtask's items have ended, and how many it has. */
    public record ItemCount(int ended, int all) {}

    /** The count of the SwarmTask's first subtask. It is empty until the task has begun. */
    public Optional<ItemCount> itemCount() {
        return Optional.ofNullable(resource)
                .map(task -> task.json().at("/status/subtasks/0/done").asText().split("/", -1))
                .filter(done -> done.length == 2)
                .map(done -> new ItemCount(Integer.parseInt(done[0]), Integer.parseInt(done[1])));
    }

    public boolean hasItems() {
        return resource != null
                && resource.json().at("/spec/subtasks").valueStream().anyMatch(subtask -> subtask.has("items"));
    }

    /** Where the cost is not what the task has asked for. */
    public List<String> costWarnings() {
        var usage = status().usage();
        if (usage == null) {
            return List.of();
        }
        var warnings = new ArrayList<String>();
        // Calls have no cost if the limit was added later, or if an operator of an older release has submitted the task without it.
        if (resource != null && resource.json().at("/spec/budget/cost").isNumber() && usage.calls() > 0
                && usage.cost().amount() == null) {
            warnings.add("some calls of this task have no cost, so budget.cost has not limited them");
        }
        for (var used : usage.cost().models()) {
            if (used.model().endsWith(ModelUsage.FULL_PRICE)) {
                warnings.add("the provider has not confirmed the flex tier for some calls of "
                        + Phrases.printable(used.model().replace(ModelUsage.FULL_PRICE, ""))
                        + ", so they count at the full price");
            }
        }
        return warnings;
    }
}

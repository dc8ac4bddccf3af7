package io.claudeflow.swarm.jobs.extract.parts;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.jobs.run.JobSwarm;
import io.claudeflow.swarm.jobs.table.results.TaskRuns;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recognizes a failure of one part that all later parts would have too. */
final class PartFault {
    /** The reason in the report if the cause has no code of its own. */
    static final String SAME_FAILURE = "SameFailure";
    private static final int LEAST_ITEMS = 5;
    private static final int LAST_ITEMS = 20;

    private PartFault() {}

    /**
     * Blocks.
     *
     * @param task has failed
     */
    static Optional<PartSummary.Stop> of(JobSwarm swarm, KubeObject task) throws InterruptedException {
        if (TaskStatus.ofResource(task).codes().contains(TaskCodes.KEY_REFUSED)) {
            return Optional.of(new PartSummary.Stop(TaskCodes.KEY_REFUSED, "the provider has refused the key"));
        }
        // The items themselves may be the cause after all, so a part that fails again in a retry does not stop the table.
        if (task.number("status.rerun", 0) > 0) {
            return Optional.empty();
        }
        return of(runs(swarm, task));
    }

    /** Whether the rest of the task's limit on the cost was too small for one of its calls. Blocks. */
    static boolean lacksMoney(JobSwarm swarm, KubeObject task) throws InterruptedException {
        return TableBudget.limits(task).cost() != null
                && runs(swarm, task).stream().anyMatch(run -> run.path("spentBudget").asText().equals("TaskCost"));
    }

    /** Empty if the hive-mind no longer has them. */
    private static List<JsonNode> runs(JobSwarm swarm, KubeObject task) throws InterruptedException {
        try {
            return TaskRuns.runs(swarm.api(), new NamedTask(task.name(), task, swarm.cluster()), Map.of());
        } catch (SwarmException e) {
            if (e.code().equals(ErrorCode.NOT_FOUND)) {
                return List.of();
            }
            throw e;
        }
    }

    /**
     * A wrong address, a spent quota and the swarm's own budget let the last items fail alike, and a provider that is down cancels them alike. The
     * message of a damaged document names that document.
     */
    static Optional<PartSummary.Stop> of(List<JsonNode> runs) {
        var items = runs.stream().filter(run -> !run.has("duplicateOf")).toList();
        var last = items.subList(Math.max(0, items.size() - LAST_ITEMS), items.size());
        boolean alike = last.size() >= LEAST_ITEMS
                && last.stream()
                        .allMatch(
                                run -> run.path("phase").asText().matches("Failed|Cancelled") && !namesItsDocument(run))
                && last.stream()
                        .map(run -> run.path("message").asText().replaceAll("\\S*[0-9]\\S*", ""))
                        .distinct()
                        .count() == 1;
        return alike
                ? Optional.of(new PartSummary.Stop(SAME_FAILURE,
                        last.size() + " items in a row have failed alike: " + last.getLast().path("message").asText()))
                : Optional.empty();
    }

    private static boolean namesItsDocument(JsonNode run) {
        var item = run.path("item").asText();
        return !item.matches("[0-9]+")
                && run.path("message").asText().contains(item.substring(item.lastIndexOf('/') + 1));
    }
}

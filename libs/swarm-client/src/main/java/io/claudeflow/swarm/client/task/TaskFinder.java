package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds a task by its name or its UID, however it was submitted. A SwarmTask goes before other tasks with its name. */
public record TaskFinder(KubeApi api, String namespace, Ledger ledger) {
    private static final int LISTED_MATCHES = 5;

    /** Sends a GET to the hive-mind of a swarm. */
    public interface Ledger {
        JsonNode get(KubeObject swarm, String path) throws InterruptedException;
    }

    /**
     * Throws NotFound, or Invalid if several tasks have that name.
     *
     * @param cluster null: that of the SwarmTask, or else the only one
     */
    public NamedTask find(String name, @Nullable String cluster) throws InterruptedException {
        var clusters = new Clusters(api, namespace);
        var resource = new Tasks(api, namespace).find(name).orElse(null);
        if (resource != null) {
            return new NamedTask(resource.name(), resource,
                    cluster == null ? clusters.of(resource) : clusters.choose(cluster));
        }
        var swarm = clusters.choose(cluster);
        if (NamedTask.isUid(name)) {
            return new NamedTask(name, null, swarm);
        }
        var found = ledger
                .get(swarm,
                        "/v1/tasks" + KubeApi.query(
                                Map.of("submitter", "all", "name", name, "limit", String.valueOf(LISTED_MATCHES))))
                .path("tasks");
        // The data of a SwarmTask can outlive it.
        if (found.isEmpty() && name.matches("[0-9a-f-]{36}")) {
            return new NamedTask(name, null, swarm);
        }
        if (found.isEmpty()) {
            throw new NamedTask(name, null, swarm).unknown();
        }
        if (found.size() > 1) {
            throw new SwarmException(ErrorCode.INVALID,
                    "several tasks are called " + name + "; give the UID of one. The newest are:"
                            + found.valueStream()
                                    .map(task -> "\n  " + task.path("uid").asText() + "  " + task.path("phase").asText()
                                            + "  " + task.path("submittedAt").asText())
                                    .collect(Collectors.joining()));
        }
        return new NamedTask(found.path(0).path("uid").asText(), null, swarm);
    }
}

package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.http.PercentEncoding;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import org.jspecify.annotations.Nullable;

/**
 * The task that a command names: a SwarmTask, or by its UID a task that came over HTTP, gRPC or the bus.
 *
 * @param resource null: the name is a UID
 * @param swarm the SwarmCluster that has it
 * @param submitter the person under whose name it was submitted; empty: it has none, or is no SwarmTask and the hive-mind has not been asked
 */
public record NamedTask(String name, @Nullable KubeObject resource, KubeObject swarm, String submitter) {
    public NamedTask(String name, @Nullable KubeObject resource, KubeObject swarm) {
        this(name, resource, swarm,
                resource == null ? "" : resource.map("metadata.annotations").getOrDefault(PersonName.ANNOTATION, ""));
    }

    /** Asks the hive-mind for the submitter of a task that is no SwarmTask. */
    public NamedTask withSubmitter(HivemindClient hivemind) throws InterruptedException {
        return resource == null
                ? new NamedTask(name, null, swarm, hivemind.get(path()).path("submittedBy").asText())
                : this;
    }

    /** Finds the task when it is needed. A SwarmTask that has ended may have outlived its swarm. */
    public interface Lookup {
        NamedTask get() throws InterruptedException;
    }

    public String uid() {
        return resource == null ? name : resource.ledgerUid();
    }

    /** Its path in the hive-mind's API. */
    public String path() {
        return "/v1/tasks/" + PercentEncoding.of(uid());
    }

    /** The error for a name that is neither a SwarmTask's nor a known UID. */
    public SwarmException unknown() {
        return new SwarmException(ErrorCode.NOT_FOUND,
                "there is no task with the name or UID " + name + "; see: swarm task list -o wide");
    }

    /** The step of the candidate whose patch was chosen; empty: there is none, or it is no SwarmTask. */
    public String winner() {
        return resource == null ? "" : resource.text("status.decision.winner");
    }

    /** Whether it has the form of the UID of a task that is not a SwarmTask. */
    public static boolean isUid(String name) {
        return name.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}[./].*");
    }
}

package io.claudeflow.swarm.jobs.repository;

import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TokenSecrets;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.function.Supplier;

/** The Secret with a git token, from the moment at which it is stored until its task exists. */
public record StoredToken(TokenSecrets secrets, KubeObject secret) {
    /** Creates the task, and makes it an owner of the Secret. If the task is refused, a Secret that no other task uses is deleted. */
    public KubeObject createTask(Supplier<KubeObject> creation) {
        KubeObject task;
        try {
            task = creation.get();
        } catch (SwarmException e) {
            if (!TokenSecrets.isOwned(secret)) {
                var _ = secrets.api().delete(secrets.path() + "/" + secret.name(), secret.uid());
            }
            throw e;
        }
        if (secrets.api().find(secrets.path() + "/" + secret.name()).isEmpty()) {
            // Its last task was deleted just before this one was created.
            var _ = secrets.create(secret.name(), secret.json().path("data"));
        }
        secrets.addOwner(secret, task);
        return task;
    }
}

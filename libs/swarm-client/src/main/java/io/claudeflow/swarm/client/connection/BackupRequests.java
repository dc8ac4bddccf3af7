package io.claudeflow.swarm.client.connection;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import org.jspecify.annotations.Nullable;

/** Passes requests to a swarm's backup pod, which has no API: they are annotations of the SwarmCluster, and its status has the answers. */
public record BackupRequests(KubeApi api, String path) {

    /** Throws if the swarm has no backup pod. */
    public static BackupRequests of(KubeApi api, KubeObject cluster) {
        if (!cluster.text("spec.hiveMind.backupEnabled").equals("true")
                || cluster.text("spec.hiveMind.enabled").equals("false")) {
            throw new SwarmException(ErrorCode.INVALID, "SwarmCluster " + cluster.name()
                    + " makes no backups; set spec.hiveMind.backupEnabled: true, and do not set spec.hiveMind.enabled: false");
        }
        return new BackupRequests(api, TaskPaths.clusters(cluster.namespace()) + "/" + cluster.name());
    }

    /** @param value null removes the annotation */
    public void annotate(String name, @Nullable String value) {
        api.annotate(path, name, value);
    }

    public KubeObject cluster() {
        return new KubeObject(api.get(path));
    }
}

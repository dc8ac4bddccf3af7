package io.claudeflow.swarm.client.resource;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.ResourceType;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Deletes an object and waits until it is gone, by UID, so that a new object of the same name does not count. One thread. */
public final class Deletion {
    private static final long LOOK_MILLIS = 150;

    private final ResourceType type;
    private final String path;
    private final String name;
    private @Nullable String uid;

    public Deletion(ResourceType type, String namespace, String name) {
        this.type = type;
        this.path = type.path(namespace, name);
        this.name = name;
    }

    /** Type and name as kubectl prints them. */
    public String name() {
        return type.qualifiedSingular() + " \"" + name + "\"";
    }

    /** Requests the deletion; false if there is no such object. */
    public boolean start(KubeApi api) {
        uid = api.find(path).map(KubeObject::uid).orElse(null);
        return uid != null && api.delete(path, uid);
    }

    /** Blocks until all are gone; after {@code limit} it fails, naming the remaining objects and their finalizers. */
    public static void await(KubeApi api, List<Deletion> deletions, Duration limit, String limitName) {
        long end = System.nanoTime() + limit.toNanos();
        var left = deletions;
        while (true) {
            left = left.stream().filter(deletion -> deletion.present(api)).toList();
            if (left.isEmpty()) {
                return;
            }
            if (System.nanoTime() > end) {
                throw new SwarmException(ErrorCode.INDETERMINATE, limitName + " is over and these are still there: "
                        + left.stream()
                                .map(deletion -> deletion.name() + deletion.holder(api))
                                .collect(Collectors.joining(", "))
                        + "; the deletion goes on");
            }
            try {
                Thread.sleep(LOOK_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private boolean present(KubeApi api) {
        return api.find(path).filter(object -> object.uid().equals(uid)).isPresent();
    }

    private String holder(KubeApi api) {
        try {
            var finalizers = new KubeObject(api.get(path)).texts("metadata.finalizers");
            return finalizers.isEmpty() ? "" : " (held by finalizer " + String.join(", ", finalizers) + ")";
        } catch (SwarmException e) {
            return "";
        }
    }
}

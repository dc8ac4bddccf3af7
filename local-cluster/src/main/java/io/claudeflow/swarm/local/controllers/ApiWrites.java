package io.claudeflow.swarm.local.controllers;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Set;

/** Writes to the API server that are not needed any more if somebody else has deleted or created the object meanwhile. Blocks. */
final class ApiWrites {
    private ApiWrites() {}

    static void unlessGone(Runnable write) {
        ignoring(Set.of(404), write);
    }

    static void unlessThere(Runnable creation) {
        ignoring(Set.of(409), creation);
    }

    /** False if the object is gone, or another object now has its name. */
    static boolean unlessReplaced(Runnable write) {
        return ignoring(Set.of(404, 409), write);
    }

    /** Deletes the object at that path, if it still has that UID. False if it has not. */
    static boolean delete(KubernetesClient client, String path, String uid, DeletionPropagation propagation) {
        var options = Map.of("apiVersion", "v1", "kind", "DeleteOptions", "propagationPolicy", propagation.toString(),
                "preconditions", Map.of("uid", uid));
        return unlessReplaced(() -> client.raw(path, "DELETE", options));
    }

    private static boolean ignoring(Set<Integer> statuses, Runnable write) {
        try {
            write.run();
            return true;
        } catch (KubernetesClientException e) {
            if (!statuses.contains(e.getCode())) {
                throw e;
            }
            return false;
        }
    }
}

package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the API server's answers to this process's writes until the watch has caught up. Without it the next reconciliation would see the
 * old version and write the same again. Any thread.
 *
 * <p>The SDK's own cache goes by name, not by UID, so an answer could show a new object before the deletion of its predecessor.
 *
 * @param <T> the kind
 */
public final class ReadAfterWriteCache<T extends HasMetadata> {
    private final Map<String, T> answered = new ConcurrentHashMap<>();

    /** Stores the API server's answer to a write, in the form that the informers cache. */
    public void remember(T answer) {
        answered.merge(answer.getMetadata().getUid(), TaskOutlines.reduce(answer),
                (a, b) -> version(a) > version(b) ? a : b);
    }

    /** Returns the newer of the cached object and the last answer. */
    public T of(T cached) {
        var uid = cached.getMetadata().getUid();
        var answer = answered.get(uid);
        if (answer == null) {
            return cached;
        }
        if (version(answer) > version(cached)) {
            return answer;
        }
        answered.remove(uid, answer);
        return cached;
    }

    public void forget(T object) {
        answered.remove(object.getMetadata().getUid());
    }

    /** Resource versions of one kind grow; one that is not a number counts as the oldest. */
    private static long version(HasMetadata object) {
        try {
            return Long.parseLong(object.getMetadata().getResourceVersion());
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}

package io.claudeflow.swarm.operator.shared.adapter.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches the resource versions that already match the desired state. The SDK's matcher compares them again at every event. Any thread. */
public final class DesiredStateCache {
    private final Map<String, Map<String, Pair>> byOwner = new ConcurrentHashMap<>();

    private record Pair(String version, HasMetadata desired) {}

    /** Whether this version was compared with an equal desired state before, and matched. */
    boolean is(HasMetadata owner, HasMetadata actual, HasMetadata desired) {
        var known = byOwner.getOrDefault(owner.getMetadata().getUid(), Map.of()).get(key(desired));
        return known != null && known.version.equals(actual.getMetadata().getResourceVersion())
                && known.desired.equals(desired);
    }

    void note(HasMetadata owner, HasMetadata actual, HasMetadata desired) {
        byOwner.computeIfAbsent(owner.getMetadata().getUid(), _ -> new ConcurrentHashMap<>())
                .put(key(desired), new Pair(actual.getMetadata().getResourceVersion(), desired));
    }

    /** Drops the entries of an owner that is gone. */
    public void forget(HasMetadata owner) {
        byOwner.remove(owner.getMetadata().getUid());
    }

    private static String key(HasMetadata object) {
        return object.getKind() + "/" + object.getMetadata().getName();
    }
}

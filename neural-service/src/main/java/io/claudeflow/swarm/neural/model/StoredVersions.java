package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.neural.port.ModelStore;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** The versions of all models on the volume. Changes block, and fail with Unavailable while another one of that model is under way. */
public final class StoredVersions {
    private final ModelStore store;
    private final Map<String, VersionHistory> histories = new ConcurrentHashMap<>();
    /** Why the history of a model cannot be read. Nothing of such a model is overwritten until it is deleted. */
    private final Map<String, String> unreadable = new ConcurrentHashMap<>();
    private final Set<String> writing = ConcurrentHashMap.newKeySet();

    public StoredVersions(ModelStore store) {
        this.store = store;
    }

    /** Reads the volume. */
    public void open() {
        for (var name : store.models()) {
            try {
                store.read(name, VersionHistory.DOCUMENT).ifPresent(history -> histories.put(name, history));
            } catch (SwarmException e) {
                unreadable.put(name, e.getMessage() + "; to begin anew: swarm model delete " + name);
            }
        }
    }

    /** A view, by model. */
    public Map<String, VersionHistory> all() {
        return Collections.unmodifiableMap(histories);
    }

    VersionHistory of(String name) {
        return histories.getOrDefault(name, VersionHistory.EMPTY);
    }

    /** Equal on replicas that have the same versions, with the same shares of the requests. */
    public String digest() {
        var digest = Sha256.digest();
        new TreeMap<>(histories).forEach((name, history) -> history.versions()
                .forEach(version -> digest.update(
                        List.of(name, version.number(), version.digest(), history.percent(version))
                                .toString()
                                .getBytes(StandardCharsets.UTF_8))));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** @param change adds the files that its result needs; others are deleted afterwards */
    public void update(String name, UnaryOperator<VersionHistory> change) {
        var damage = unreadable.get(name);
        if (damage != null) {
            throw new SwarmException(NeuralCodes.VOLUME_FAILED, damage);
        }
        exclusively(name, () -> {
            try {
                var next = change.apply(of(name)).trimmed(version -> store.size(name, version.digest()));
                if (!next.equals(of(name))) {
                    store.write(name, VersionHistory.DOCUMENT, next);
                    histories.put(name, next);
                }
            } finally {
                store.retain(name, of(name).digests());
            }
        });
    }

    /** Throws NotFound. */
    public void delete(String name) {
        if (!store.models().contains(name)) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "nothing of a model '" + name + "' is stored; stored are " + store.models());
        }
        exclusively(name, () -> {
            histories.remove(name);
            store.delete(name);
            unreadable.remove(name);
        });
    }

    private void exclusively(String name, Runnable write) {
        if (!writing.add(name)) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "model " + name + " is being changed; try again");
        }
        try {
            write.run();
        } finally {
            writing.remove(name);
        }
    }
}

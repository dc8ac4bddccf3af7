package io.claudeflow.swarm.memory.adapter.encoding;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The available encryption keys. All of them decrypt; the newest one encrypts, as soon as every other gateway must have it too. Used on one
 * Vert.x context.
 */
public final class Keyring {
    /** The time within which a kubelet updates a changed Secret in all pods. */
    static final Duration SETTLING = Duration.ofMinutes(2);

    private final InstantSource clock;
    private List<Held> held = List.of();

    /** @param since when this gateway first saw the key */
    private record Held(Key key, Instant since) {}

    public Keyring(InstantSource clock) {
        this.clock = clock;
    }

    /** @param keys all available keys, the newest first */
    void replace(List<Key> keys) {
        var before = held.stream().collect(Collectors.toUnmodifiableMap(Held::key, Held::since));
        held = keys.stream().distinct().map(key -> new Held(key, before.getOrDefault(key, clock.instant()))).toList();
    }

    /** The ids of all keys. */
    Set<String> ids() {
        return held.stream().map(its -> its.key().id()).collect(Collectors.toUnmodifiableSet());
    }

    Optional<Key> find(String id) {
        return held.stream().map(Held::key).filter(key -> key.id().equals(id)).findFirst();
    }

    /** The key for encryption; empty when there is none. */
    Optional<Key> writing() {
        var settled = clock.instant().minus(SETTLING);
        // A gateway that has just started has seen all keys only now, so it uses the second newest, which the others certainly have.
        return held.stream()
                .filter(its -> !its.since().isAfter(settled))
                .findFirst()
                .or(() -> held.stream().limit(2).reduce((_, second) -> second))
                .map(Held::key);
    }

    /** The newest key, if it is the one for encryption. */
    Optional<Key> newest() {
        return writing().filter(key -> key.equals(held.getFirst().key()));
    }
}

package io.claudeflow.swarm.mesh.memory;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the shared memory, as a SwarmMemory declares it.
 *
 * @param namespace  of the shared memory, not of Kubernetes
 * @param value      JSON if it parses, else text
 * @param type       the kind of entry; empty: none
 * @param sharedWith agents that may read it, by full name or {@code <type>-<n>}; empty: all agents; {@link #NOBODY}: none
 * @param priority   0 to 100; entries with a high one are evicted from a full cache last
 * @param compression whether the value is compressed if that helps; null: the swarm's default
 * @param encryption whether the value is encrypted in the backend
 * @param expires    from this time on the entry does not exist any more, in whole milliseconds; null: it does not expire
 */
public record DeclaredEntry(String namespace, String key, String value, String type, List<String> tags,
        List<String> sharedWith, int priority, @Nullable Boolean compression, boolean encryption,
        @Nullable Instant expires) {
    /** For an entry that no agent may read; no agent has this name. */
    public static final List<String> NOBODY = List.of("-");

    public DeclaredEntry {
        tags = List.copyOf(tags);
        sharedWith = List.copyOf(sharedWith);
    }
}

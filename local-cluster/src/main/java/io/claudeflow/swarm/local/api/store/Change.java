package io.claudeflow.swarm.local.api.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * A change of one object.
 *
 * @param object the new state; for a deletion the last one, with the deletion's revision
 * @param before the previous state, or null for a creation
 */
public record Change(long revision, Type type, ObjectKey key, ObjectNode object, @Nullable ObjectNode before) {
    /** The event types of watches. */
    public enum Type {
        ADDED,
        MODIFIED,
        DELETED
    }
}

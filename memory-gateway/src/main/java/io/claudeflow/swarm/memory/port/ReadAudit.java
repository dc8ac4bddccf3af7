package io.claudeflow.swarm.memory.port;

import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.mesh.token.Caller;

/** Port: records every attempt to read an encrypted entry. */
@FunctionalInterface
public interface ReadAudit {
    /** @param allowed false: the caller is told that the entry does not exist */
    void read(Caller caller, EntryId id, boolean allowed);
}

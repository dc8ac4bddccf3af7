package io.claudeflow.swarm.memory.adapter.log;

import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.port.ReadAudit;
import io.claudeflow.swarm.mesh.token.Caller;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a line for each access, to a separate logger, so that the audit log can be stored separately. */
public final class AuditLog implements ReadAudit {
    private static final Logger LOG = LoggerFactory.getLogger("swarm.audit");

    @Override
    public void read(Caller caller, EntryId id, boolean allowed) {
        LOG.atInfo()
                .addKeyValue("who", caller.account())
                .addKeyValue("entry", id)
                .addKeyValue("allowed", allowed)
                .log("read of an encrypted entry");
    }
}

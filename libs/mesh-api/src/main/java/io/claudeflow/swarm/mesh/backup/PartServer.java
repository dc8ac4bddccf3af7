package io.claudeflow.swarm.mesh.backup;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;

/** Serves one {@link BackupPart} on the event bus. */
public final class PartServer {
    private final Bus bus;
    private final String clusterUid;
    private final Channel<PartTransfer.Request, PartTransfer.Page> channel;
    private final Pages pages;

    /** The pages of a part. Called on the context on which the server is started. */
    public interface Pages {
        Future<PartTransfer.Page> read(String cursor);

        Future<Void> write(PartTransfer.Import page);
    }

    public PartServer(Bus bus, String clusterUid, BackupPart part, int replica, Pages pages) {
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.channel = BackupChannels.part(part, replica);
        this.pages = pages;
    }

    public Future<Bus.Registration> start() {
        return bus.serve(channel, (request, _) -> answer(request));
    }

    private Future<PartTransfer.Page> answer(PartTransfer.Request request) {
        if (!request.clusterUid().equals(clusterUid)) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "a pod of another SwarmCluster has answered");
        }
        return switch (request.transfer()) {
            case PartTransfer.Export(var cursor) -> pages.read(cursor);
            case PartTransfer.Import page -> pages.write(page).map(PartTransfer.Page.NONE);
        };
    }
}

package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.kit.bus.Channel;
import java.time.Duration;
import java.util.Set;

/** The mesh operator's answer to a gateway: those of some tasks that are neither a SwarmTask nor in the ledger. */
public record DeletedTasks(Set<String> taskUids) {
    /** Fails as Unavailable while the operator cannot be sure, for example during a restore. */
    public static final Channel<Request, DeletedTasks> CHANNEL = new Channel<>("deleted-tasks", Request.class,
            DeletedTasks.class, Duration.ofSeconds(5));

    public DeletedTasks {
        taskUids = Set.copyOf(taskUids);
    }

    /** The tasks of which a gateway has found data. */
    public record Request(String clusterUid, Set<String> taskUids) {
        public Request {
            taskUids = Set.copyOf(taskUids);
        }
    }
}

package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.DeletedTasks;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.claudeflow.swarm.operator.mesh.memory.ArtifactSweep;
import io.vertx.core.Future;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/** Answers a memory gateway that needs to know whose data it may delete. */
public final class DeletedTasksServer {
    private final Bus bus;
    private final String clusterUid;
    private final ArtifactSweep sweep;
    private final ThreadFactory threads;

    public DeletedTasksServer(Bus bus, String clusterUid, ArtifactSweep sweep, ThreadFactory threads) {
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.sweep = sweep;
        this.threads = threads;
    }

    public Future<Bus.Registration> serveDeletedTasks() {
        return bus.serve(DeletedTasks.CHANNEL,
                (request, _) -> answer(request, uids -> new DeletedTasks(sweep.deleted(uids))));
    }

    public Future<Bus.Registration> serveSpareUploads() {
        return bus.serve(SpareUploads.CHANNEL, (request, _) -> answer(request, sweep::spare));
    }

    private <T> Future<T> answer(DeletedTasks.Request request, Function<Set<String>, T> question) {
        if (!request.clusterUid().equals(clusterUid)) {
            throw new SwarmException(ErrorCode.INVALID,
                    "clusterUid: " + request.clusterUid() + " is another swarm; this one is " + clusterUid);
        }
        return Future.future(answer -> threads.newThread(() -> {
            try {
                answer.complete(question.apply(request.taskUids()));
            } catch (RuntimeException e) {
                answer.fail(e);
            }
        }).start());
    }
}

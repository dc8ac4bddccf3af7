package io.claudeflow.swarm.operator.mesh.adapter.bus;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.DeletedTasks;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.claudeflow.swarm.operator.mesh.memory.ArtifactSweep;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/** Answers a memory gateway that needs to know whose data it may delete. */
public final class DeletedTasksServer {
    private final Bus bus;
    private final String clusterUid;
    private final ArtifactSweep sweep;
    private final ThreadFactory threads;
    private final List<Bus.Registration> registrations = new CopyOnWriteArrayList<>();

    public DeletedTasksServer(Bus bus, String clusterUid, ArtifactSweep sweep, ThreadFactory threads) {
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.sweep = sweep;
        this.threads = threads;
    }

    public Future<Void> listen() {
        return bus
                .serve(DeletedTasks.CHANNEL,
                        (request, _) -> answer(request, uids -> new DeletedTasks(sweep.deleted(uids))))
                .onSuccess(registrations::add)
                .compose(_ -> bus.serve(SpareUploads.CHANNEL, (request, _) -> answer(request, sweep::spare)))
                .onSuccess(registrations::add)
                .mapEmpty();
    }

    public Future<Void> silence() {
        return Future.join(registrations.stream().map(Bus.Registration::end).toList()).mapEmpty();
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

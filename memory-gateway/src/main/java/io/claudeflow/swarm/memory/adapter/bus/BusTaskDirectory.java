package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.memory.DeletedTasks;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Asks the hive-mind's leader about artifacts, and the mesh operator, which also sees the SwarmTasks, about deletions. */
public final class BusTaskDirectory implements TaskDirectory {
    private static final long LOG_CHECK_MILLIS = 1_000;

    private static final int MAX_KNOWN_WRITERS = 1_024;

    /** Each is the UID of a task, and an agent that the leader has confirmed for it. */
    private final Set<List<String>> logWriters = ConcurrentHashMap.newKeySet();
    private final Bus bus;
    private final String clusterUid;
    private final HivemindLeader leader;

    public BusTaskDirectory(Bus bus, String clusterUid, HivemindLeader leader) {
        this.leader = leader;
        this.bus = bus;
        this.clusterUid = clusterUid;
    }

    @Override
    public Future<Set<String>> deleted(Set<String> taskUids) {
        return askOperator(DeletedTasks.CHANNEL, taskUids).map(DeletedTasks::taskUids);
    }

    @Override
    public Future<List<SpareUploads.Upload>> spareUploads(Set<String> names) {
        return askOperator(SpareUploads.CHANNEL, names).map(SpareUploads::uploads);
    }

    private <T> Future<T> askOperator(Channel<DeletedTasks.Request, T> channel, Set<String> names) {
        return bus.request(channel, new DeletedTasks.Request(clusterUid, names), TraceContext.unsampled())
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        "the memory cannot make room until the mesh operator reports which data tasks still need: "
                                + cause.getMessage(),
                        cause)));
    }

    @Override
    public Future<Optional<HivemindReply.Artifacts>> artifacts(String taskUid, Set<String> subtasks) {
        return leader.ask(new HivemindCommand.ReadArtifacts(taskUid, subtasks), HivemindReply.Artifacts.class)
                .map(Optional::of)
                .recover(cause -> SwarmException.hasCode(cause, ErrorCode.NOT_FOUND)
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                                "the hive-mind does not say which artifacts the task has: "
                                        + cause.getMessage(),
                                cause)));
    }

    @Override
    public Future<Boolean> mayWriteLogs(String taskUid, String agent) {
        var writer = List.of(taskUid, agent);
        if (logWriters.contains(writer)) {
            return Future.succeededFuture(true);
        }
        return leader.ask(new HivemindCommand.CheckLogWriter(taskUid, agent), HivemindReply.Committed.class)
                .timeout(LOG_CHECK_MILLIS, TimeUnit.MILLISECONDS)
                .onSuccess(_ -> {
                    if (logWriters.size() >= MAX_KNOWN_WRITERS) {
                        logWriters.clear();
                    }
                    logWriters.add(writer);
                })
                .map(true)
                .otherwise(cause -> !SwarmException.hasCode(cause, ErrorCode.FORBIDDEN));
    }

    @Override
    public Future<Void> requireHolder(String taskUid, String agent) {
        return leader.ask(new HivemindCommand.CheckHolder(taskUid, agent), HivemindReply.Committed.class)
                .<Void>mapEmpty()
                .recover(cause -> Future.failedFuture(SwarmException.hasCode(cause, ErrorCode.FORBIDDEN)
                        ? cause
                        : new SwarmException(ErrorCode.UNAVAILABLE,
                                "the hive-mind does not say which agents run the task: " + cause.getMessage(),
                                cause)));
    }
}

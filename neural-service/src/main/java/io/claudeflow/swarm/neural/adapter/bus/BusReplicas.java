package io.claudeflow.swarm.neural.adapter.bus;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Channel;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.neural.replication.ReplicaCommand;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.replication.Replicas;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.Function;

/** Each replica has an address of its own on the event bus. */
public record BusReplicas(Bus bus, String clusterUid) implements Replicas {
    record Request(String clusterUid, ReplicaCommand command) {}

    @Override
    public <R extends ReplicaReply> Future<R> ask(int replica, ReplicaCommand command, Class<R> answer,
            Duration deadline) {
        return bus.request(channel(replica), new Request(clusterUid, command), TraceContext.unsampled(), deadline)
                .map(answer::cast);
    }

    public Future<Bus.Registration> serve(int replica, Function<ReplicaCommand, Future<ReplicaReply>> handler) {
        return bus.serve(channel(replica),
                (request, _) -> request.clusterUid().equals(clusterUid)
                        ? handler.apply(request.command())
                        : Future.failedFuture(
                                new SwarmException(ErrorCode.FORBIDDEN, "this is a replica of another SwarmCluster")));
    }

    private static Channel<Request, ReplicaReply> channel(int replica) {
        return new Channel<>("neural-" + replica, Request.class, ReplicaReply.class, Deadline.USUAL);
    }
}

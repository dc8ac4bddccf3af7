package io.claudeflow.swarm.neural.replication;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** The pods of this service, by ordinal. */
public interface Replicas {
    /** The ordinal of the only replica that changes models. */
    int PRIMARY = 0;

    /** The highest number of replicas. A request to one that does not exist fails at once, so nobody needs to know the actual number. */
    int MOST = 9;

    <R extends ReplicaReply> Future<R> ask(int replica, ReplicaCommand command, Class<R> answer, Duration deadline);

    /** Asks all replicas, including this one. Completes when each has answered or failed. */
    default <R extends ReplicaReply> Future<List<Future<R>>> askAll(ReplicaCommand command, Class<R> answer,
            Duration deadline) {
        var answers = IntStream.range(0, MOST).mapToObj(replica -> ask(replica, command, answer, deadline)).toList();
        return Future.join(answers).otherwiseEmpty().map(answers);
    }
}

package io.claudeflow.swarm.operator.mesh.ledger;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Client of the hive-mind's current leader. Any thread. */
public interface HivemindClient {
    /** Time limit of one command, retries included. */
    Duration LONGEST = Duration.ofSeconds(10);

    /**
     * Sends a command to the leader. While there is no leader or it does not answer, retries with the same key for at most
     * {@link #LONGEST}.
     */
    Future<HivemindReply> send(HivemindCommand command, TraceContext trace);

    /** Sends a command once, without retries. */
    Future<HivemindReply> once(HivemindCommand command, Duration deadline);

    /** {@link #send}, awaited on the calling virtual thread. */
    default HivemindReply ask(HivemindCommand command, TraceContext trace) {
        try {
            return send(command, trace).await(LONGEST.toMillis() + 1_000, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new SwarmException(ErrorCode.INDETERMINATE,
                    "the hive-mind did not answer " + command.getClass().getSimpleName(), e);
        }
    }
}

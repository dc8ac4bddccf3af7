package io.claudeflow.swarm.mesh.task;

import io.claudeflow.swarm.mesh.task.v1.ClientFrame;
import io.claudeflow.swarm.mesh.task.v1.Finished;
import io.vertx.core.Promise;
import org.jspecify.annotations.Nullable;

/** A submitted task that has not ended yet. */
final class PendingSubmission {
    final ClientFrame frame;
    final Promise<String> accepted = Promise.promise();
    final Promise<Finished> finished = Promise.promise();
    final long since;
    /** Whether it was sent on the current stream and has not ended. */
    boolean said;
    /** The earliest time at which it is sent again, in milliseconds. */
    long notBefore;
    int refusals;
    @Nullable
    String cancelled;

    PendingSubmission(ClientFrame frame, long since) {
        this.frame = frame;
        this.since = since;
    }

    long request() {
        return frame.getSubmit().getRequest();
    }
}

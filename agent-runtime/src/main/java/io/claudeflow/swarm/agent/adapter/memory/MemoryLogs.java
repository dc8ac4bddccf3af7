package io.claudeflow.swarm.agent.adapter.memory;

import io.claudeflow.swarm.agent.output.LogStore;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.memory.StoredLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Stores logs in the shared memory. While that is away, results do not wait for it. Used on one Vert.x context. */
public final class MemoryLogs implements LogStore {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    /** The most bytes of logs that wait for the memory. Beyond it the oldest are dropped, and their readers are told that they are gone. */
    private static final long MAX_WAITING_BYTES = 8 << 20;

    private final Vertx vertx;
    private final MemoryClient memory;
    private final Deque<Upload> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean retrying;

    private record Upload(String path, Buffer content) {
        Upload(StepKey attempt, String log) {
            this(StoredLog.path(AttemptLog.owner(attempt.taskUid()), AttemptLog.step(attempt.taskUid(), attempt.path()),
                    attempt.attempt()), Buffer.buffer(log));
        }

        long bytes() {
            return (long) path.length() + content.length();
        }
    }

    public MemoryLogs(Vertx vertx, MemoryClient memory) {
        this.vertx = vertx;
        this.memory = memory;
    }

    @Override
    public Future<Void> update(StepKey attempt, String log) {
        return sendUnlessAway(new Upload(attempt, log));
    }

    @Override
    public Future<Void> finish(StepKey attempt, String log) {
        var upload = new Upload(attempt, log);
        return sendUnlessAway(upload).onFailure(cause -> {
            if (MemoryClient.unavailable(cause)) {
                postpone(upload);
            }
        });
    }

    private Future<Void> sendUnlessAway(Upload upload) {
        return retrying
                ? Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "it does not answer"))
                : send(upload);
    }

    private Future<Void> send(Upload upload) {
        return memory.put(upload.path(), upload.content().getBytes(), REQUEST_TIMEOUT)
                .compose(MemoryClient.Reply::content)
                .mapEmpty();
    }

    private void postpone(Upload upload) {
        waiting.add(upload);
        waitingBytes += upload.bytes();
        while (waitingBytes > MAX_WAITING_BYTES) {
            waitingBytes -= waiting.remove().bytes();
        }
        if (!retrying) {
            retrying = true;
            vertx.setTimer(RETRY_INTERVAL.toMillis(), _ -> sendWaiting());
        }
    }

    private void sendWaiting() {
        var upload = waiting.poll();
        if (upload == null) {
            retrying = false;
            return;
        }
        waitingBytes -= upload.bytes();
        send(upload).onComplete(sent -> {
            retrying = false;
            if (sent.failed() && MemoryClient.unavailable(sent.cause())) {
                postpone(upload);
            } else {
                sendWaiting();
            }
        });
    }
}

package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * Earlier results that were read page by page, kept for further steps of the same task: each of a subtask's thousands of items gets the
 * same ones. The results of a subtask that has ended change only in a retry. Used on one Vert.x context.
 */
final class KeptResults {
    /** The limits for all results together. A short result counts as an equal share of the characters. */
    private static final int MAX_CHARS = 8 << 20;
    private static final int MAX_RESULTS = 64;

    private final LruCache<Key, EarlierResult> kept = new LruCache<>(MAX_CHARS,
            result -> Math.max(result.value().length(), MAX_CHARS / MAX_RESULTS));

    private record Key(long epoch, String taskUid, String file, long generation, long bytes) {}

    /** The kept result of that input; else the one that is read now. */
    Future<EarlierResult> of(Step step, Input input, Supplier<Future<EarlierResult>> read) {
        var key = new Key(step.getEpoch(), step.getTaskUid(), input.getFile(), input.getGeneration(),
                input.getLeftOut());
        return kept.find(key)
                .map(Future::succeededFuture)
                .orElseGet(() -> read.get().onSuccess(result -> kept.put(key, result)));
    }
}

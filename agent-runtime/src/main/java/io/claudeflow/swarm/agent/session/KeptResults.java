package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.EarlierResult;
import io.claudeflow.swarm.mesh.agent.v1.Input;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.function.Supplier;

/**
 * Earlier results that were read page by page, kept for further steps of the same task: each of a subtask's thousands of items gets the
 * same ones. The results of a subtask that has ended change only in a retry. Used on one Vert.x context.
 */
final class KeptResults {
    /** Most characters of all results together, and most results. */
    private static final long MAX_CHARS = 8 << 20;
    private static final int MAX_RESULTS = 64;

    /** The least recently used first. */
    private final LinkedHashMap<Key, EarlierResult> kept = new LinkedHashMap<>();
    private long chars;

    private record Key(long epoch, String taskUid, String file, long generation, long bytes) {}

    /** The kept result of that input; else the one that is read now. */
    Future<EarlierResult> of(Step step, Input input, Supplier<Future<EarlierResult>> read) {
        var key = new Key(step.getEpoch(), step.getTaskUid(), input.getFile(), input.getGeneration(),
                input.getLeftOut());
        var known = kept.get(key);
        if (known != null) {
            kept.putLast(key, known);
            return Future.succeededFuture(known);
        }
        return read.get().onSuccess(result -> keep(key, result));
    }

    private void keep(Key key, EarlierResult result) {
        if (kept.putIfAbsent(key, result) == null) {
            chars += result.value().length();
            while (chars > MAX_CHARS || kept.size() > MAX_RESULTS) {
                chars -= kept.pollFirstEntry().getValue().value().length();
            }
        }
    }
}

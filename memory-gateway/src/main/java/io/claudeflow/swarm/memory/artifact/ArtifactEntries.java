package io.claudeflow.swarm.memory.artifact;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes, lists and deletes the entries in which {@link Artifacts} are stored. */
final class ArtifactEntries {
    static final Caller WRITER = new Caller.Person("artifacts");
    private static final int PAGE = 1_000;

    private final Memory memory;

    ArtifactEntries(Memory memory) {
        this.memory = memory;
    }

    /** The lowest priority keeps parts from pushing other entries out of the cache. */
    Future<Void> write(String key, String type, Function<@Nullable Value, byte[]> content) {
        return write(key, type, content, Condition.NONE);
    }

    Future<Void> write(String key, String type, Function<@Nullable Value, byte[]> content, Condition condition) {
        return memory
                .write(WRITER, id(key),
                        new Change(before -> new Value("application/octet-stream", content.apply(before)), type, null,
                                null, null, 0, null, null),
                        condition)
                .mapEmpty();
    }

    /** Writes an empty entry that expires. */
    Future<Void> mark(String key, String type, Duration lifetime) {
        return memory
                .write(WRITER, id(key),
                        new Change(_ -> new Value("application/octet-stream", new byte[0]), type, lifetime, null, null,
                                0,
                                null, null),
                        Condition.NONE)
                .mapEmpty();
    }

    Future<List<Listed>> list(String prefix) {
        return list(new Filter(prefix, Optional.empty(), Optional.empty(), Optional.of(WRITER.account())), "",
                new ArrayList<>());
    }

    private Future<List<Listed>> list(Filter filter, String after, List<Listed> found) {
        return memory.list(WRITER, Artifacts.NAMESPACE, filter, after, PAGE).compose(page -> {
            found.addAll(page.entries());
            return page.next() == null ? Future.succeededFuture(found) : list(filter, page.next(), found);
        });
    }

    /** Completes with false if another request has deleted it already. */
    Future<Boolean> delete(EntryId id) {
        return delete(id, Condition.NONE);
    }

    Future<Boolean> delete(EntryId id, Condition condition) {
        return memory.delete(WRITER, id, condition)
                .map(true)
                .recover(cause -> SwarmException.hasCode(cause, ErrorCode.NOT_FOUND)
                        || SwarmException.hasCode(cause, MemoryCodes.PRECONDITION_FAILED)
                                ? Future.succeededFuture(false)
                                : Future.failedFuture(cause));
    }

    static EntryId id(String key) {
        return new EntryId(Artifacts.NAMESPACE, key);
    }

    static String type(Stored stored) {
        return stored.entry().labels().type();
    }

    static String segment(Listed entry, int index) {
        return entry.id().key().split("/", -1)[index];
    }
}

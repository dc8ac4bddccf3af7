package io.claudeflow.swarm.memory.adapter.hazelcast;

import com.hazelcast.query.Predicates;
import com.hazelcast.ringbuffer.Ringbuffer;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.codec.EntryCodec;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.CompareAndSet;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.EntryHead;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.GridKey;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.LoggedChange;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.Page;
import io.claudeflow.swarm.memory.adapter.hazelcast.grid.ReadUsage;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.Changes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores entries in a Hazelcast map. The swarm's own members hold it in memory, each entry with backups on other members. A write is
 * acknowledged when all backups have it.
 */
public final class HazelcastStore implements EntryStore {
    /** Members delete expired entries this much later, because their clocks may differ from the gateway's, which decides about expiry. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    /** No key of an entry, because it has no slash. */
    private static final String NO_ENTRY = "probe";

    private final Vertx vertx;
    private final Context context;
    private final InstantSource clock;
    private final GridClient grid;
    private @Nullable ChangeReader reader;

    /** @param context on which the store is called */
    public HazelcastStore(Vertx vertx, Context context, StoreConfig config, InstantSource clock) {
        this.vertx = vertx;
        this.context = context;
        this.clock = clock;
        this.grid = new GridClient(vertx, context, config, this::arrived);
    }

    @Override
    public Future<Void> start() {
        grid.open();
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stop() {
        return grid.close();
    }

    @Override
    public boolean connected() {
        return grid.connected();
    }

    @Override
    public Future<Optional<Stored>> read(EntryId id) {
        return grid.ask(entries -> entries.getAsync(GridKey.of(id.toString())), ErrorCode.UNAVAILABLE)
                .map(found -> Optional.ofNullable(found).map(EntryCodec::read));
    }

    @Override
    public Future<Optional<List<Stored>>> change(List<Step> steps) {
        if (steps.size() > 1) {
            return Future.failedFuture(new SwarmException(MemoryCodes.NOT_SUPPORTED,
                    "a memory kept by Hazelcast changes one entry at a time: write them one after the other"));
        }
        var step = steps.getFirst();
        return step.entry() == null
                ? done(GridKey.of(step.id().toString()), CompareAndSet.delete(step.expected())).map(done -> done
                        ? Optional.of(List.of())
                        : Optional.empty())
                : set(step.id(), step.entry(), step.expected());
    }

    private Future<Optional<List<Stored>>> set(EntryId id, Entry entry, long expected) {
        var now = clock.instant();
        // Derived from the clock, so that the version of a deleted entry is never used again.
        long version = Math.max(expected + 1, ChronoUnit.MICROS.between(Instant.EPOCH, now));
        var bytes = EntryCodec.write(entry, version);
        return done(GridKey.of(id.toString()), CompareAndSet.write(expected, bytes, ttl(entry, now))).map(done -> done
                ? Optional.of(List.of(new Stored(entry, version, bytes.length)))
                : Optional.empty());
    }

    private static @Nullable Duration ttl(Entry entry, Instant now) {
        if (entry.expires() == null) {
            return null;
        }
        var left = Duration.between(now, entry.expires()).plus(SLACK);
        return left.isPositive() ? left.plusMillis(1) : Duration.ofMillis(1);
    }

    @Override
    public Future<MemoryReply.Usage> usage() {
        return grid.ask(entries -> entries.submitToKey(NO_ENTRY, new ReadUsage()), ErrorCode.UNAVAILABLE)
                .map(bytes -> new MemoryReply.Usage(bytes[0], bytes[1]));
    }

    /** Deletes a key that never exists. */
    @Override
    public Future<Void> probe() {
        return done(NO_ENTRY, CompareAndSet.delete(NONE)).mapEmpty();
    }

    /** Whether the change was applied; false when the entry was not in the expected version. */
    private Future<Boolean> done(String key, CompareAndSet change) {
        return grid.ask(entries -> entries.submitToKey(key, change), ErrorCode.INDETERMINATE)
                .map(answer -> switch (answer) {
                    case CompareAndSet.DONE -> true;
                    case CompareAndSet.FULL -> throw MemoryCodes.full();
                    case CompareAndSet.CUT_OFF -> throw GridClient.tooFew(null);
                    default -> false;
                });
    }

    @Override
    public Future<List<Listed>> list(String namespace, String prefix, String after, int most) {
        var begin = GridKey.of(namespace + "/" + prefix);
        // The first possible key after that one, because keys have no such character.
        var next = GridKey.of(namespace + "/" + after + "\0");
        return page(next.compareTo(begin) > 0 ? next : begin, GridKey.end(namespace + "/" + prefix), most);
    }

    private Future<List<Listed>> page(String first, String last, int most) {
        var range = Predicates.<String, byte[]>between("__key", first, last);
        return grid.await(entries -> entries.aggregate(new Page(most), range))
                .map(found -> found.stream().map(EntryHead::listed).toList());
    }

    @Override
    public Future<String> namespaceAfter(String namespace) {
        // '0' is the character after '/', so this sorts after all keys of that namespace.
        return page(namespace.isEmpty() ? "" : GridKey.of(namespace + "0"), GridKey.end(""), 1)
                .map(found -> found.isEmpty() ? "" : found.getFirst().id().namespace());
    }

    @Override
    public void follow(Changes changes) {
        reader = new ChangeReader(vertx, context, changes);
    }

    private void arrived(Ringbuffer<LoggedChange> changes) {
        if (reader != null) {
            reader.arrived(changes);
        }
    }
}

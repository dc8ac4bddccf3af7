package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.codec.EntryCodec;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.Changes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores entries in Redis 6.2 or later, each as one string. Large values use a separate connection, so that small ones do not wait for
 * them. With copies, readers see only changes that most copies have ({@link KeptChanges}).
 */
public final class RedisStore implements EntryStore {
    /** Entries longer than this, in bytes including metadata, use the connection for large values. */
    static final int SMALL = 65_536;
    private static final long SWEEP_MS = 1_000;
    private static final byte[] NOTHING = new byte[0];

    private final Vertx vertx;
    private final StoreConfig config;
    private final InstantSource clock;
    private final Primary primary;
    private final Pipeline small;
    private final Pipeline large;
    /**
     * Writes that wait for replicas use their own connection, for small and large values: replicas receive them one after the other in any
     * case.
     */
    private final Pipeline smallWrites;
    private final KeptChanges kept;
    private final ChangeLog log;
    private final WriteBatches writes;
    private final PrimaryLease lease;
    private long timer;

    /**
     * Creates a store without connecting it.
     *
     * @param context on which the store is called
     * @param ledger  names the primary when there are several copies
     */
    public RedisStore(Vertx vertx, Context context, StoreConfig config, LeadershipLedger ledger, InstantSource clock) {
        this.vertx = vertx;
        this.config = config;
        this.clock = clock;
        primary = new Primary(vertx, config, ledger);
        small = new Pipeline(vertx, context, config, primary, Replicas.NONE, RedisStore::load);
        large = new Pipeline(vertx, context, config, primary, Replicas.NONE, RedisStore::load);
        var replicas = Replicas.of(config);
        boolean alone = replicas.needed() == 0;
        smallWrites = alone ? small : new Pipeline(vertx, context, config, primary, replicas, RedisStore::load);
        kept = new KeptChanges(smallWrites, replicas);
        log = new ChangeLog(vertx, context, config, primary, kept);
        writes = new WriteBatches(context, smallWrites, alone ? large : smallWrites, kept, log, clock);
        lease = new PrimaryLease(vertx, !alone && config.addresses().size() > 1, this::confirmPrimary);
        primary.follow(lease::moved);
    }

    /** The ledger can confirm it, and so can a majority of copies that acknowledges a write, because they detach before they elect another. */
    private Future<?> confirmPrimary() {
        return Future.any(primary.look(), smallWrites.probe(Script.KEEP.call(0).arg(""))
                .expecting(answer -> answer.type() == ResponseType.MULTI));
    }

    private static Future<?> load(RedisConnection connection) {
        var scripts = new ArrayList<Request>();
        for (var script : Script.values()) {
            scripts.add(script.load());
        }
        // A Redis started by an older release has this permission already, and does not allow anyone to set it.
        return connection.batch(scripts)
                .compose(_ -> connection.send(Login.open()).otherwiseEmpty())
                .compose(_ -> connection.send(Login.allowInfo()).otherwiseEmpty());
    }

    @Override
    public void follow(Changes changes) {
        log.follow(changes);
    }

    @Override
    public boolean tracksUnreported() {
        return true;
    }

    @Override
    public Future<Predicate<EntryId>> unreported() {
        return lease.read(() -> log.unreported(small)).recover(cause -> Future.failedFuture(again(cause)));
    }

    @Override
    public Future<Void> start() {
        small.open();
        large.open();
        smallWrites.open();
        log.open();
        primary.open();
        // In the same tick as the write probe, so that both wait for replicas only once.
        timer = AlignedTimers.every(vertx, SWEEP_MS, () -> {
            sweep();
            kept.publish();
        });
        return Future.succeededFuture();
    }

    /** Deletes expired entries. Every gateway does this; after a failure the next run deletes them. */
    private void sweep() {
        var expire = Script.EXPIRE.call(0).arg(clock.millis());
        smallWrites.ask(expire).onSuccess(expired -> {
            if (!expired.toString().equals("0")) {
                sweep();
            }
        }).onFailure(_ -> {});
    }

    @Override
    public Future<Void> stop() {
        vertx.cancelTimer(timer);
        primary.close();
        return Future.join(small.close(), large.close(), smallWrites.close(), log.close()).mapEmpty();
    }

    @Override
    public Future<Void> probe() {
        return smallWrites.probe(Script.PROBE.call(1).arg("#probe"))
                .compose(answer -> answer.toString().equals("1")
                        ? Future.succeededFuture()
                        : Future.failedFuture(WriteBatches.refusal(answer)));
    }

    @Override
    public Future<MemoryReply.Usage> usage() {
        return small.ask(Script.USAGE.call(0))
                .map(answer -> new MemoryReply.Usage(Long.parseLong(answer.get(0).toString()),
                        Long.parseLong(answer.get(1).toString())))
                .recover(cause -> Future.failedFuture(again(cause)));
    }

    @Override
    public Future<Void> shrinkFiles() {
        return FileRewrite.whereWorthwhile(vertx, config)
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                        "the memory's Redis does not rewrite its file: " + cause.getMessage(), cause)));
    }

    @Override
    public boolean connected() {
        return small.connected() && large.connected() && smallWrites.connected();
    }

    @Override
    public Future<Optional<Stored>> read(EntryId id) {
        var key = id.toString();
        return lease.read(() -> kept.read(small, Request.cmd(Command.GETRANGE).arg(key).arg(0).arg(SMALL), key))
                .compose(answer -> answer.toBytes().length > SMALL
                        ? kept.read(large, Request.cmd(Command.GET).arg(key), key)
                        : Future.succeededFuture(answer))
                .map(RedisStore::stored)
                .recover(cause -> Future.failedFuture(again(cause)));
    }

    private static Optional<Stored> stored(@Nullable Response answer) {
        var bytes = answer == null ? NOTHING : answer.toBytes();
        return bytes.length == 0 ? Optional.empty() : Optional.of(EntryCodec.read(bytes));
    }

    /** A read can always be retried, so a missing answer is reported as Unavailable. */
    private static Throwable again(Throwable cause) {
        return cause instanceof SwarmException known && known.code().equals(ErrorCode.INDETERMINATE)
                ? new SwarmException(ErrorCode.UNAVAILABLE, known.getMessage(), known)
                : cause;
    }

    @Override
    public Future<Optional<List<Stored>>> change(List<Step> steps) {
        return lease.write(() -> writes.change(steps));
    }

    @Override
    public Future<List<Listed>> list(String namespace, String prefix, String after, int most) {
        var begin = namespace + "/" + prefix;
        var end = Buffer.buffer("(" + begin).appendByte((byte) 0xff);
        return lease.read(() -> kept.list(small, Script.LIST.call(1)
                .arg("#keys/" + namespace)
                .arg(after.isEmpty() ? "[" + begin : "(" + namespace + "/" + after)
                .arg(end)
                .arg(most), begin)).map(RedisStore::listed).recover(cause -> Future.failedFuture(again(cause)));
    }

    @Override
    public Future<String> namespaceAfter(String namespace) {
        return lease.read(() -> small.ask(Request.cmd(Command.ZRANGEBYLEX)
                .arg("#namespaces")
                .arg("(" + namespace)
                .arg("+")
                .arg("LIMIT")
                .arg(0)
                .arg(1)))
                .map(found -> found.size() == 0 ? "" : found.get(0).toString())
                .recover(cause -> Future.failedFuture(again(cause)));
    }

    private static List<Listed> listed(Response answer) {
        var found = new ArrayList<Listed>(answer.size() / 2);
        for (int at = 0; at < answer.size(); at += 2) {
            found.add(listed(answer.get(at), answer.get(at + 1)));
        }
        return found;
    }

    private static Listed listed(Response key, Response head) {
        return new Listed(EntryId.parse(key.toString()), EntryCodec.readHead(head.toBytes()));
    }
}

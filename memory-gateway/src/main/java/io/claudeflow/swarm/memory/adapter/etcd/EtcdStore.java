package io.claudeflow.swarm.memory.adapter.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.codec.EntryCodec;
import io.claudeflow.swarm.memory.adapter.etcd.v3.Compare;
import io.claudeflow.swarm.memory.adapter.etcd.v3.Compare.CompareTarget;
import io.claudeflow.swarm.memory.adapter.etcd.v3.DeleteRangeRequest;
import io.claudeflow.swarm.memory.adapter.etcd.v3.KeyValue;
import io.claudeflow.swarm.memory.adapter.etcd.v3.PutRequest;
import io.claudeflow.swarm.memory.adapter.etcd.v3.RangeRequest;
import io.claudeflow.swarm.memory.adapter.etcd.v3.RequestOp;
import io.claudeflow.swarm.memory.adapter.etcd.v3.StatusResponse;
import io.claudeflow.swarm.memory.adapter.etcd.v3.TxnRequest;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.port.Changes;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.grpc.common.GrpcStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores entries in etcd, with two keys each: {@code head/<namespace>/<key>}, used for lists and watches, and {@code value/…}. An entry's
 * version is the revision that wrote it. Used on one Vert.x context.
 */
public final class EtcdStore implements EntryStore {
    static final String HEAD = "head/";
    private static final String VALUE = "value/";
    /** This byte never occurs in UTF-8, so it sorts after all keys with the same prefix. */
    private static final ByteString END = ByteString.copyFrom(new byte[]{(byte) 0xff});
    private static final Future<Long> NO_LEASE = Future.succeededFuture(0L);
    /** The timeout of maintenance calls. */
    private static final Duration MAINTENANCE_TIMEOUT = Duration.ofMinutes(1);
    /** How many runs of the maintenance a write to a full etcd waits for, and how long for each. */
    private static final int MAINTENANCE_RUNS = 2;
    private static final long ROOM_MS = 5_000;
    /** The timeout of {@link #exactUsage}, for which all writes of tasks' data wait. */
    private static final long MEASUREMENT_MS = 15_000;

    /** The key of the write probe, which is not an entry. */
    private static final ByteString PROBE = ByteString.copyFromUtf8("probe");

    private final Vertx vertx;
    private final EtcdCalls etcd;
    private final Leases leases;
    private final EtcdMaintenance maintenance;
    private final ChangeLog log;
    private final ExpiredEntryCleaner expiredEntries;

    public EtcdStore(Vertx vertx, StoreConfig config, InstantSource clock) {
        this.vertx = vertx;
        etcd = new EtcdCalls(vertx, config.addresses(), config.password(), config.deadline());
        leases = new Leases(etcd, clock);
        maintenance = new EtcdMaintenance(vertx, etcd, etcd.withDeadline(vertx, MAINTENANCE_TIMEOUT),
                config.addresses().stream().map(address -> patient(vertx, config, address)).toList());
        log = new ChangeLog(vertx, etcd, clock);
        expiredEntries = new ExpiredEntryCleaner(this, clock);
    }

    private static EtcdCalls patient(Vertx vertx, StoreConfig config, String member) {
        return new EtcdCalls(vertx, List.of(member), config.password(), MAINTENANCE_TIMEOUT);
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
        return log.unreported();
    }

    @Override
    public Future<Void> start() {
        maintenance.start();
        log.start();
        expiredEntries.start(vertx.getOrCreateContext());
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> stop() {
        log.stop();
        return expiredEntries.stop().compose(_ -> Future.join(maintenance.stop(), etcd.close())).mapEmpty();
    }

    @Override
    public boolean connected() {
        return maintenance.answered();
    }

    @Override
    public Future<MemoryReply.Usage> usage() {
        return maintenance.status().map(EtcdStore::usageOf);
    }

    @Override
    public Future<MemoryReply.Usage> exactUsage() {
        return within(MEASUREMENT_MS, maintenance.exactStatus(), "has not reported in time how full it is")
                .map(EtcdStore::usageOf);
    }

    private static MemoryReply.Usage usageOf(StatusResponse status) {
        return new MemoryReply.Usage(status.getDbSizeInUse(), status.getDbSizeQuota());
    }

    @Override
    public Future<Void> compact() {
        return maintenance.status().compose(maintenance::compact);
    }

    /** A deletion, which works even when etcd is full. */
    @Override
    public Future<Void> probe() {
        var nothing = TxnRequest.newBuilder()
                .addSuccess(
                        RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(PROBE)));
        return etcd.call(EtcdMethods.TXN, nothing.build()).mapEmpty();
    }

    private static ByteString key(String part, EntryId id) {
        return ByteString.copyFromUtf8(part + id);
    }

    @Override
    public Future<Optional<Stored>> read(EntryId id) {
        return find(id).map(found -> found.map(EtcdStore::stored));
    }

    /** Reads head and value; empty when the entry does not exist. */
    private Future<Optional<List<KeyValue>>> find(EntryId id) {
        var both = TxnRequest.newBuilder().addSuccess(range(key(HEAD, id))).addSuccess(range(key(VALUE, id)));
        return etcd.call(EtcdMethods.READ, both.build())
                .map(found -> found.getResponsesList()
                        .stream()
                        .flatMap(part -> part.getResponseRange().getKvsList().stream())
                        .toList())
                .map(found -> found.isEmpty() ? Optional.empty() : Optional.of(found));
    }

    private static RequestOp.Builder range(ByteString key) {
        return RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key));
    }

    private static Stored stored(List<KeyValue> found) {
        var bytes = found.getFirst().getValue().concat(found.getLast().getValue()).toByteArray();
        return new Stored(EntryCodec.read(bytes).entry(), found.getFirst().getModRevision(), bytes.length);
    }

    @Override
    public Future<List<Listed>> list(String namespace, String prefix, String after, int most) {
        var begin = ByteString.copyFromUtf8(HEAD + namespace + "/" + prefix);
        // The first possible key after that one, because keys have no such character.
        var first = after.isEmpty() ? begin : ByteString.copyFromUtf8(HEAD + namespace + "/" + after + "\0");
        var range = RangeRequest.newBuilder().setKey(first).setRangeEnd(begin.concat(END)).setLimit(most).build();
        return etcd.call(EtcdMethods.RANGE, range)
                .map(found -> found.getKvsList().stream().map(EtcdStore::listed).toList());
    }

    @Override
    public Future<String> namespaceAfter(String namespace) {
        // '0' is the character after '/', so this sorts after all keys of that namespace.
        var first = ByteString.copyFromUtf8(HEAD + (namespace.isEmpty() ? "" : namespace + "0"));
        var range = RangeRequest.newBuilder()
                .setKey(first)
                .setRangeEnd(ByteString.copyFromUtf8(HEAD).concat(END))
                .setLimit(1)
                .build();
        return etcd.call(EtcdMethods.RANGE, range)
                .map(found -> found.getKvsCount() == 0 ? "" : listed(found.getKvs(0)).id().namespace());
    }

    /** @param head as stored in etcd */
    static Listed listed(KeyValue head) {
        var read = EntryCodec.readHead(head.getValue().toByteArray());
        return new Listed(EntryId.parse(head.getKey().toStringUtf8().substring(HEAD.length())),
                new Stored(read.entry(), head.getModRevision(), read.size()));
    }

    /**
     * etcd also reports that it is full because of old versions and free pages. So the write is retried after maintenance has removed
     * them. One run may free nothing, because pages that a reader still uses do not count as free and a member may not answer.
     */
    @Override
    public Future<Optional<List<Stored>>> change(List<Step> steps) {
        // An etcd that has lost its data rejects the whole transaction for a lease from before. The second attempt gets new leases.
        var change = changeOnce(steps).recover(cause -> EtcdCalls.refused(cause, GrpcStatus.NOT_FOUND)
                ? changeOnce(steps)
                : Future.failedFuture(cause));
        for (int run = 0; run < MAINTENANCE_RUNS; run++) {
            change = change.recover(cause -> SwarmException.hasCode(cause, MemoryCodes.FULL)
                    ? tidied().compose(_ -> changeOnce(steps))
                    : Future.failedFuture(cause));
        }
        return change;
    }

    /** While maintenance is still running, it is not known whether the memory is full. */
    private Future<Void> tidied() {
        return within(ROOM_MS, maintenance.tidied(), "is removing old data to make room");
    }

    /** Fails with Unavailable and that reason if the work takes longer. */
    private static <T> Future<T> within(long millis, Future<T> work, String reason) {
        return work.timeout(millis, TimeUnit.MILLISECONDS)
                .recover(cause -> Future.failedFuture(cause instanceof SwarmException
                        ? cause
                        : new SwarmException(ErrorCode.UNAVAILABLE, "the memory's etcd " + reason + "; try again",
                                cause)));
    }

    private Future<Optional<List<Stored>>> changeOnce(List<Step> steps) {
        var writes = steps.stream().map(Write::of).toList();
        return Future.all(writes.stream().map(write -> lease(write.step().entry())).toList())
                .compose(granted -> etcd.call(EtcdMethods.TXN, transaction(writes, granted.list())))
                .map(done -> done.getSucceeded()
                        ? Optional.of(written(writes, done.getHeader().getRevision()))
                        : Optional.<List<Stored>>empty())
                .recover(cause -> failed(writes, cause));
    }

    /** @param bytes the entry as stored; empty: it is deleted */
    private record Write(Step step, ByteString bytes, int head) {
        static Write of(Step step) {
            if (step.entry() == null) {
                return new Write(step, ByteString.EMPTY, 0);
            }
            // The random number distinguishes this write from others with the same content.
            var bytes = EntryCodec.write(step.entry(), ThreadLocalRandom.current().nextLong());
            return new Write(step, UnsafeByteOperations.unsafeWrap(bytes), EntryCodec.headLength(bytes));
        }

        private void addTo(TxnRequest.Builder transaction, long lease) {
            var key = key(HEAD, step.id());
            // A key that does not exist has revision 0, the same as NONE.
            transaction.addCompare(
                    Compare.newBuilder().setTarget(CompareTarget.MOD).setKey(key).setModRevision(step.expected()))
                    .addSuccess(change(key, bytes.substring(0, head), lease))
                    .addSuccess(change(key(VALUE, step.id()), bytes.substring(head), lease));
        }

        private RequestOp.Builder change(ByteString key, ByteString value, long lease) {
            return bytes.isEmpty()
                    ? RequestOp.newBuilder().setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                    : RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease));
        }
    }

    private Future<Long> lease(@Nullable Entry entry) {
        return entry == null || entry.expires() == null ? NO_LEASE : leases.until(entry.expires());
    }

    private static TxnRequest transaction(List<Write> writes, List<Long> leases) {
        var transaction = TxnRequest.newBuilder();
        for (int at = 0; at < writes.size(); at++) {
            writes.get(at).addTo(transaction, leases.get(at));
        }
        return transaction.build();
    }

    private static List<Stored> written(List<Write> writes, long revision) {
        var written = new ArrayList<Stored>(writes.size());
        for (var write : writes) {
            if (write.step().entry() != null) {
                written.add(new Stored(write.step().entry(), revision, write.bytes().size()));
            }
        }
        return written;
    }

    private Future<Optional<List<Stored>>> failed(List<Write> writes, Throwable cause) {
        if (EtcdCalls.refused(cause, GrpcStatus.NOT_FOUND)) {
            leases.forget();
        }
        return SwarmException.hasCode(cause, MemoryCodes.FULL)
                ? lastThatFitted(writes, cause)
                : Future.failedFuture(cause);
    }

    /**
     * etcd reports that it is full when it rejects a write, and also after the write that has filled it. Reads the entry to find out which
     * was the case.
     */
    private Future<Optional<List<Stored>>> lastThatFitted(List<Write> writes, Throwable full) {
        var one = writes.stream().filter(write -> !write.bytes().isEmpty()).findFirst().orElseThrow();
        return find(one.step().id())
                .recover(cause -> Future.failedFuture(new SwarmException(ErrorCode.INDETERMINATE,
                        "the memory's etcd is full, and it is unknown whether this write was stored", cause)))
                .compose(found -> found.isPresent()
                        && found.get().getFirst().getValue().equals(one.bytes().substring(0, one.head()))
                                ? Future.succeededFuture(
                                        Optional.of(written(writes, found.get().getFirst().getModRevision())))
                                : Future.failedFuture(full));
    }
}

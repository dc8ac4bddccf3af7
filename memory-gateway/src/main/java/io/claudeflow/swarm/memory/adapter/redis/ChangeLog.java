package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.memory.adapter.codec.EntryCodec;
import io.claudeflow.swarm.memory.entry.Changed;
import io.claudeflow.swarm.memory.entry.Changed.Kind;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.port.Changes;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stream of changes with blocking XREAD commands, on its own connection. After each reconnect it checks whether the last change
 * that it has read still exists, because a new primary may never have received it. A change is reported when most copies have it.
 * The gateway's own writes are reported without being read, as long as no other change comes between them.
 */
final class ChangeLog {
    private static final String STREAM = "#changes";
    private static final String BEGINNING = "0-0";
    private static final int MAX_CHANGES = 1_000;
    /** The pause between two reads, so that changes in quick succession are read together. */
    private static final long PAUSE_MS = 5;
    private static final long RETRY_MS = 100;
    /** With more unreported changes than this, reading the entries is cheaper than finding out which have changed. */
    private static final int MAX_UNREPORTED = 64;

    private final Vertx vertx;
    private final Pipeline connection;
    private final KeptChanges kept;

    /** The longest time for which XREAD blocks, in milliseconds. It leaves most of the deadline for the answer. */
    private final long block;
    private @Nullable Changes changes;
    private String last = BEGINNING;
    private boolean verified;
    private boolean closed;

    /** Own writes have been reported since the last read, so the stream had nothing else a moment ago. */
    private boolean current;

    /** @param bytes the encoded entry */
    record Written(EntryId id, long version, byte[] bytes) {}

    ChangeLog(Vertx vertx, Context context, StoreConfig config, Primary primary, KeptChanges kept) {
        this.vertx = vertx;
        this.kept = kept;
        this.block = config.deadline().toMillis() * 2 / 5;
        this.connection = new Pipeline(vertx, context, config, primary, Replicas.NONE, _ -> {
            verified = false;
            return Future.succeededFuture();
        });
    }

    void follow(Changes to) {
        changes = to;
    }

    void open() {
        var to = changes;
        if (to != null) {
            connection.open();
            read(to);
        }
    }

    Future<Void> close() {
        closed = true;
        return connection.close();
    }

    /**
     * Reads the stream from the last reported change on. If that one is missing, any entry may have changed.
     *
     * @param reads a connection that does not block
     */
    Future<Predicate<EntryId>> unreported(Pipeline reads) {
        var reported = last;
        return reads
                .ask(Request.cmd(Command.XRANGE).arg(STREAM).arg(reported).arg("+").arg("COUNT").arg(MAX_UNREPORTED))
                .map(found -> {
                    if (found.size() == 0 || found.size() == MAX_UNREPORTED
                            || !found.get(0).get(0).toString().equals(reported)) {
                        return _ -> true;
                    }
                    var changed = new HashSet<EntryId>();
                    for (int at = 1; at < found.size(); at++) {
                        changed.add(EntryId.parse(found.get(at).get(1).get(0).toString()));
                    }
                    return changed::contains;
                });
    }

    /**
     * Reports writes that most copies have, if they directly follow the last reported change. Otherwise they are read from the stream later.
     *
     * @param previous the position of the change before them
     * @param first the number of the first one
     */
    void written(String previous, long first, List<Written> writes) {
        var to = changes;
        if (to == null || !previous.equals(last)) {
            return;
        }
        current = true;
        long number = first;
        for (var write : writes) {
            var head = Arrays.copyOf(write.bytes(), EntryCodec.headLength(write.bytes()));
            last = number++ + "-" + write.version();
            to.changed(new Changed(Kind.WRITTEN, write.id(), write.version(), () -> EntryCodec.readHead(head), last));
        }
    }

    private void read(Changes to) {
        if (closed) {
            return;
        }
        if (current) {
            current = false;
            vertx.setTimer(PAUSE_MS, _ -> read(to));
            return;
        }
        (verified ? next(to) : verify(to))
                .onComplete(done -> vertx.setTimer(done.succeeded() ? PAUSE_MS : RETRY_MS, _ -> read(to)));
    }

    private Future<?> verify(Changes to) {
        if (last.equals(BEGINNING)) {
            verified = true;
            return Future.succeededFuture();
        }
        return connection.ask(Request.cmd(Command.XRANGE).arg(STREAM).arg(last).arg(last)).onSuccess(found -> {
            if (found.size() == 0) {
                last = BEGINNING;
                to.missed();
            }
            verified = true;
        });
    }

    private Future<?> next(Changes to) {

        long from = number(last);
        var read = connection.ask(Request.cmd(Command.XREAD)
                .arg("COUNT")
                .arg(MAX_CHANGES)
                .arg("BLOCK")
                .arg(block)
                .arg("STREAMS")
                .arg(STREAM)
                .arg(last));
        return kept.upTo(connection).compose(upTo -> read.compose(answer -> {

            if (answer != null) {
                for (var change : answer.get(0).get(1)) {
                    long number = number(change.get(0).toString());
                    if (from < number && number <= number(last)) {
                        // It is an own write, which was reported while this read was under way.
                        continue;
                    }
                    if (number > upTo) {
                        return Future.failedFuture("too few copies have the next change");
                    }
                    tell(to, change);

                }
            }

            return Future.succeededFuture();
        }));
    }

    private void tell(Changes to, Response change) {
        var position = change.get(0).toString();
        if (!last.equals(BEGINNING) && number(position) != number(last) + 1) {
            to.missed();
        }
        last = position;
        // One field: its name is the entry's key; its value is a letter for the kind of change, followed by the entry's head.
        var said = change.get(1).get(1).toBytes();
        to.changed(new Changed(kind(said[0]), EntryId.parse(change.get(1).get(0).toString()), version(position),
                () -> EntryCodec.readHead(Arrays.copyOfRange(said, 1, said.length)), position));
    }

    private static Kind kind(byte letter) {
        return switch (letter) {
            case 'W' -> Kind.WRITTEN;
            case 'D' -> Kind.DELETED;
            case 'E' -> Kind.EXPIRED;
            default -> throw new IllegalStateException("a change has the letter " + (char) letter);
        };
    }

    private static long version(String position) {
        return Long.parseLong(position, position.indexOf('-') + 1, position.length(), 10);
    }

    private static long number(String position) {
        return Long.parseLong(position, 0, position.indexOf('-'), 10);
    }
}

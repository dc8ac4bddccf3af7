package io.claudeflow.swarm.memory.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Writers that continue while a server is lost, and delete every fourth of their entries. In the end, all acknowledged writes must exist,
 * and no entry with an acknowledged deletion.
 */
public final class Load {
    /** The pause of a writer between two writes, because this tests durability, not throughput. */
    public static final Duration PAUSE = Duration.ofMillis(20);

    /** A failover takes some seconds, and more on a busy machine. */
    public static final Duration LONGEST_OUTAGE = Duration.ofSeconds(30);

    private static final int WRITERS = 32;
    /** Reads at the end. So few that a busy server answers them in time: repeated ones would queue behind those that have timed out. */
    private static final int AT_ONCE = 100;
    /** One of this many entries is deleted again. */
    private static final int DELETED = 4;

    private final Vertx vertx;
    private final Context context;
    private final EntryStore store;
    private final Value value = new Value("text/plain", new byte[256]);
    private final List<EntryId> acknowledged = new ArrayList<>();
    private final List<EntryId> deleted = new ArrayList<>();
    private final Map<String, Integer> errors = new TreeMap<>();
    private long last = System.nanoTime();
    private long longest;
    private long slowest;
    private final Promise<Void> ended = Promise.promise();
    private int running;
    private boolean stopped;
    private volatile int count;

    /** @param context of the store */
    public Load(Vertx vertx, Context context, EntryStore store) {
        this.vertx = vertx;
        this.context = context;
        this.store = store;
    }

    /**
     * The result.
     *
     * @param outage the longest time without an acknowledgement
     * @param slowest the longest time until a call was answered, successfully or not
     * @param errors the number of errors by code
     * @param lost   entries with an acknowledged write that do not exist
     * @param back   entries with an acknowledged deletion that exist
     */
    public record Report(int acknowledged, Duration outage, Duration slowest, Map<String, Integer> errors,
            List<EntryId> lost, List<EntryId> back) {
        /** Prints the result, and checks that nothing was lost and that writes continued. */
        public void check(String what) {
            check(what, LONGEST_OUTAGE);
        }

        /** @param most the longest allowed time without an acknowledgement */
        public void check(String what, Duration most) {
            System.out.println(what + ": " + acknowledged + " writes acknowledged, " + lost.size()
                    + " of them lost, " + back.size() + " deletions undone; none for " + outage.toMillis()
                    + " ms; slowest call " + slowest.toMillis()
                    + " ms; errors " + errors);
            assertEquals(List.of(), lost);
            assertEquals(List.of(), back);
            assertTrue(outage.compareTo(most) < 0, () -> "an outage of " + outage);
        }
    }

    /** Writes one of the entries that exist before the test. */
    Future<Optional<Stored>> fill(int number) {
        var id = new EntryId("load", "filled/" + number);
        return store.write(id, Entry.first(value, Labels.NONE, "agent/a", Instant.EPOCH, null), EntryStore.NONE)
                .onSuccess(written -> written.ifPresent(_ -> acknowledged.add(id)));
    }

    public void start() {
        context.runOnContext(_ -> {
            last = System.nanoTime();
            for (int writer = 0; writer < WRITERS; writer++) {
                running++;
                write("writer-" + writer, 0);
            }
        });
    }

    private void write(String writer, int number) {
        if (stopped) {
            running--;
            if (running == 0) {
                ended.complete();
            }
            return;
        }
        var id = new EntryId("load", writer + "/" + number);
        timed(store.write(id, Entry.first(value, Labels.NONE, "agent/a", Instant.EPOCH, null), EntryStore.NONE))
                .compose(written -> {
                    if (number % DELETED == 0 && written.isPresent()) {
                        return timed(store.delete(id, written.get().version())).map(_ -> deleted.add(id));
                    }
                    return Future.succeededFuture(acknowledged.add(id));
                })
                .onComplete(done -> {
                    if (done.succeeded()) {
                        count = acknowledged.size() + deleted.size();
                        long now = System.nanoTime();
                        longest = Math.max(longest, now - last);
                        last = now;
                    } else {
                        errors.merge(done.cause() instanceof SwarmException known
                                ? known.code().name()
                                : String.valueOf(done.cause()), 1, Integer::sum);
                    }
                    vertx.setTimer(PAUSE.toMillis(), _ -> write(writer, number + 1));
                });
    }

    private <T> Future<T> timed(Future<T> call) {
        long begin = System.nanoTime();
        return call.onComplete(_ -> slowest = Math.max(slowest, System.nanoTime() - begin));
    }

    /** Waits for this number of further writes. */
    public void goOn(int more) {
        int now = count;
        Awaitility.await("writes").until(() -> count > now + more);
    }

    /** The number of writes so far. */
    public int writes() {
        return count;
    }

    /** Stops the writers, and reads all entries. */
    public Report stop() {
        var report = Promise.<Report>promise();
        // Runs on the store's context, because this thread must not call the store; the writers may have ended before.
        context.runOnContext(_ -> {
            stopped = true;
            ended.future()
                    .compose(_ -> odd(acknowledged, false, 0, new ArrayList<>()))
                    .compose(lost -> odd(deleted, true, 0, new ArrayList<>())
                            .map(back -> new Report(acknowledged.size() + deleted.size(), Duration.ofNanos(longest),
                                    Duration.ofNanos(slowest), errors, lost, back)))
                    .onComplete(report);
        });
        return report.future()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    /**
     * Finds the entries that exist although they should not, or the other way round.
     *
     * @param odd  those that were found before
     */
    private Future<List<EntryId>> odd(List<EntryId> all, boolean there, int from, List<EntryId> odd) {
        if (from >= all.size()) {
            return Future.succeededFuture(odd);
        }
        var some = all.subList(from, Math.min(from + AT_ONCE, all.size()));
        return Future.all(some.stream().map(id -> read(id, 20).onSuccess(found -> {
            if (found.isPresent() == there) {
                odd.add(id);
            }
        })).toList()).compose(_ -> odd(all, there, from + AT_ONCE, odd));
    }

    /** A failed read can be repeated. */
    private Future<Optional<Stored>> read(EntryId id, int tries) {
        return store.read(id)
                .recover(cause -> tries == 0
                        ? Future.failedFuture(cause)
                        : vertx.timer(100, TimeUnit.MILLISECONDS).compose(_ -> read(id, tries - 1)));
    }
}

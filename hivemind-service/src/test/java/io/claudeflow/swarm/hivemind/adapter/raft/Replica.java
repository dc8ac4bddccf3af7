package io.claudeflow.swarm.hivemind.adapter.raft;

import static org.awaitility.Awaitility.await;

import io.claudeflow.swarm.hivemind.ledger.ApplyResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.membership.MembershipReconciler;
import io.claudeflow.swarm.hivemind.port.JoinGroupTransport;
import io.claudeflow.swarm.hivemind.port.LedgerLog;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One replica of a group, on its own Vert.x. Replica n listens on 127.0.0.(n+1). */
final class Replica implements LedgerLog.Listener {
    private static final long SNAPSHOT_ENTRIES = 50;

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final RaftLedgerLog log;
    private final Path data;
    private final int ordinal;
    private volatile @Nullable LedgerView view;
    private volatile @Nullable Throwable failure;
    private volatile int leader = -1;
    private @Nullable MembershipReconciler members;
    private boolean closed;
    private volatile long claimBytes = Long.MAX_VALUE;

    Replica(Path data, UUID group, int ordinal, List<Integer> ports) {
        this.data = data;
        this.ordinal = ordinal;
        this.log = new RaftLedgerLog(vertx,
                config(data, group, ordinal, ports, IntStream.range(0, ports.size()).boxed().toList(), true),
                SNAPSHOT_ENTRIES,
                (_, _) -> Future.failedFuture("nobody is to join"));
    }

    /** A replica of a group that was founded by some of the replicas with ports. */
    Replica(Path data, UUID group, int ordinal, List<Integer> ports, List<Integer> founders, boolean founding,
            JoinGroupTransport door) {
        this.data = data;
        this.ordinal = ordinal;
        this.log = new RaftLedgerLog(vertx, config(data, group, ordinal, ports, founders, founding), SNAPSHOT_ENTRIES,
                door);
        vertx.setPeriodic(50, _ -> context.runOnContext(_ -> {
            var now = members;
            if (now != null) {
                now.tick(millis());
            }
        }));
    }

    private RaftConfig config(Path data, UUID group, int ordinal, List<Integer> ports, List<Integer> founders,
            boolean founding) {
        return new RaftConfig(group, 0, ordinal, founders, founding, host(ordinal), ports.get(ordinal),
                peer -> host(peer) + ":" + ports.get(peer), data, Certificates.NONE, TimeoutScale.UNCHANGED,
                () -> claimBytes, 1L << 30);
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    Future<JoinGroupTransport.Answer> join(JoinGroupTransport.Request request) {
        return onContext(() -> {
            var now = members;
            return Future.succeededFuture(now == null
                    ? new JoinGroupTransport.Answer.Ask(leader)
                    : now.join(request, millis()));
        });
    }

    Future<LedgerResult> submitting(LedgerCommand command) {
        return onContext(() -> log.submit(command));
    }

    /** Transfers leadership to that replica. */
    void handOver(int to) throws Exception {
        onContext(() -> {
            var now = Objects.requireNonNull(log.group().members());
            return log.group()
                    .handOver(now.voters().stream().filter(peer -> peer.ordinal() == to).findFirst().orElseThrow());
        }).await();
    }

    @Nullable
    Throwable failure() {
        return failure;
    }

    /** Stops like a killed process: leadership is not handed over. */
    void kill() {
        close(Duration.ZERO);
    }

    private static String host(int ordinal) {
        return "127.0.0." + (ordinal + 1);
    }

    static List<Integer> freePorts(int count) throws IOException {
        var ports = new ArrayList<Integer>();
        for (int i = 0; i < count; i++) {
            try (var socket = new ServerSocket(0, 1, InetAddress.getByName(host(i)))) {
                ports.add(socket.getLocalPort());
            }
        }
        return ports;
    }

    /** Starts without waiting. */
    void begin() {
        onContext(() -> log.start(this)).onFailure(this::failed);
    }

    void start() throws Exception {
        onContext(() -> log.start(this)).await();
    }

    LedgerResult submit(LedgerCommand command) throws Exception {
        return onContext(() -> log.submit(command)).await();
    }

    boolean leads() {
        return view != null;
    }

    int tasks() {
        var now = view;
        return now == null ? -1 : now.tasks().size();
    }

    /** The tasks, agents and decisions of a leader. */
    Set<Object> state() throws Exception {
        return onContext(() -> {
            var now = Objects.requireNonNull(view);
            var all = new HashSet<Object>(now.tasks());
            all.addAll(now.agents());
            all.addAll(now.decisions());
            return Future.succeededFuture(all);
        }).await();
    }

    List<Integer> voters() throws Exception {
        return onContext(() -> Future.succeededFuture(log.voters())).await();
    }

    long commitOf(int peer) throws Exception {
        return onContext(() -> Future.succeededFuture(log.commitOf(peer))).await();
    }

    boolean certain() throws Exception {
        return onContext(() -> Future.succeededFuture(log.certain())).await();
    }

    boolean caughtUp() {
        return log.caughtUp();
    }

    int ordinal() {
        return ordinal;
    }

    /** Sets the size of the volume's claim. */
    void claim(long bytes) {
        claimBytes = bytes;
    }

    /** The files on the volume. It waits until they stop changing, because snapshots and purges go on after a command is answered. */
    Set<Path> files() {
        var previous = new AtomicReference<Set<Path>>(Set.of());
        return await("no snapshot or purge changes the volume").ignoreException(UncheckedIOException.class)
                .during(Duration.ofMillis(500))
                .until(this::currentFiles, now -> now.equals(previous.getAndSet(now))
                        && now.stream().noneMatch(file -> file.toString().endsWith(".tmp")));
    }

    private Set<Path> currentFiles() throws IOException {
        try (var files = Files.walk(data)) {
            return files.filter(Files::isRegularFile).collect(Collectors.toCollection(TreeSet::new));
        }
    }

    long bytesOnVolume() {
        return files().stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /** Number of snapshots on the volume. */
    long snapshots() {
        return files().stream().filter(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+")).count();
    }

    /** The tasks in the ledger as text, for comparison. */
    List<String> contents() {
        return Objects.requireNonNull(view)
                .tasks()
                .stream()
                .map(task -> task.uid() + "@" + task.seq() + task.phase())
                .sorted()
                .toList();
    }

    void close() {
        close(Duration.ofSeconds(5));
    }

    private void close(Duration deadline) {
        if (!closed) {
            closed = true;
            view = null;
            try {
                onContext(() -> log.stop(deadline)).await();
                vertx.close().await();
            } catch (Exception e) {
                throw new IllegalStateException("replica " + ordinal + " did not close", e);
            }
        }
    }

    private <T> Future<T> onContext(Supplier<Future<T>> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(_ -> action.get().onComplete(promise));
        return promise.future();
    }

    @Override
    public void leading(long term, LedgerView image) {
        view = image;
        members = new MembershipReconciler(log.group(), image::membership);
    }

    @Override
    public void applied(ApplyResult entry) {
        var now = view;
        if (now != null) {
            entry.changes().forEach(now::take);
            now.applied(entry);
        }
    }

    @Override
    public void following(int leader, long term) {
        this.leader = leader;
        follow();
    }

    @Override
    public void failed(Throwable cause) {
        failure = failure == null ? cause : failure;
        follow();
    }

    private void follow() {
        view = null;
        if (members != null) {
            members.end();
            members = null;
        }
    }
}

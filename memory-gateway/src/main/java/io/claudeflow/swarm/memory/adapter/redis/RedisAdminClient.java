package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.memory.failover.Copy;
import io.claudeflow.swarm.memory.failover.Copy.Role;
import io.claudeflow.swarm.memory.failover.Position;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of one Redis server and controls its replication, for its supervisor. Each Redis user has one connection, which is closed
 * after a failed call, because a kept one can stay dead after its server has moved. A Redis that follows {@link #NOBODY} is detached.
 *
 * <p>Used on one Vert.x context.
 */
final class RedisAdminClient {
    /** The primary that a detached Redis is told to follow. Nothing listens there, so the Redis stays read-only. */
    static final String NOBODY = "127.0.0.1";
    static final int NO_PORT = 1;
    /** The key that stores the last primary's epoch. */
    static final String EPOCH = "#epoch";

    private static final String CHANGES = "#change";
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    /** A primary sends something every second. After this silence it is asked directly, and has {@link #ANSWER} to reply. */
    private static final int SILENT_SECONDS = 2;
    private static final Duration ANSWER = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final String pod;
    private final String address;
    private final String user;
    private final String password;
    private final @Nullable ReplacementMarker note;
    private final @Nullable LeftoverFiles leftovers;
    private final Map<String, Held> connections = new HashMap<>();
    private String opened = "";

    private record Held(Redis client, Future<RedisConnection> connection) {}

    /**
     * @param address by which other copies reach it too, without the port, which is the same for all
     * @param user    a Redis user that may change the replication
     * @param volume  the server's data directory; null when that is not accessible
     */
    RedisAdminClient(Vertx vertx, String pod, String address, String user, String password,
            @Nullable Path volume) {
        this.vertx = vertx;
        this.pod = pod;
        this.address = address;
        this.user = user;
        this.password = password;
        note = volume == null ? null : new ReplacementMarker(vertx.fileSystem(), volume);
        leftovers = volume == null ? null : new LeftoverFiles(vertx.fileSystem(), volume);
    }

    /** Reads the state. Fails when the server does not answer, or is still loading its entries. */
    Future<Copy> look() {
        return (leftovers == null ? info() : leftovers.deleteAround(this::info))
                .compose(facts -> open(facts).map(facts))
                .compose(facts -> as(RedisUsers.GATEWAY,
                        List.of(Request.cmd(Command.GET).arg(EPOCH), Request.cmd(Command.GET).arg(CHANGES)))
                        .compose(position -> copy(facts, number(position.get(0)), number(position.get(1)))));
    }

    private Future<RedisInfo> info() {
        return as(user, RedisInfo.ASKED).map(RedisInfo::of);
    }

    /** Opens the server for health checks, once after each start. */
    private Future<?> open(RedisInfo facts) {
        var run = facts.word("run_id");
        return note == null || run.equals(opened)
                ? Future.succeededFuture()
                : as(user, List.of(Login.open())).onSuccess(_ -> opened = run);
    }

    private Future<Copy> copy(RedisInfo facts, long epoch, long changes) {
        var known = note;
        if (known == null) {
            return Future.succeededFuture(copy(facts, new Position(epoch > 0 || changes > 0, epoch, changes)));
        }
        return known.unfinished(facts.word("run_id")).compose(unfinished -> {
            var copy = copy(facts, new Position(!unfinished && (epoch > 0 || changes > 0), epoch, changes));
            return switch (copy.role()) {
                case PRIMARY -> facts.written() ? known.end().map(copy) : Future.succeededFuture(copy);
                case REPLICA -> (copy.linked() ? known.end() : known.begin(copy.run())).map(copy);
                case DETACHED -> Future.succeededFuture(copy);
            };
        });
    }

    private Copy copy(RedisInfo facts, Position position) {
        var follows = facts.word("master_host");
        var role = facts.primary() ? Role.PRIMARY : follows.equals(NOBODY) ? Role.DETACHED : Role.REPLICA;
        return new Copy(pod, address, facts.word("run_id"), role, follows,
                role == Role.REPLICA && facts.linked(SILENT_SECONDS) && facts.written(), facts.replicas(), position);
    }

    private static long number(@Nullable Response value) {
        return value == null ? 0 : Long.parseLong(value.toString());
    }

    /** Whether the server accepts writes. */
    Future<Boolean> leads() {
        return as(RedisUsers.GATEWAY, List.of(Request.cmd(Command.ROLE)))
                .timeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                .map(answers -> primary(answers.getFirst()))
                .otherwise(false);
    }

    private static boolean primary(@Nullable Response role) {
        return Objects.requireNonNull(role).get(0).toString().equals("master");
    }

    /** Whether the server accepts writes as the primary of that epoch, from its answers to ROLE and to GET {@link #EPOCH}. */
    static boolean leads(List<@Nullable Response> answers, long epoch) {
        return primary(answers.get(0)) && number(answers.get(1)) == epoch;
    }

    /** Makes the server the primary of that epoch. */
    Future<Void> lead(long epoch) {
        return as(user, List.of(replicaOf("NO", "ONE")))
                .compose(_ -> as(RedisUsers.GATEWAY, List.of(Request.cmd(Command.SET).arg(EPOCH).arg(epoch))))
                .mapEmpty();
    }

    /**
     * Makes the server a replica.
     *
     * @param run the run id of this Redis
     */
    Future<Void> follow(String primary, String run) {
        return (note == null ? Future.succeededFuture() : note.begin(run))
                .compose(_ -> as(user, List.of(replicaOf(primary, String.valueOf(MemoryBackend.REDIS.port())))))
                .mapEmpty();
    }

    /** Makes the server read-only and closes its client connections, so that clients look for another primary. */
    Future<Void> detach() {
        return as(user, List.of(replicaOf(NOBODY, String.valueOf(NO_PORT)),
                Request.cmd(Command.CLIENT).arg("KILL").arg("TYPE").arg("normal"))).onSuccess(_ -> close()).mapEmpty();
    }

    /** Uses SLAVEOF, the old name of REPLICAOF, because the users of older releases may run only that. */
    private static Request replicaOf(String host, String port) {
        return Request.cmd(Command.SLAVEOF).arg(host).arg(port);
    }

    @Override
    public String toString() {
        return pod;
    }

    private Future<List<@Nullable Response>> as(String who, List<Request> requests) {
        var held = connections.computeIfAbsent(who, this::connect);
        return held.connection()
                .compose(connection -> connection.batch(requests))
                .timeout(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(_ -> letGo(who, held));
    }

    private Held connect(String who) {
        var client = Redis.createClient(vertx,
                Login.to(ServerAddress.at(address, MemoryBackend.REDIS.port()), who, password, DEADLINE));
        var held = new Held(client, client.connect());
        held.connection().onSuccess(connection -> {
            connection.exceptionHandler(_ -> letGo(who, held));
            connection.endHandler(_ -> letGo(who, held));
        }).onFailure(_ -> {});
        return held;
    }

    private void letGo(String who, Held held) {
        if (connections.remove(who, held)) {
            held.client().close().onFailure(_ -> {});
        }
    }

    /** Closes the connections; a later call opens new ones. */
    void close() {
        Map.copyOf(connections).forEach(this::letGo);
    }
}

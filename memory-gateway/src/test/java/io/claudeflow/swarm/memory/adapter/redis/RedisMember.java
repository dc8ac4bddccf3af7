package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** One Redis copy with its supervisor, configured as in its pod. */
final class RedisMember implements AutoCloseable {
    private final Vertx vertx;
    private final ServerProcess redis;
    private final RedisSupervision supervision;

    private static final class Program extends ServerProcess {
        Program(String host, List<String> command) {
            super(host, MemoryBackend.REDIS.port(), command);
        }
    }

    private RedisMember(Vertx vertx, ServerProcess redis, RedisSupervision supervision) {
        this.vertx = vertx;
        this.redis = redis;
        this.supervision = supervision;
    }

    /** @param network of the test, because several tests run at the same time */
    private static String host(int network, int ordinal) {
        return "127.46." + network + "." + (ordinal + 1);
    }

    /** {@code host:port} of each copy. */
    static List<String> addresses(int network, int copies) {
        return IntStream.range(0, copies)
                .mapToObj(ordinal -> host(network, ordinal) + ":" + MemoryBackend.REDIS.port())
                .toList();
    }

    /**
     * Starts a copy.
     *
     * @param folder  its volume, which may contain data
     * @param options additional options, for example {@code --rdb-key-save-delay 100}
     */
    static RedisMember start(Vertx vertx, LeadershipLedger ledger, Path folder, int network, int ordinal,
            int copies,
            String... options) throws IOException {
        Files.createDirectories(folder);
        var users = Files.writeString(folder.resolve("users.acl"), RedisUsers.acl(ServerProcess.PASSWORD));
        var config = Files.writeString(folder.resolve("redis.conf"), RedisUsers.replica(ServerProcess.PASSWORD));
        var command = new ArrayList<>(List.of(RedisProcess.program(), config.toString(), "--bind",
                host(network, ordinal),
                "--protected-mode", "no", "--aclfile", users.toString(), "--dir", folder.toString(), "--save", "",
                "--appendonly", "yes", "--appendfsync", "everysec", "--repl-diskless-sync", "yes",
                "--repl-diskless-sync-delay", "1",
                "--repl-ping-replica-period", "1"));
        command.addAll(List.of(options));
        var redis = new Program(host(network, ordinal), command);
        var supervision = new RedisSupervision(vertx, new SupervisorConfig("uid", "demo-memory-" + ordinal,
                host(network, ordinal), MeshPorts.MONITORING, addresses(network, copies), folder,
                ServerProcess.PASSWORD, TimeoutScale.UNCHANGED), ledger);
        vertx.runOnContext(_ -> supervision.start().onFailure(_ -> {}));
        return new RedisMember(vertx, redis, supervision);
    }

    /** The Redis process without its supervisor. */
    ServerProcess redis() {
        return redis;
    }

    boolean ready() {
        return supervision.ready();
    }

    /** Kills both. */
    @Override
    public void close() {
        vertx.runOnContext(_ -> supervision.stop().onFailure(_ -> {}));
        redis.close();
    }
}

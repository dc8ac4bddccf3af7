package io.claudeflow.swarm.memory.adapter.redis;

import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.RedisUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One Redis of several with the Sentinel beside it, as the release before the ledger knew the primary started them; the first one is the primary. */
final class SentinelRelease implements AutoCloseable {
    private static final String USERS = """
            user default on nopass -@all +ping
            user gateway on >%1$s ~* -@all +@connection +@scripting +role +wait +get +getrange +set +del +incr +zadd +zrem +zrangebylex +zrangebyscore +xadd +xrange +xread
            user replica on >%1$s -@all +psync +replconf +ping
            user sentinel on >%1$s allchannels -@all +ping +info +role +publish +subscribe +multi +exec +slaveof +config|rewrite +client|setname +client|kill +script|kill
            """;
    private static final String SENTINEL = """
            port 26379
            bind %1$s
            protected-mode no
            user default on nopass -@all +ping
            user gateway on >%2$s allchannels +@all
            sentinel sentinel-user gateway
            sentinel sentinel-pass %2$s
            sentinel announce-ip %1$s
            sentinel monitor memory %3$s 6379 %4$d
            sentinel auth-user memory sentinel
            sentinel auth-pass memory %2$s
            sentinel down-after-milliseconds memory 3000
            sentinel failover-timeout memory 2000
            """;

    private final ServerProcess redis;
    private final ServerProcess sentinel;

    private static final class Program extends ServerProcess {
        Program(String host, int port, List<String> command) {
            super(host, port, command);
        }
    }

    /**
     * @param hosts   of all
     * @param renewed whether it was started again after the update had renewed the users
     */
    SentinelRelease(Path folder, List<String> hosts, int ordinal, boolean renewed) throws IOException {
        Files.createDirectories(folder);
        var host = hosts.get(ordinal);
        var primary = hosts.getFirst();
        var users = Files.writeString(folder.resolve("former.acl"),
                renewed ? RedisUsers.acl(ServerProcess.PASSWORD) : USERS.formatted(ServerProcess.PASSWORD));
        var config = Files.writeString(folder.resolve("former.conf"),
                "masteruser replica\nmasterauth %s\nreplica-announce-ip %s\n".formatted(ServerProcess.PASSWORD, host)
                        + (ordinal == 0 ? "" : "replicaof " + primary + " 6379\n"));
        redis = new Program(host, MemoryBackend.REDIS.port(),
                List.of(RedisProcess.program(), config.toString(), "--bind", host,
                        "--protected-mode", "no", "--aclfile", users.toString(), "--dir", folder.toString(), "--save",
                        "",
                        "--appendonly", "yes", "--min-replicas-to-write", "1", "--repl-diskless-sync-delay", "0"));
        var watch = Files.writeString(folder.resolve("sentinel.conf"),
                SENTINEL.formatted(host, ServerProcess.PASSWORD, primary, hosts.size() / 2 + 1));
        sentinel = new Program(host, MeshPorts.SENTINEL,
                List.of(RedisProcess.program(), watch.toString(), "--sentinel"));
    }

    @Override
    public void close() {
        redis.close();
        sentinel.close();
    }
}

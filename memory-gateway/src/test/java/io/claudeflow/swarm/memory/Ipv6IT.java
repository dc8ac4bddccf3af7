package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.memory.adapter.etcd.EtcdStore;
import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backends whose pods have IPv6 addresses. */
class Ipv6IT {
    private static final String HOST = "::1";

    @BeforeAll
    static void needIpv6() throws SocketException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral(HOST)) != null, "this machine has no IPv6");
    }

    @Test
    void redisKeepsAnEntry(@TempDir Path folder) {
        try (var redis = RedisProcess.start(folder, "--bind", "127.0.0.1", HOST)) {
            var config = config(MemoryBackend.REDIS, redis);
            assertKeepsAnEntry((vertx, context) -> new RedisStore(vertx, context, config, new FakeLeadershipLedger(),
                    InstantSource.system()));
        }
    }

    @Test
    @Tag("kube")
    void etcdKeepsAnEntry(@TempDir Path folder) {
        assumeTrue(EtcdProcess.installed(), "no etcd on the PATH or in KUBEBUILDER_ASSETS");
        try (var etcd = EtcdProcess.startOnAllAddresses(folder)) {
            var config = config(MemoryBackend.ETCD, etcd);
            assertKeepsAnEntry((vertx, _) -> new EtcdStore(vertx, config, InstantSource.system()));
        }
    }

    private static StoreConfig config(MemoryBackend backend, ServerProcess server) {
        int port = Integer.parseInt(server.address().substring(server.address().lastIndexOf(':') + 1));
        return Fixtures.storeConfig(backend, ServerAddress.at(HOST, port), ServerProcess.PASSWORD,
                Duration.ofSeconds(5));
    }

    private static void assertKeepsAnEntry(BiFunction<Vertx, Context, EntryStore> open) {
        var id = new EntryId("team", "six");
        try (var store = new OpenStore<>(open)) {
            store.insist(one -> one.write(id, OpenStore.entry(6), 0));
            assertTrue(store.ask(one -> one.read(id)).isPresent());
        }
    }
}

package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.claudeflow.swarm.memory.BadNetwork.Fault;
import io.claudeflow.swarm.memory.adapter.etcd.EtcdStore;
import io.claudeflow.swarm.memory.adapter.hazelcast.HazelcastStore;
import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.Load;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writers, while the network between gateway and server has one fault after the other. */
@Tag("thorough")
class BadNetworkIT {
    private static final Duration DEADLINE = Duration.ofSeconds(1);
    /** A call may first have to detect that its connection is dead. */
    private static final Duration SLOWEST = Duration.ofSeconds(3);
    private static final Duration FAULT = Duration.ofSeconds(2);
    private static final Set<String> HONEST = Set.of("Unavailable", "Indeterminate");

    @ParameterizedTest
    @EnumSource(MemoryBackend.class)
    void whatWasAcknowledgedIsThereAndNothingHangs(MemoryBackend backend, @TempDir Path folder) {
        assumeTrue(backend != MemoryBackend.ETCD || EtcdProcess.installed(),
                "no etcd on the PATH or in KUBEBUILDER_ASSETS");
        try (var network = new BadNetwork(); var server = server(backend, folder, network)) {
            network.leadsTo(server.address());
            var config = Fixtures.storeConfig(backend, network.address(), ServerProcess.PASSWORD, DEADLINE);
            try (var store = new OpenStore<>((vertx, context) -> store(vertx, context, config))) {
                var report = writeThroughFaults(store.load(), network);

                report.check(backend + " behind a bad network");
                assertTrue(HONEST.containsAll(report.errors().keySet()), () -> report.errors().toString());
                assertTrue(report.slowest().compareTo(SLOWEST) < 0, () -> "a call took " + report.slowest());
            }
        }
    }

    private static Load.Report writeThroughFaults(Load load, BadNetwork network) {
        load.start();
        load.goOn(100);
        for (var fault : Fault.values()) {
            network.set(fault);
            Awaitility.await().pollDelay(FAULT).until(() -> true);
            network.set(Fault.NONE);
            load.goOn(100);
        }
        return load.stop();
    }

    private static ServerProcess server(MemoryBackend backend, Path folder, BadNetwork network) {
        return switch (backend) {
            case REDIS -> RedisProcess.start(folder);
            // Clients connect to the address that the member publishes.
            case HAZELCAST -> HazelcastProcess.start(folder, 256 << 20, List.of("127.0.0.1"),
                    "-Dhazelcast.local.publicAddress=" + network.address()).getFirst();
            case ETCD -> EtcdProcess.start(folder);
        };
    }

    private static EntryStore store(Vertx vertx, Context context, StoreConfig config) {
        return switch (config.backend()) {
            case REDIS -> new RedisStore(vertx, context, config, new FakeLeadershipLedger(), InstantSource.system());
            case HAZELCAST -> new HazelcastStore(vertx, context, config, InstantSource.system());
            case ETCD -> new EtcdStore(vertx, config, InstantSource.system());
        };
    }
}

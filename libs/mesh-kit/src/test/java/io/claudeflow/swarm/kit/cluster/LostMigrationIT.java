package io.claudeflow.swarm.kit.cluster;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.server.Server;
import com.hazelcast.internal.server.ServerConnectionManager;
import com.hazelcast.internal.server.tcp.LocalAddressRegistry;
import com.hazelcast.internal.server.tcp.ServerSocketRegistry;
import io.claudeflow.swarm.kit.tls.Certificates;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class LostMigrationIT {
    private static final List<String> HOSTS = List.of("127.49.0.1", "127.49.0.2");

    private final AtomicBoolean dropped = new AtomicBoolean();

    @Test
    void aPartitionWhoseMigrationHasLostAPacketSoonTakesRegistrationsAgain() {
        var members = new ArrayList<>(
                List.of(HazelcastInstanceFactory.newHazelcastInstance(config(0), "lossy", new Lossy())));
        try {
            var registrations = members.getFirst().<Integer, String>getMultiMap("__vertx.subs");
            registrations.put(0, "before");
            members.add(Hazelcast.newHazelcastInstance(config(1)));
            Awaitility.await("a migration").untilTrue(dropped);

            assertTimeoutPreemptively(Duration.ofMinutes(1),
                    () -> IntStream.range(0, 500).forEach(key -> registrations.put(key, "after")));
        } finally {
            members.forEach(member -> member.getLifecycleService().terminate());
        }
    }

    private static Config config(int member) {
        return MemberConfig.of(new ClusterConfig("migration", HOSTS.get(member), new ClusterConfig.Seeds.Members(HOSTS),
                ClusterConfig.BUS_PORT, ClusterConfig.MEMBER_PORT, Certificates.NONE));
    }

    /** Drops the first packet for a partition, as Hazelcast does when it has found no connection in time. */
    private final class Lossy extends DefaultNodeContext {
        @Override
        public Server createServer(Node node, ServerSocketRegistry sockets, LocalAddressRegistry addresses) {
            var server = super.createServer(node, sockets, addresses);
            return proxy(Server.class, (_, method, arguments) -> {
                var result = method.invoke(server, arguments);
                return result instanceof ServerConnectionManager connections ? lossy(connections) : result;
            });
        }

        private ServerConnectionManager lossy(ServerConnectionManager connections) {
            return proxy(ServerConnectionManager.class, (_, method, arguments) -> {
                if (method.getName().equals("transmit") && arguments[0] instanceof Packet packet
                        && packet.getPartitionId() >= 0
                        && dropped.compareAndSet(false, true)) {
                    return true;
                }
                boolean unconnected = !dropped.get() && method.getName().equals("getOrConnect")
                        && arguments[arguments.length - 1] instanceof Integer partition && partition > 0;
                return unconnected ? null : method.invoke(connections, arguments);
            });
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, handler));
    }
}

package io.claudeflow.swarm.hivemind.adapter.raft;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real Ratis, with a connection from the leader that is accepted and never answered. */
@Tag("fault")
class StalledFollowerIT {
    private final UUID group = UUID.randomUUID();
    private final List<Replica> replicas = new ArrayList<>();

    @TempDir
    Path volumes;

    @AfterEach
    void close() {
        replicas.forEach(Replica::close);
    }

    /** The leader opens one connection for entries and one for heartbeats, in an unknown order. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFollowerCatchesUpAlthoughOneOfItsConnectionsHangs(int hanging) throws Exception {
        var ports = Replica.freePorts(3);
        start(0, ports);
        start(1, ports);
        await("a leader").until(() -> replicas.stream().anyMatch(Replica::leads));
        var leader = replicas.stream().filter(Replica::leads).findFirst().orElseThrow();
        leader.submit(new LedgerCommand.Cancel("none", "first"));
        List<Socket> connections;
        try (var silent = new ServerSocket(ports.get(2), 2, InetAddress.getByName("127.0.0.3"))) {
            connections = List.of(silent.accept(), silent.accept());
        }
        connections.get(1 - hanging).close();

        try (var _ = connections.get(hanging)) {
            start(2, ports);
            await("the third replica has the entries").until(() -> {
                leader.submit(new LedgerCommand.Cancel("none", "further"));
                return leader.commitOf(2) > 0;
            });
        }

        assertTrue(leader.leads(), "no election was needed");
    }

    private void start(int ordinal, List<Integer> ports) throws Exception {
        var replica = new Replica(volumes.resolve("r" + ordinal), group, ordinal, ports);
        replicas.add(replica);
        replica.start();
    }
}

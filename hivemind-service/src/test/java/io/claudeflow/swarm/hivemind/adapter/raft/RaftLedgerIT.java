package io.claudeflow.swarm.hivemind.adapter.raft;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.codec.SnapshotCodec;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerResult;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply.Submitted.Outcome;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real Ratis with fsync: one replica and three of them, in one JVM. */
class RaftLedgerIT {
    private static final UUID GROUP = UUID.fromString("2b1f5c1e-0000-4000-8000-000000000001");

    @TempDir
    Path volumes;

    private final List<Replica> replicas = new ArrayList<>();

    @AfterEach
    void close() {
        replicas.forEach(Replica::close);
    }

    @Test
    void oneReplicaLeadsAndFindsItsStateAgain() throws Exception {
        var ports = Replica.freePorts(1);
        var first = replica(GROUP, 0, ports);
        first.start();
        await().until(first::leads);
        assertEquals(new LedgerResult.Submitted(Outcome.ACCEPTED, 1), first.submit(task("a")));
        assertEquals(List.of(0), first.voters());
        first.close();

        var second = replica(GROUP, 0, ports);
        second.start();
        await().until(second::leads);
        assertEquals(new LedgerResult.Submitted(Outcome.DUPLICATE, 1), second.submit(task("a")));
    }

    @Test
    void snapshotsTakeTheLogsPlace() throws Exception {
        var ports = Replica.freePorts(1);
        var first = replica(GROUP, 0, ports);
        first.start();
        await().until(first::leads);
        for (int i = 0; i < 100; i++) {
            first.submit(task("t" + i));
        }
        await().until(() -> first.snapshots() > 0);
        first.close();
        var second = replica(GROUP, 0, ports);
        second.start();
        await().until(second::leads);
        assertEquals(100, second.tasks());
    }

    @Test
    void aFewLargeEntriesDoNotFillTheVolume() throws Exception {
        long volume = 32L << 20;
        var ports = Replica.freePorts(1);
        var large = new LedgerCommand.Cancel("none", "x".repeat(2 << 20));
        var first = replica(GROUP, 0, ports);
        first.start();
        await().until(first::leads);
        first.submit(task("before"));
        for (int i = 0; i < 20; i++) {
            first.submit(large);
        }
        first.close();
        assertTrue(first.bytesOnVolume() > volume);

        var second = replica(GROUP, 0, ports);
        second.claim(volume);
        second.start();
        await().until(second::leads);
        second.submit(task("after"));
        await("the old log is purged").until(() -> second.bytesOnVolume() < volume / 4);
        for (int i = 0; i < 20; i++) {
            second.submit(large);
        }
        await("the new log is purged").until(() -> second.bytesOnVolume() < volume / 4);
        second.close();

        var third = replica(GROUP, 0, ports);
        third.start();
        await().until(third::leads);
        assertEquals(2, third.tasks());
    }

    @Test
    @Tag("fault")
    void whatWasAnsweredOutlivesACrash() throws Exception {
        var ports = Replica.freePorts(1);
        var first = replica(GROUP, 0, ports);
        first.start();
        await().until(first::leads);
        for (int i = 0; i < 20; i++) {
            first.submit(task("t" + i));
        }
        // The present content of the volume is what a kill -9 leaves.
        var copy = volumes.resolve("crashed");
        try (var files = Files.walk(volumes.resolve("r0"))) {
            for (var file : files.toList()) {
                Files.copy(file, copy.resolve(volumes.resolve("r0").relativize(file).toString()));
            }
        }
        first.close();
        var second = new Replica(copy, GROUP, 0, ports);
        replicas.add(second);
        second.start();
        await().until(second::leads);
        assertEquals(20, second.tasks());
    }

    @Test
    @Tag("fault")
    void anotherReplicaLeadsWhenTheLeaderStops() throws Exception {
        var ports = Replica.freePorts(3);
        var group = List.of(replica(GROUP, 0, ports), replica(GROUP, 1, ports), replica(GROUP, 2, ports));
        for (var replica : group) {
            replica.begin();
        }
        var old = leader(group);
        await().until(() -> old.voters().equals(List.of(0, 1, 2)));
        for (int i = 0; i < 100; i++) {
            assertInstanceOf(LedgerResult.Submitted.class, old.submit(task("t" + i)));
        }
        old.close();
        var rest = group.stream().filter(replica -> replica != old).toList();
        var next = leader(rest);
        assertEquals(100, next.tasks());
        assertEquals(Outcome.DUPLICATE, ((LedgerResult.Submitted) next.submit(task("t99"))).outcome());

        // The replica that was away has missed more than the log still contains, so it gets a snapshot.
        for (int i = 0; i < 100; i++) {
            next.submit(task("u" + i));
        }
        var back = replica(GROUP, old.ordinal(), ports);
        assertFalse(back.caughtUp());
        back.start();
        await().until(back::caughtUp);
        next.submit(task("v"));
        await().until(() -> next.commitOf(old.ordinal()) > 200);
        next.close();
        var last = leader(List.of(back, rest.stream().filter(replica -> replica != next).findFirst().orElseThrow()));
        assertEquals(201, last.tasks());
    }

    @Test
    void aCommandThatIsTooLargeForTheLogIsRefusedAndItsLeaderLeadsOn() throws Exception {
        var replica = replica(GROUP, 0, Replica.freePorts(1));
        replica.start();
        await().until(replica::leads);
        var refused = replica.submit(new LedgerCommand.Cancel("a", "x".repeat(ProposalBatcher.MAX_COMMAND_BYTES)));
        assertEquals(ErrorCode.INVALID, assertInstanceOf(LedgerResult.Refused.class, refused).code());
        assertInstanceOf(LedgerResult.Done.class,
                replica.submit(new LedgerCommand.Cancel("a", "x".repeat(ProposalBatcher.MAX_COMMAND_BYTES - 100))));
        assertTrue(replica.leads());
    }

    /** One follower gets every command as an entry, the other one gets the whole ledger as a snapshot. */
    @Tag("thorough")
    @Test
    void aLedgerAtItsLimitsReachesEveryReplica() throws Exception {
        var ports = Replica.freePorts(3);
        var group = List.of(replica(GROUP, 0, ports), replica(GROUP, 1, ports), replica(GROUP, 2, ports));
        var two = group.subList(0, 2);
        two.forEach(Replica::begin);
        for (var command : CommandsAtTheLimits.of(1, SnapshotCodec.MAX_NESTED_BYTES)) {
            await().pollDelay(Duration.ZERO).pollInSameThread().ignoreExceptions().until(() -> {
                var result = two.stream().filter(Replica::leads).findFirst().orElseThrow().submit(command);
                return result != null;
            });
        }
        var state = leader(two).state();
        for (var replica : two) {
            assertTrue(replica.files().stream().noneMatch(file -> file.getFileName().toString().startsWith("log_0-")),
                    "the beginning of the log is left, so no snapshot would be sent");
        }

        var late = group.getLast();
        late.begin();
        await().until(late::caughtUp);
        await().ignoreExceptions().until(() -> {
            if (!late.leads()) {
                leader(group).handOver(late.ordinal());
            }
            return late.leads();
        });

        assertEquals(4, state.size(), "two tasks, an agent and a decision");
        // With assertEquals, a failure would print both ledgers.
        assertTrue(state.equals(late.state()), "the replica has another ledger");
    }

    @Test
    @Tag("fault")
    void aLeaderIsCertainWhileAMajorityAnswers() throws Exception {
        var ports = Replica.freePorts(3);
        var group = List.of(replica(GROUP, 0, ports), replica(GROUP, 1, ports), replica(GROUP, 2, ports));
        for (var replica : group) {
            replica.begin();
        }
        var leader = leader(group);
        await().until(leader::certain);
        group.stream().filter(replica -> replica != leader).forEach(Replica::close);
        await().until(() -> !leader.certain());
        assertFalse(leader.certain());
    }

    @Test
    void aFollowerRefusesCommands() throws Exception {
        var ports = Replica.freePorts(3);
        var group = List.of(replica(GROUP, 0, ports), replica(GROUP, 1, ports), replica(GROUP, 2, ports));
        for (var replica : group) {
            replica.begin();
        }
        var leader = leader(group);
        var follower = group.stream().filter(replica -> replica != leader).findFirst().orElseThrow();
        var refused = assertThrows(SwarmException.class, () -> follower.submit(task("a")));
        assertEquals("Unavailable", refused.code().name());
    }

    @Test
    void theVolumeOfAnotherGroupIsRefused() throws Exception {
        var ports = Replica.freePorts(1);
        var first = replica(GROUP, 0, ports);
        first.start();
        first.close();
        var other = replica(UUID.randomUUID(), 0, ports);
        var refused = assertThrows(SwarmException.class, other::start);
        assertTrue(String.valueOf(refused.getMessage()).contains("belongs to group " + GROUP), refused::getMessage);
    }

    @Test
    void aPortThatIsTakenIsNamed() throws Exception {
        var ports = Replica.freePorts(1);
        try (var _ = new ServerSocket(ports.getFirst(), 1, InetAddress.getByName("127.0.0.1"))) {
            var refused = assertThrows(SwarmException.class, replica(GROUP, 0, ports)::start);
            assertTrue(String.valueOf(refused.getMessage()).contains("port 127.0.0.1:" + ports.getFirst()),
                    refused::getMessage);
        }
    }

    private Replica replica(UUID group, int ordinal, List<Integer> ports) {
        var replica = new Replica(volumes.resolve("r" + ordinal), group, ordinal, ports);
        replicas.add(replica);
        return replica;
    }

    private static Replica leader(List<Replica> group) {
        await().until(() -> group.stream().anyMatch(Replica::leads));
        return group.stream().filter(Replica::leads).findFirst().orElseThrow();
    }

    private static LedgerCommand task(String uid) {
        return Samples.submit(uid, TaskOrigin.KUBERNETES, Samples.SPEC);
    }
}

package io.claudeflow.swarm.memory.failover;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.memory.failover.Copy.Role;
import io.claudeflow.swarm.memory.failover.Failover.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulation of copies that receive writes, stop, restart and have outdated information about each other, while their supervisors act late
 * on what they have read. A new primary must always have all acknowledged writes.
 */
@Tag("simulation")
class FailoverSim {
    private static final int RUNS = 300;
    private static final int STEPS = 2_000;

    /** A positive number is a write, a negative one the start of an epoch. */
    private static final class Server {
        final String pod;
        List<Long> log = new ArrayList<>();
        /** The content after a restart. */
        List<Long> file = log;
        Role role = Role.DETACHED;
        String follows = "";
        int run;
        /**
         * The run in which the supervisor has recorded that the file may be replaced; recording it takes less time than a full
         * resynchronisation.
         */
        int replacing = -1;
        @Nullable
        Action decided;
        Leadership read = Leadership.NONE;

        Server(String pod) {
            this.pod = pod;
        }

        long epoch() {
            return -log.stream().mapToLong(entry -> entry).filter(entry -> entry < 0).min().orElse(0);
        }

        Copy copy(boolean linked) {
            long changes = log.stream().filter(entry -> entry > 0).count();
            boolean whole = (replacing < 0 || replacing == run) && !log.isEmpty();
            return new Copy(pod, pod, pod + run, role, follows, linked, 0, new Position(whole, epoch(), changes));
        }

        void note() {
            replacing = replacing < 0 ? run : replacing;
        }

        void restart() {
            log = new ArrayList<>(file);
            file = log;
            role = Role.DETACHED;
            follows = "";
            run++;
            decided = null;
        }
    }

    private final List<Server> servers = new ArrayList<>();
    private final Set<Long> acknowledged = new HashSet<>();
    private Leadership ledger = Leadership.NONE;
    private long writes;
    private int primaries;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void aNewPrimaryHasWhatWasAcknowledged(int copies) {
        int changes = 0;
        int kept = 0;
        for (int seed = 0; seed < RUNS; seed++) {
            var run = new FailoverSim();
            run.play(copies, new Random(seed), copies + " copies, seed " + seed);
            changes += run.primaries;
            kept += run.acknowledged.size();
        }
        assertTrue(changes > RUNS, "only " + changes + " primaries");
        assertTrue(kept > 5 * RUNS, "only " + kept + " writes");
    }

    private void play(int copies, Random random, String what) {
        for (int ordinal = 0; ordinal < copies; ordinal++) {
            servers.add(new Server("copy-" + ordinal));
        }
        for (int step = 0; step < STEPS; step++) {
            var server = servers.get(random.nextInt(copies));
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> decide(server, copies, random);
                case 3, 4, 5 -> act(server, what);
                case 6, 7, 8 -> replicate(server);
                case 9 -> server.file = server.log;
                case 10 -> write(server, copies);
                default -> {
                    if (random.nextInt(10) == 0) {
                        server.restart();
                    }
                }
            }
        }
    }

    private void decide(Server server, int copies, Random random) {
        boolean written = server.file == server.log;
        boolean linked = written && primary(server).filter(primary -> follows(server, primary)).isPresent();
        if (linked || written && server.role == Role.PRIMARY) {
            server.replacing = -1;
        } else if (server.role == Role.REPLICA) {
            server.note();
        }
        var copy = server.copy(linked);
        server.read = ledger;
        var primary = ledger.primary();
        boolean led = primary != null && !primary.pod().equals(server.pod) && random.nextInt(4) > 0;
        server.decided = Failover.next(ledger, copy, led, copies);
    }

    private void act(Server server, String what) {
        var decided = Objects.requireNonNullElse(server.decided, new Action.Stay());
        server.decided = null;
        switch (decided) {
            case Action.Stay() -> {
            }
            case Action.Lead(long epoch) -> {
                server.role = Role.PRIMARY;
                server.log.add(-epoch);
            }
            case Action.Follow(var primary) -> {
                server.note();
                server.role = Role.REPLICA;
                server.follows = primary;
            }
            case Action.Detach() -> {
                server.role = Role.DETACHED;
                server.follows = "";
            }
            case Action.Propose(var next) -> {
                if (server.read == ledger) {
                    boolean chosen = next.epoch() > ledger.epoch();
                    ledger = next;
                    if (chosen) {
                        chosen(next, what);
                    }
                }
            }
        }
    }

    private void chosen(Leadership next, String what) {
        primaries++;
        var pod = Objects.requireNonNull(next.primary()).pod();
        var primary = servers.stream().filter(server -> server.pod.equals(pod)).findFirst().orElseThrow();
        assertTrue(primary.log.containsAll(acknowledged), () -> what + ": " + pod + " lacks what was acknowledged");
    }

    private Optional<Server> primary(Server replica) {
        return servers.stream()
                .filter(server -> replica.role == Role.REPLICA && server.pod.equals(replica.follows)
                        && server.role == Role.PRIMARY)
                .findFirst();
    }

    /** Whether the replica's log is a prefix of the primary's. */
    private static boolean follows(Server replica, Server primary) {
        int length = replica.log.size();
        return length <= primary.log.size() && primary.log.subList(0, length).equals(replica.log);
    }

    /** Copies the next entry, or the whole log when the two have diverged. */
    private void replicate(Server replica) {
        primary(replica).ifPresent(primary -> {
            int length = replica.log.size();
            if (follows(replica, primary)) {
                if (length < primary.log.size()) {
                    replica.log.add(primary.log.get(length));
                }
            } else if (replica.replacing >= 0) {
                replica.file = new ArrayList<>(replica.file);
                replica.log = new ArrayList<>(primary.log);
            }
        });
    }

    /** Every primary may receive writes, even an outdated one, from clients that do not know the new one yet. */
    private void write(Server primary, int copies) {
        if (primary.role != Role.PRIMARY) {
            return;
        }
        primary.log.add(++writes);
        var replicas = servers.stream()
                .filter(server -> primary(server).filter(primary::equals).isPresent())
                .toList();
        replicas.forEach(replica -> {
            for (int entry = 0; entry < 5; entry++) {
                replicate(replica);
            }
        });
        if (replicas.stream().filter(replica -> replica.log.contains(writes)).count() >= copies / 2) {
            acknowledged.add(writes);
        }
    }
}

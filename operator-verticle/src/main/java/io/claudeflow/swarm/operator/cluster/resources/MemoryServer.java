package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Settings that differ between the memory backends.
 *
 * @param address value of the gateway's variable for this backend
 * @param replicas number of replicas that the gateway waits for with each write; 0: the backend does so itself, or has none
 * @param command for images without an entry point; empty: the image has one
 * @param env in addition to what every pod has
 * @param ready readiness probe
 * @param beside memory of a pod in addition to twice the size of its entries
 */
record MemoryServer(MemoryBackend backend, String address, int replicas,
        List<String> command, List<String> arguments, List<EnvVar> env, Probe ready, Quantity beside) {
    private static final Quantity NOTHING = new Quantity("0");
    /** Memory that a JVM needs besides its heap. */
    private static final Quantity JVM = new Quantity("512Mi");
    /** Redis' default for the size in bytes below which it does not rewrite its append-only file. */
    private static final BigInteger SMALLEST_REWRITE = BigInteger.valueOf(64L << 20);

    private static final String ADDRESS = "$(" + MeshVariables.POD_IP + ")";
    private static final String POD = "$(" + MeshVariables.POD_NAME + ")";
    /** All addresses of the pod, IPv4 and IPv6: a single IPv6 address would need brackets here, an IPv4 address must not have any. */
    private static final String ANY = "http://0.0.0.0:";

    static MemoryServer of(MemoryBackend backend, ClusterNames names, BigInteger room, boolean persistent,
            boolean async, int copies) {
        return switch (backend) {
            case REDIS -> redis(names, room, persistent, async, copies);
            case HAZELCAST -> hazelcast(names, room, copies);
            case ETCD -> etcd(names, room, copies);
        };
    }

    /**
     * A Redis that refuses writes when it is full, instead of evicting entries. With copies, each server starts as a replica without a
     * primary until its supervisor names one, and always writes to its volume, so that it still has its entries after a restart. The
     * primary pings its replicas every second, and delays a full synchronisation by one second, because the supervisor has to record it
     * first.
     *
     * <p>A volume may have only three times the room. Redis rewrites its file when that has grown by half, so that the old file, the new
     * one and the writes in the meantime fit; by default it waits until the file has doubled and has 64 MiB.
     *
     * @param room in bytes
     * @param persistent whether it writes to its volume before it acknowledges
     * @param async whether it acknowledges writes that are neither on a replica nor on disk
     */
    private static MemoryServer redis(ClusterNames names, BigInteger room, boolean persistent, boolean async,
            int copies) {
        boolean alone = copies == 1;
        var arguments = new ArrayList<String>();
        if (!alone) {
            arguments.add(MemoryObjects.CREDENTIALS + "/" + MemoryObjects.REPLICA);
        }
        arguments.addAll(List.of("--bind", ADDRESS, "--protected-mode", "no", "--aclfile",
                MemoryObjects.CREDENTIALS + "/" + MemoryObjects.USERS, "--dir", MemoryObjects.DATA, "--maxmemory",
                room.toString(), "--maxmemory-policy", "noeviction", "--save", ""));
        if (persistent || !alone) {
            arguments.addAll(
                    List.of("--appendonly", "yes", "--appendfsync", persistent && !async ? "always" : "everysec"));
        }
        if (persistent) {
            arguments.addAll(List.of("--auto-aof-rewrite-percentage", "50", "--auto-aof-rewrite-min-size",
                    room.min(SMALLEST_REWRITE).toString()));
        }
        if (!alone) {
            arguments.addAll(List.of("--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "1",
                    "--repl-ping-replica-period", "1"));
        }
        return new MemoryServer(MemoryBackend.REDIS,
                alone
                        ? names.memoryServer(MemoryBackend.REDIS.port())
                        : names.memoryServers(copies, MemoryBackend.REDIS.port()),
                async ? 0 : copies / 2, List.of(), arguments, List.of(), listening(MemoryBackend.REDIS.port()),
                NOTHING);
    }

    /**
     * An etcd, whose members write to their volumes before they acknowledge. The gateway sets the password. The log, which etcd also keeps
     * in memory, is truncated early: by default it grows to 15,000 writes of any size.
     */
    private static MemoryServer etcd(ClusterNames names, BigInteger room, int copies) {
        var arguments = new ArrayList<>(
                List.of("--data-dir", MemoryObjects.DATA + "/etcd", "--listen-client-urls",
                        ANY + MemoryBackend.ETCD.port(),
                        "--advertise-client-urls",
                        "http://" + POD + "." + names.memoryServer(MemoryBackend.ETCD.port()),
                        "--listen-peer-urls", ANY + MeshPorts.ETCD_PEER, "--quota-backend-bytes", room.toString(),
                        "--snapshot-count", "100"));
        // A variable, because etcd before 3.6 does not know this setting and would reject it as an argument.
        var early = List.of(PodParts.env("ETCD_SNAPSHOT_CATCHUP_ENTRIES", "100"));
        if (copies == 1) {
            // Without this argument, an etcd that listens on all addresses would advertise another address than the one in its initial
            // cluster.
            var itself = "http://127.0.0.1:" + MeshPorts.ETCD_PEER;
            arguments.addAll(
                    List.of("--initial-advertise-peer-urls", itself, "--initial-cluster", "default=" + itself));
        } else {
            var peers = names.memoryServers(copies, MeshPorts.ETCD_PEER).split(",");
            arguments.addAll(List.of("--name", POD, "--initial-advertise-peer-urls",
                    "http://" + POD + "." + names.memoryServer(MeshPorts.ETCD_PEER), "--initial-cluster",
                    Arrays.stream(peers)
                            .map(peer -> peer.substring(0, peer.indexOf('.')) + "=http://" + peer)
                            .collect(Collectors.joining(","))));
        }
        return new MemoryServer(MemoryBackend.ETCD,
                copies == 1
                        ? names.memoryServer(MemoryBackend.ETCD.port())
                        : names.memoryServers(copies, MemoryBackend.ETCD.port()),
                0,
                List.of("etcd"), arguments, early, healthy(), NOTHING);
    }

    /**
     * A Hazelcast cluster with one member per copy. The heap is twice the size of the entries, because a large value may take two regions
     * of it. A member is ready once it has made the backups that it owes, so that a rollout does not stop the next one earlier.
     */
    private static MemoryServer hazelcast(ClusterNames names, BigInteger room, int members) {
        var address = names.memoryServers(members, MemoryBackend.HAZELCAST.port());
        var env = List.of(PodParts.env(MeshVariables.MONITORING_PORT, String.valueOf(MeshPorts.MONITORING)),
                PodParts.env(MemoryBackend.HAZELCAST.variable(), address),
                PodParts.env(MemoryVariables.ROOM, room.toString()),
                PodParts.env(MemoryVariables.CREDENTIALS, MemoryObjects.CREDENTIALS),
                PodParts.env("JAVA_TOOL_OPTIONS", "-Xmx" + room.shiftRight(19).add(BigInteger.valueOf(128)) + "m"));
        return new MemoryServer(MemoryBackend.HAZELCAST, address, 0,
                List.of(), List.of(), env, PodParts.readiness(MeshPorts.MONITORING), JVM);
    }

    /**
     * Ready once the etcd has a leader, even if its quota is used up. It listens long before that, and a rollout must not restart the next
     * member then.
     */
    private static Probe healthy() {
        return new ProbeBuilder().withNewHttpGet()
                .withPath("/health?exclude=NOSPACE")
                .withPort(new IntOrString(MemoryBackend.ETCD.port()))
                .endHttpGet()
                .withPeriodSeconds(2)
                .withTimeoutSeconds(2)
                .build();
    }

    static Probe listening(int port) {
        return new ProbeBuilder().withNewTcpSocket()
                .withPort(new IntOrString(port))
                .endTcpSocket()
                .withPeriodSeconds(2)
                .build();
    }
}

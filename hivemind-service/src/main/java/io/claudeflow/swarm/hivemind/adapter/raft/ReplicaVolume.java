package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.io.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica's volume: a file beside the log names the group and the replica that it belongs to, and is written before the first vote. */
final class ReplicaVolume {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaVolume.class);
    private static final String FILE = "identity";
    /** Ratis' file with the term and the vote in it. */
    private static final String VOTE = "raft-meta";
    private static final String GROUP = "group";
    private static final String PEER = "peer";
    /** Absent on volumes of earlier releases, which all belong to members. */
    private static final String STATE = "state";
    private static final String MEMBER = "member";
    private static final String JOINING = "joining";
    private static final String REMOVED = "removed";
    private static final List<String> OURS = List.of("raft", FILE);

    private final RaftConfig config;

    ReplicaVolume(RaftConfig config) {
        this.config = config;
    }

    /**
     * The owner of the volume.
     *
     * @param peer    the replica's id in the group
     * @param joining whether it has not become a member yet
     */
    record Identity(String peer, boolean joining) {}

    /**
     * Checks that the volume belongs to this replica, or claims an empty one: for a founder while the group is being founded, else under a
     * new id for a replica that joins. A volume whose replica was removed from the group, or that has lost its vote or other data, is moved
     * to {@code removed} and claimed anew. Fails when no other replica has the lost data. Blocks on the disk.
     */
    Identity claim() {
        var file = config.data().resolve(FILE);
        try {
            if (Files.exists(file)) {
                return check(read(file));
            }
            Files.createDirectories(config.data());
            return found();
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "cannot use the volume " + config.data() + ": "
                    + e.getClass().getSimpleName() + " " + e.getMessage()
                    + "; it must be a folder that this process may write, with room left", e);
        }
    }

    /** Whether the volume belongs to this group. */
    boolean claimed() throws IOException {
        return config.group().toString().equals(identity().getProperty(GROUP));
    }

    /** Ratis' folder of another group that has used this volume; null: there is none. */
    @Nullable
    Path foreignLog() throws IOException {
        var group = identity().getProperty(GROUP);
        return group == null || claimed() ? null : config.data().resolve("raft").resolve(group);
    }

    /** Moves the log of another group to {@code removed}, so that {@link #claim} takes the volume for an empty one. */
    void releaseForeign() throws IOException {
        if (foreignLog() != null) {
            setAside(identity().getProperty(PEER, ""));
            Files.deleteIfExists(config.data().resolve(EventFile.NAME));
            Files.delete(config.data().resolve(FILE));
        }
    }

    private Properties identity() throws IOException {
        var file = config.data().resolve(FILE);
        return Files.exists(file) ? read(file) : new Properties();
    }

    private static Properties read(Path file) throws IOException {
        var identity = new Properties();
        try (var in = Files.newInputStream(file)) {
            identity.load(in);
        }
        return identity;
    }

    private Identity check(Properties identity) throws IOException {
        if (!config.group().toString().equals(identity.getProperty(GROUP))) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the volume " + config.data() + " belongs to group " + identity.getProperty(GROUP) + ", not to "
                            + config.group() + ": give this replica its own volume, or an empty one");
        }
        var peer = identity.getProperty(PEER, "");
        if (!peer.equals(PeerIds.founder(config.ordinal())) && !peer.startsWith(config.ordinal() + "-")) {
            throw new SwarmException(ErrorCode.INVALID,
                    "the volume " + config.data() + " belongs to replica " + peer + ", not to " + config.ordinal()
                            + ": volumes of two replicas were mixed up");
        }
        var state = identity.getProperty(STATE, "");
        return state.equals(REMOVED) ? anew(peer, false) : whole(peer, state.equals(JOINING));
    }

    /** A replica that has lost data joins anew, unless no other replica has a copy of what it still has. */
    private Identity whole(String peer, boolean joining) throws IOException {
        var group = groupFolder();
        var current = group.resolve("current");
        boolean alone = !joining && voters() == 1;
        var damage = new RaftFilesCheck(group).mend();
        if (damage != null && alone) {
            throw new SwarmException(ErrorCode.UNAVAILABLE, "the volume " + config.data() + " cannot be used: " + damage
                    + ". No other replica has a copy: restore the volume as it was at an earlier time, or delete the"
                    + " SwarmCluster and apply it again, with spec.hiveMind.restoreFrom if it has backups");
        }
        boolean voteLost = !joining && voteLost(current);
        if (voteLost && alone) {
            // The only voter may vote again in any later term. Terms count from one, so the present time in seconds is later than all
            // others.
            store(Map.of("term", String.valueOf(Instant.now().getEpochSecond()), "votedFor", ""),
                    current.resolve(VOTE));
        } else if (voteLost || damage != null) {
            LOG.atWarn()
                    .addKeyValue("volume", config.data())
                    .addKeyValue("damage", damage == null ? "its vote is lost" : damage)
                    .log("the volume is set aside, the replica joins anew");
            return anew(peer, joining);
        }
        return new Identity(peer, joining);
    }

    private Identity anew(String peer, boolean joining) throws IOException {
        if (joining) {
            // It never had all data: what was moved to {@code removed} before may be worth more.
            FileUtils.deleteFully(config.data().resolve("raft"));
        } else {
            setAside(peer);
        }
        return write(PeerIds.joiner(config.ordinal()), JOINING);
    }

    /**
     * Whether the file with the term and the vote is empty: Ratis leaves it so when the volume was full as it wrote it. Such a replica
     * might vote twice.
     */
    private static boolean voteLost(Path current) throws IOException {
        var vote = current.resolve(VOTE);
        return Files.exists(vote) && Files.size(vote) == 0;
    }

    /** Number of voters, according to this replica's files. */
    private int voters() throws IOException {
        int peers = storedMembers().getPeersCount();
        return peers == 0 ? config.founders().size() : peers;
    }

    /** The group's members as this replica has last stored them, or none. Blocks on the disk. */
    RaftConfigurationProto storedMembers() throws IOException {
        var file = membersFile();
        return Files.exists(file)
                ? LogEntryProto.parseFrom(Files.readAllBytes(file)).getConfigurationEntry()
                : RaftConfigurationProto.getDefaultInstance();
    }

    /** Blocks on the disk. */
    void deleteStoredMembers() throws IOException {
        LOG.atWarn()
                .addKeyValue("file", membersFile())
                .log("the stored members are damaged, and are read from the log");
        Files.delete(membersFile());
    }

    private Path membersFile() {
        return groupFolder().resolve("current").resolve(VOTE + ".conf");
    }

    private Path groupFolder() {
        return config.data().resolve("raft").resolve(config.group().toString());
    }

    /** Moves the log away: a removed peer must not take part again, but a person may want to look at its data. Keeps only the last one. */
    private void setAside(String peer) throws IOException {
        var log = config.data().resolve("raft");
        if (Files.exists(log)) {
            var removed = config.data().resolve("removed");
            if (Files.exists(removed)) {
                FileUtils.deleteFully(removed);
            }
            Files.createDirectories(removed);
            Files.move(log, removed.resolve("peer-" + peer), StandardCopyOption.ATOMIC_MOVE);
            Fsync.force(removed);
        }
    }

    private Identity found() throws IOException {
        try (var entries = Files.list(config.data())) {
            var strange = entries.map(path -> path.getFileName().toString()).filter(OURS::contains).findFirst();
            if (strange.isPresent()) {
                throw new SwarmException(ErrorCode.INVALID, "the volume " + config.data() + " holds '" + strange.get()
                        + "' but does not say whose it is: restore its file '" + FILE + "', or empty it");
            }
        }
        return config.founding() && config.founders().contains(config.ordinal())
                ? write(PeerIds.founder(config.ordinal()), MEMBER)
                : write(PeerIds.joiner(config.ordinal()), JOINING);
    }

    /** Records that the replica is a member. Blocks on the disk. */
    void joined(String peer) throws IOException {
        write(peer, MEMBER);
    }

    /** Records that the replica was removed from the group, so that this log is never used again. Blocks on the disk. */
    void removed(String peer) throws IOException {
        write(peer, REMOVED);
    }

    private Identity write(String peer, String state) throws IOException {
        store(Map.of(GROUP, config.group().toString(), PEER, peer, STATE, state), config.data().resolve(FILE));
        return new Identity(peer, state.equals(JOINING));
    }

    private static void store(Map<String, String> entries, Path file) throws IOException {
        var properties = new Properties();
        properties.putAll(entries);
        var temporary = file.resolveSibling(file.getFileName() + ".new");
        try (var out = Files.newOutputStream(temporary)) {
            properties.store(out, null);
        }
        Fsync.force(temporary);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Fsync.force(file.resolveSibling("."));
    }

}

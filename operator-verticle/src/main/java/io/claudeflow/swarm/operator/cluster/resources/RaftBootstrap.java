package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.hivemind.HivemindVariables;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import io.claudeflow.swarm.spec.ClusterDefaults;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that found the Raft group, stored in a ConfigMap. The founders never change, and the state never goes back to Founding.
 *
 * @param groupId the SwarmCluster's UID
 * @param epoch of the ledger
 * @param founders their ordinals
 * @param origin see {@link HivemindVariables#ORIGIN}; empty: the group begins with an empty ledger
 */
public record RaftBootstrap(String groupId, long epoch, State state, List<Integer> founders, String origin) {
    private static final long FIRST_EPOCH = 1;

    public RaftBootstrap {
        founders = List.copyOf(founders);
    }

    /** Whether a replica with an empty volume may found the group. */
    public enum State {
        FOUNDING("Founding"),
        ESTABLISHED("Established");

        private final String word;

        State(String word) {
            this.word = word;
        }
    }

    /** Computes the desired group from the spec and the existing ConfigMap. */
    public static RaftBootstrap desired(SwarmCluster cluster, ObservedResources observed) {
        var before = observed.group();
        var uid = cluster.getMetadata().getUid();
        var written = before == null ? null : read(before.getData());
        if (written == null || !written.groupId.equals(uid)) {
            var origin = BackupSettings.of(cluster).restoreFrom() != null
                    ? HivemindVariables.FROM_BACKUP
                    : observed.volumes().retained() ? HivemindVariables.FROM_VOLUME : "";
            int founders = origin.isEmpty() ? ClusterDefaults.hivemindReplicas(cluster) : 1;
            return new RaftBootstrap(uid, FIRST_EPOCH, State.FOUNDING, IntStream.range(0, founders).boxed().toList(),
                    origin);
        }
        var mesh = cluster.getStatus() == null ? null : cluster.getStatus().mesh();
        boolean quorum = mesh != null && mesh.leader() != null && mesh.voters().size() > written.founders.size() / 2;
        return written.state == State.ESTABLISHED || !quorum ? written : written.established();
    }

    /** Whether the swarm starts from a backup, and is not restored yet. */
    public static boolean restoring(SwarmCluster cluster, ObservedResources observed) {
        return desired(cluster, observed).fromBackup() && !BackupSettings.restored(cluster);
    }

    public boolean fromBackup() {
        return origin.equals(HivemindVariables.FROM_BACKUP);
    }

    /** Data of the ConfigMap. */
    public Map<String, String> files() {
        var files = new LinkedHashMap<String, String>();
        files.put(HivemindVariables.GROUP_ID, groupId);
        files.put(HivemindVariables.EPOCH, String.valueOf(epoch));
        files.put(HivemindVariables.STATE, state.word);
        files.put(HivemindVariables.FOUNDERS,
                founders.stream().map(String::valueOf).collect(Collectors.joining(",")));
        if (!origin.isEmpty()) {
            files.put(HivemindVariables.ORIGIN, origin);
        }
        return files;
    }

    private RaftBootstrap established() {
        return new RaftBootstrap(groupId, epoch, State.ESTABLISHED, founders, origin);
    }

    private static @Nullable RaftBootstrap read(@Nullable Map<String, String> files) {
        var groupId = files == null ? null : files.get(HivemindVariables.GROUP_ID);
        if (files == null || groupId == null) {
            return null;
        }
        try {
            var founders = Arrays.stream(files.getOrDefault(HivemindVariables.FOUNDERS, "").split(","))
                    .map(Integer::valueOf)
                    .toList();
            var state = State.ESTABLISHED.word.equals(files.get(HivemindVariables.STATE))
                    ? State.ESTABLISHED
                    : State.FOUNDING;
            return new RaftBootstrap(groupId, Long.parseLong(files.getOrDefault(HivemindVariables.EPOCH, "1")), state,
                    founders, files.getOrDefault(HivemindVariables.ORIGIN, ""));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}

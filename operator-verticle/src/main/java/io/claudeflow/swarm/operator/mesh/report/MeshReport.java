package io.claudeflow.swarm.operator.mesh.report;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.BackupStatus;
import io.claudeflow.swarm.api.v1alpha1.cluster.MemorySpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.MeshStatus;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.kit.capacity.ByteUsage;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Encryption;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the mesh operator's part of the SwarmCluster's status: {@code status.mesh} and its conditions. */
final class MeshReport {
    private static final Set<String> HINDRANCES = Set.of(ConditionCatalog.OTHER_RELEASE, ConditionCatalog.POD_FAILED,
            ConditionCatalog.REFUSED,
            ConditionCatalog.NAME_TAKEN);

    private MeshReport() {}

    /**
     * Observed state of the mesh.
     *
     * @param state last state that a leader published
     * @param fresh whether the leader was heard recently
     * @param cutOff whether no replica answers any more
     * @param connected UIDs of agents with an open stream
     * @param released whether the swarm is ending and nothing is left to hand back
     * @param encryption how the memory encrypts entries; empty: not reported yet
     */
    record Seen(Optional<SwarmState> state, boolean fresh, boolean cutOff, Set<String> connected, boolean released,
            Optional<Encryption> encryption, List<ConditionState> memory, List<ConditionState> models,
            BackupView backups, ByteUsage heap) {}

    static SwarmClusterStatus of(SwarmCluster cluster, Seen seen, List<SwarmAgent> agents, SwarmId swarm,
            Instant now) {
        List<Condition> current = cluster.getStatus() == null ? List.of() : cluster.getStatus().conditions();
        var facts = new ArrayList<ConditionState>();
        facts.add(hiveMind(seen, swarm));
        seen.state.filter(state -> seen.fresh && !state.unreachable().isEmpty())
                .map(state -> unreachable(state, swarm))
                .ifPresent(facts::add);
        facts.add(agents(cluster, seen, agents));
        seen.state.flatMap(state -> CapacityCondition.of(state.capacity(), seen.heap, current)).ifPresent(facts::add);
        facts.addAll(seen.models);
        facts.addAll(seen.backups.conditions());
        var memory = cluster.getSpec().memoryOrDefault();
        if (memory != null) {
            facts.addAll(seen.memory);
            seen.encryption
                    .map(encryption -> encryption(memory, encryption, swarm, BackupSettings.of(cluster).enabled()))
                    .ifPresent(facts::add);
        }
        if (cluster.isMarkedForDeletion()) {
            facts.add(seen.released
                    ? ConditionState.yes(ConditionCatalog.DRAINED, ConditionCatalog.HANDED_BACK,
                            "Nothing runs any more and every task was released.")
                    : ConditionState.no(ConditionCatalog.DRAINED, ConditionCatalog.DRAINING,
                            "Running work is being handed back."));
        }
        return SwarmClusterStatus.ofMesh(mesh(cluster, seen, swarm), seen.backups.status(),
                Conditions.of(facts, current, cluster.getMetadata().getGeneration(), now));
    }

    /** The fields and conditions that the mesh operator owns. */
    static SwarmClusterStatus ownPart(@Nullable SwarmClusterStatus status) {
        return status == null
                ? SwarmClusterStatus.NONE
                : SwarmClusterStatus.ofMesh(status.mesh(), status.backups(), status.conditions()
                        .stream()
                        .filter(condition -> ConditionCatalog.MESH_CONDITIONS.contains(condition.getType()))
                        .toList());
    }

    /** Whether the two differ in more than counters and messages. */
    static boolean transition(SwarmClusterStatus before, SwarmClusterStatus now) {
        return !bare(before).equals(bare(now));
    }

    private static SwarmClusterStatus bare(SwarmClusterStatus status) {
        var mesh = status.mesh();
        var backups = status.backups();
        return SwarmClusterStatus.ofMesh(
                mesh == null
                        ? null
                        : new MeshStatus(mesh.leader(), mesh.queen(), mesh.term(), mesh.epoch(), mesh.voters(),
                                Map.of(), mesh.drain()),
                backups == null
                        ? null
                        : new BackupStatus(backups.items(), null, backups.request(), backups.requestedBackup(), null,
                                null, null),
                status.conditions().stream().map(condition -> condition.edit().withMessage("").build()).toList());
    }

    private static ConditionState unreachable(SwarmState state, SwarmId swarm) {
        return ConditionState.no(ConditionCatalog.REPLICAS_REACHABLE, ConditionCatalog.DISCONNECTED,
                "The leader gets no answer from "
                        + state.unreachable()
                                .stream()
                                .map(swarm.names()::hivemindPod)
                                .collect(Collectors.joining(" and "))
                        + ". Work goes on while most replicas answer; check the pod, its node and the network.");
    }

    private static ConditionState hiveMind(Seen seen, SwarmId swarm) {
        if (seen.cutOff) {
            return ConditionState.no(ConditionCatalog.HIVEMIND_READY, ConditionCatalog.HIVEMIND_UNREACHABLE,
                    "The mesh operator reaches no replica of the hive-mind; check the network and the replicas' pods (component=hivemind).");
        }
        return seen.fresh && seen.state.isPresent()
                ? ConditionState.yes(ConditionCatalog.HIVEMIND_READY, ConditionCatalog.QUORUM,
                        "Replica " + swarm.names().hivemindPod(seen.state.get().leader()) + " leads.")
                : ConditionState.no(ConditionCatalog.HIVEMIND_READY, ConditionCatalog.NO_LEADER,
                        "No leader of the hive-mind has been heard; see its pods (component=hivemind).");
    }

    private static ConditionState agents(SwarmCluster cluster, Seen seen, List<SwarmAgent> agents) {
        var made = AgentKind.COUNTED.among(agents, cluster)
                .stream()
                .map(agent -> agent.getMetadata().getUid())
                .collect(Collectors.toUnmodifiableSet());
        long connected = made.stream().filter(seen.connected::contains).count();
        var wanted = cluster.getSpec().replicas();
        var hindered = agents.stream()
                .filter(agent -> made.contains(agent.getMetadata().getUid())
                        && !seen.connected.contains(agent.getMetadata().getUid()))
                .sorted(Comparator.comparing(agent -> agent.getMetadata().getName()))
                .map(MeshReport::failure)
                .filter(message -> !message.isEmpty())
                .findFirst();
        var sentence = connected + " of " + (wanted == null ? made.size() : wanted) + " wanted agents are connected."
                + hindered.map(message -> " " + message).orElse("");
        return wanted != null && made.size() == wanted && connected == wanted
                ? ConditionState.yes(ConditionCatalog.AGENTS_READY, ConditionCatalog.CONNECTED, sentence)
                : ConditionState.no(ConditionCatalog.AGENTS_READY, ConditionCatalog.WAITING_FOR_AGENTS, sentence);
    }

    /** Why an agent does not connect, from its own Ready condition; empty: unknown. */
    static String failure(SwarmAgent agent) {
        return agent.getStatus() == null
                ? ""
                : Conditions.find(agent.getStatus().conditions(), ConditionCatalog.READY)
                        .filter(ready -> HINDRANCES.contains(ready.getReason()))
                        .map(Condition::getMessage)
                        .orElse("");
    }

    private static ConditionState encryption(MemorySpec memory, Encryption encryption, SwarmId swarm, boolean backups) {
        var given = memory.encryption() == null ? null : memory.encryption().keySecretRef();
        var secret = "Secret " + (given == null ? swarm.names().memoryKey() : given.name());
        if (!encryption.possible()) {
            return ConditionState.no(ConditionCatalog.ENCRYPTION_READY, ConditionCatalog.NO_KEY,
                    secret + " has no key of 32 bytes or more; what is to be encrypted is refused.");
        }
        if (!encryption.settled()) {
            return ConditionState.no(ConditionCatalog.ENCRYPTION_READY, ConditionCatalog.CHANGING, "The newest key of "
                    + secret
                    + " takes over; keep older ones until it has"
                    + (encryption.outdated() == 0 ? "." : ": " + encryption.outdated() + " entries need them."));
        }
        if (encryption.outdated() > 0) {
            return ConditionState.no(ConditionCatalog.ENCRYPTION_READY, ConditionCatalog.UNREADABLE,
                    encryption.outdated()
                            + " entries cannot be read: their key is not in " + secret + ", or they were changed.");
        }
        return ConditionState.yes(ConditionCatalog.ENCRYPTION_READY, ConditionCatalog.SETTLED,
                "The newest key of " + secret
                        + (given == null ? ", which the operator has made," : "")
                        + " encrypts what is to be encrypted."
                        + (backups ? " Keep older keys for as long as the backups of their time." : ""));
    }

    private static @Nullable MeshStatus mesh(SwarmCluster cluster, Seen seen, SwarmId swarm) {
        var drain = !cluster.isMarkedForDeletion()
                ? null
                : seen.released ? MeshStatus.Drain.DRAINED : MeshStatus.Drain.DRAINING;
        var state = seen.state.orElse(null);
        if (state == null) {
            return drain == null ? null : new MeshStatus(null, null, null, null, List.of(), Map.of(), drain);
        }
        var names = swarm.names();
        return new MeshStatus(seen.fresh ? names.hivemindPod(state.leader()) : null, state.queen(), state.term(),
                state.epoch(),
                state.voters().stream().sorted().map(names::hivemindPod).toList(), state.connectedByType(), drain);
    }
}

package io.claudeflow.swarm.operator.cluster.status;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.cluster.MemorySpec;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.operator.cluster.resources.MemoryObjects;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.rollout.OutdatedPods;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.condition.Conditions;
import io.claudeflow.swarm.operator.shared.pod.PodProblem;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Conditions of a SwarmCluster about its shared memory. */
final class MemoryConditions {
    static final String LOST = "The memory takes no writes; see its pods (component=memory, component=memory-gateway).";

    private static final String BY_RESTORE = "make a backup, then delete the SwarmCluster and apply it with spec.hiveMind.restoreFrom";

    private MemoryConditions() {}

    /**
     * Computes them.
     *
     * @param problems problems of the swarm's pods
     * @param current the present conditions: a memory that has served before is unavailable, not starting
     */
    static List<ConditionState> of(SwarmCluster cluster, ObservedResources observed, List<PodProblem> problems,
            List<Condition> current) {
        var memory = cluster.getSpec().memoryOrDefault();
        if (memory == null) {
            return List.of();
        }
        var facts = new ArrayList<ConditionState>();
        boolean serves = observed.memoryReady() && Conditions.find(current, ConditionCatalog.MEMORY_WRITABLE).isEmpty();
        facts.add(ready(serves, problems, current));
        var hiveMind = cluster.getSpec().hiveMind();
        if (hiveMind != null && Boolean.TRUE.equals(hiveMind.enabled())) {
            facts.add(serves
                    ? ConditionState.yes(ConditionCatalog.KNOWLEDGE_READY, ConditionCatalog.SERVING,
                            "Agents can share findings.")
                    : ConditionState.no(ConditionCatalog.KNOWLEDGE_READY, ConditionCatalog.WAITING_FOR_MEMORY,
                            "Findings are kept in the memory; see the condition MemoryReady."));
        }
        var backend = MemoryObjects.backend(memory, observed);
        persistent(memory, backend, observed).ifPresent(facts::add);
        var ignored = ignored(memory, backend);
        if (!MemoryObjects.asMade(cluster, observed)) {
            ignored.add("type, replication and persistence (the servers stay as they were made; " + BY_RESTORE + ")");
        }
        var servers = observed.memory();
        if (servers != null && OutdatedPods.heldBack(servers)) {
            ignored.add("the latest changes to its pod (the pod has the only copy of the entries; kubectl delete pod "
                    + servers.getMetadata().getName() + "-0 applies the changes, and deletes the entries)");
        }
        if (MemoryObjects.cramped(memory, observed)) {
            ignored.add(
                    "size (a volume of Redis has three times its entries: with this storage there is room for a third"
                            + " of it)");
        }
        if (!observed.volumes().files() && cluster.getSpec().artifacts() != null
                && cluster.getSpec().artifacts().size() != null) {
            ignored.add(
                    "spec.artifacts.size (the swarm has no folder for the files of tasks; for more room, set spec.artifacts.path)");
        }
        if (!ignored.isEmpty()) {
            facts.add(ConditionState.no(ConditionCatalog.MEMORY_OPTIONS_READY, ConditionCatalog.NOT_AVAILABLE,
                    "spec.memory: this release does not follow "
                            + String.join(", ", ignored) + "."));
        }
        return facts;
    }

    /** Says why the memory has no volumes, unless its user has chosen that: by {@code persistence: false}, or by copies in Hazelcast. */
    private static Optional<ConditionState> persistent(MemorySpec memory, MemoryBackend backend,
            ObservedResources observed) {
        if (Boolean.FALSE.equals(memory.persistence()) || MemoryObjects.hasVolumes(memory, observed)) {
            return Optional.empty();
        }
        if (backend.volume() != MemoryBackend.Volume.NEVER) {
            return Optional.of(ConditionState.no(ConditionCatalog.MEMORY_PERSISTENT, ConditionCatalog.NO_VOLUMES,
                    "The memory was created without volumes, so its entries survive only as long as one of their copies"
                            + " does. To move them to volumes, " + BY_RESTORE + "."));
        }
        return memory.persistence() == null && MemoryObjects.copies(memory, observed) > 1
                ? Optional.empty()
                : Optional.of(ConditionState.no(ConditionCatalog.MEMORY_PERSISTENT,
                        ConditionCatalog.NOT_SUPPORTED_BY_BACKEND,
                        "spec.memory.persistence: " + backend.word()
                                + " keeps entries in memory alone; they survive as long as one of their"
                                + " copies does. Choose redis or etcd for a volume."));
    }

    private static ConditionState ready(boolean serves, List<PodProblem> problems,
            List<Condition> current) {
        if (serves) {
            return ConditionState.yes(ConditionCatalog.MEMORY_READY, ConditionCatalog.SERVING,
                    "The memory takes writes, and most of its copies have them.");
        }
        boolean before = Conditions.find(current, ConditionCatalog.MEMORY_READY)
                .filter(condition -> condition.getStatus().equals("True")
                        || condition.getReason().equals(ConditionCatalog.MEMORY_UNAVAILABLE))
                .isPresent();
        return before
                ? ConditionState.no(ConditionCatalog.MEMORY_READY, ConditionCatalog.MEMORY_UNAVAILABLE,
                        explained(LOST, problems))
                : ConditionState.no(ConditionCatalog.MEMORY_READY, ConditionCatalog.STARTING,
                        explained("The memory is starting.", problems));
    }

    private static String explained(String sentence, List<PodProblem> problems) {
        return PodProblem.explained(sentence, problems, Labels.MEMORY, Labels.MEMORY_GATEWAY);
    }

    private static List<String> ignored(MemorySpec memory, MemoryBackend backend) {
        var ignored = new ArrayList<String>();
        if (!backend.async() && memory.durability() == MemorySpec.Durability.ASYNC) {
            ignored.add("durability (" + backend.word() + " acknowledges what every copy has)");
        }
        return ignored;
    }
}

package io.claudeflow.swarm.operator.cluster.adapter.volumes;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.pod.PersistentVolumeSpec;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.cluster.resources.ClusterObjects;
import io.claudeflow.swarm.operator.cluster.resources.HivemindObjects;
import io.claudeflow.swarm.operator.cluster.resources.MemoryObjects;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.cluster.resources.ObservedVolumes;
import io.claudeflow.swarm.operator.cluster.resources.RaftBootstrap;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApplyResult;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import io.claudeflow.swarm.operator.shared.spec.PodSettings;
import io.claudeflow.swarm.operator.shared.spec.SharedVolumes;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Brings the PersistentVolumeClaims of a swarm in line with its spec: their sizes, the owner of the hive-mind's, the shared volumes, and
 * the volume for the files of tasks. The operator may not watch claims, so it reads them when the spec has changed, and then until they are as wanted.
 */
public final class VolumeClaims {
    private static final String BY_RESTORE = " For another size, make a backup, then delete the SwarmCluster and apply it with"
            + " spec.hiveMind.restoreFrom.";
    private static final String STORAGE = "storage";

    private final Map<String, Settled> settled = new ConcurrentHashMap<>();
    private final boolean fileVolumes;

    /** @param fileVolumes whether swarms with a memory get a volume for the files of tasks */
    public VolumeClaims(boolean fileVolumes) {
        this.fileVolumes = fileVolumes;
    }

    /** The volumes of one StatefulSet; {@code exact}: the spec names their size, so a larger one is worth a word too. */
    private record Group(String field, String set, int pods, Quantity size, boolean exact, boolean asTemplate) {}

    /** @param adopting how many StatefulSets may take over {@link UnsavedVolumes}; none before a restore has ended, which may still fail */
    private record Wanted(List<Group> groups, boolean retained, List<PersistentVolumeSpec> shared,
            @Nullable Quantity files, long adopting) {}

    private record Settled(Wanted wanted, ObservedVolumes volumes) {}

    public ObservedVolumes sync(SwarmCluster cluster, ObservedResources observed, KubernetesClient client) {
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        var wanted = new Wanted(groups(cluster, observed), HivemindObjects.retained(cluster),
                cluster.getSpec().persistentVolumes(),
                fileVolumes && MemoryObjects.wanted(cluster.getSpec())
                        ? MemoryObjects.folderLimit(cluster.getSpec())
                        : null,
                cluster.isMarkedForDeletion() || RaftBootstrap.restoring(cluster, observed)
                        ? 0
                        : observed.statefulSets().count());
        var known = settled.get(cluster.getMetadata().getUid());
        if (known != null && known.wanted().equals(wanted)) {
            return known.volumes();
        }
        if (wanted.adopting() > 0) {
            new UnsavedVolumes(cluster, client).adopt(observed);
        }
        var round = new Round(cluster, names, client);
        wanted.groups().forEach(group -> round.group(group, observed));
        round.shared(wanted.shared());
        boolean files = wanted.files() != null && round.files(wanted.files());
        var volumes = new ObservedVolumes(observed.group() == null && observed.hivemind() == null && round.leftBehind(),
                round.memory, files, List.copyOf(round.conditions.values()));
        if (!round.pending && observed.group() != null
                && volumes.conditions().stream().allMatch(ConditionState::holds)) {
            settled.put(cluster.getMetadata().getUid(), new Settled(wanted, volumes));
        } else {
            forget(cluster);
        }
        return volumes;
    }

    public void forget(SwarmCluster cluster) {
        settled.remove(cluster.getMetadata().getUid());
    }

    /** Whether claims are still to be looked at soon. */
    public boolean pending(SwarmCluster cluster) {
        return !settled.containsKey(cluster.getMetadata().getUid());
    }

    private static List<Group> groups(SwarmCluster cluster, ObservedResources observed) {
        var groups = new ArrayList<Group>();
        var hiveMind = cluster.getSpec().hiveMind();
        add(groups, "spec.hiveMind.databaseSize", observed.hivemind(), HivemindObjects.size(cluster),
                hiveMind != null && hiveMind.databaseSize() != null);
        add(groups, "spec.hiveMind.backup.size", observed.backup(), BackupSettings.of(cluster).size(), false);
        var memory = cluster.getSpec().memoryOrDefault();
        if (memory != null) {
            add(groups, "spec.memory.storage", observed.memory(), MemoryObjects.storage(memory),
                    memory.storage() != null);
        }
        return groups;
    }

    private static void add(List<Group> groups, String field, @Nullable StatefulSet set, Quantity size, boolean exact) {
        if (set != null && !set.getSpec().getVolumeClaimTemplates().isEmpty()) {
            groups.add(new Group(field, set.getMetadata().getName(),
                    Objects.requireNonNullElse(set.getSpec().getReplicas(), 1), size, exact,
                    ClusterObjects.claimed(set, size).compareTo(size) == 0));
        }
    }

    /** One look at all claims. */
    private static final class Round {
        private final SwarmCluster cluster;
        private final ClusterNames names;
        private final KubernetesClient client;
        /** The first one of each type. */
        private final Map<String, ConditionState> conditions = new LinkedHashMap<>();
        private @Nullable Quantity memory;
        private boolean pending;

        Round(SwarmCluster cluster, ClusterNames names, KubernetesClient client) {
            this.cluster = cluster;
            this.names = names;
            this.client = client;
        }

        private @Nullable PersistentVolumeClaim get(String name) {
            return client.persistentVolumeClaims().inNamespace(names.namespace()).withName(name).get();
        }

        private void report(String type, String reason, String message) {
            conditions.putIfAbsent(type, ConditionState.no(type, reason, message));
        }

        boolean leftBehind() {
            var claim = get(HivemindObjects.volume(names, 0));
            return claim != null && !claim.isMarkedForDeletion() && claim.getMetadata().getOwnerReferences().isEmpty();
        }

        void group(Group group, ObservedResources observed) {
            boolean hivemind = group.set().equals(names.hivemind());
            boolean retained = HivemindObjects.retained(cluster);
            for (int ordinal = 0; ordinal < group.pods(); ordinal++) {
                var claim = get("data-" + group.set() + "-" + ordinal);
                if (claim == null || claim.isMarkedForDeletion()) {
                    pending |= !group.asTemplate()
                            || hivemind && HivemindObjects.retainedAsWritten(observed, retained) != retained;
                    continue;
                }
                if (hivemind && !UnsavedVolumes.kept(claim)) {
                    own(claim, retained);
                }
                var capacity = resize(claim, group.field(), group.size(), group.exact(), BY_RESTORE);
                if (group.set().equals(names.memory()) && (memory == null || capacity.compareTo(memory) < 0)) {
                    memory = capacity;
                }
            }
        }

        private void own(PersistentVolumeClaim claim, boolean retained) {
            var owners = new ArrayList<>(claim.getMetadata().getOwnerReferences());
            boolean changed = retained
                    ? owners.removeIf(owner -> owner.getUid().equals(cluster.getMetadata().getUid()))
                    : owners.isEmpty() && owners.add(Owner.goesWith(cluster));
            var refusal = changed ? patch(claim, Map.of("metadata", Map.of("ownerReferences", owners))) : null;
            if (refusal != null) {
                report(ConditionCatalog.RETENTION_READY, ConditionCatalog.REFUSED,
                        "spec.hiveMind.retainVolumes: " + refusal);
            }
        }

        /** Returns the capacity that the volume has now. */
        private Quantity resize(PersistentVolumeClaim claim, String field, Quantity size, boolean exact,
                String advice) {
            var asked = claim.getSpec().getResources().getRequests().getOrDefault(STORAGE, size);
            var capacity = bound(claim) ? claim.getStatus().getCapacity().getOrDefault(STORAGE, asked) : asked;
            var about = field + ": the claim " + claim.getMetadata().getName() + " has " + capacity;
            String refusal = null;
            if (asked.compareTo(size) < 0) {
                pending = true;
                refusal = bound(claim)
                        ? patch(claim, Map.of("spec", Map.of("resources", Map.of("requests", Map.of(STORAGE, size)))))
                        : null;
            }
            if (refusal != null) {
                report(ConditionCatalog.STORAGE_READY, ConditionCatalog.NOT_AVAILABLE,
                        about + ", and cannot grow to " + size + ": " + refusal + "." + advice);
            } else if (asked.compareTo(size) > 0 && exact) {
                report(ConditionCatalog.STORAGE_READY, ConditionCatalog.NOT_AVAILABLE,
                        about + ", and a volume cannot shrink to " + size + "." + advice);
            } else if (bound(claim) && capacity.compareTo(size) < 0) {
                report(ConditionCatalog.STORAGE_READY, ConditionCatalog.RESIZING, about + ", and is growing to " + size
                        + ". Some storage classes finish that only when the pod is deleted; see kubectl describe pvc.");
            }
            return capacity;
        }

        private static boolean bound(PersistentVolumeClaim claim) {
            return claim.getStatus() != null && "Bound".equals(claim.getStatus().getPhase());
        }

        /** Returns the API server's refusal; null: it is done. */
        private @Nullable String patch(PersistentVolumeClaim claim, Map<String, ?> change) {
            return refusal(() -> client.resource(claim)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), KubernetesClients.JSON.asJson(change)));
        }

        private static @Nullable String refusal(Runnable write) {
            try {
                write.run();
                return null;
            } catch (KubernetesClientException e) {
                return ApplyResult.words(e);
            }
        }

        /**
         * Creates the claim for the files of tasks, and returns whether the gateways can mount it. That of an earlier SwarmCluster of this
         * name has to go first, which a pod that mounts it would prevent.
         */
        boolean files(Quantity size) {
            var claim = get(names.files());
            if (claim == null && !cluster.isMarkedForDeletion()) {
                var desired = new PersistentVolumeClaimBuilder(
                        ClusterObjects.claim(cluster, Labels.MEMORY_GATEWAY, size))
                        .editMetadata()
                        .withName(names.files())
                        .withNamespace(names.namespace())
                        .endMetadata()
                        .editSpec()
                        .withAccessModes(PersistentVolumeSpec.AccessMode.READ_WRITE_MANY.word())
                        .withStorageClassName(PodSettings.of(cluster, Labels.MEMORY_GATEWAY).storageClass())
                        .endSpec()
                        .build();
                claim = client.resource(desired).create();
            }
            if (claim == null || claim.isMarkedForDeletion()
                    || !claim.hasOwnerReferenceFor(cluster) && !UnsavedVolumes.kept(claim)) {
                pending = true;
                return false;
            }
            resize(claim, "spec.artifacts.size", size, false, "");
            return true;
        }

        void shared(List<PersistentVolumeSpec> volumes) {
            if (volumes.isEmpty() || cluster.isMarkedForDeletion()) {
                return;
            }
            volumes.forEach(this::shared);
            conditions.putIfAbsent(ConditionCatalog.VOLUMES_READY, ConditionState.yes(ConditionCatalog.VOLUMES_READY,
                    ConditionCatalog.BOUND, "Agents and Jobs mount the volumes of spec.persistentVolumes."));
        }

        private void shared(PersistentVolumeSpec volume) {
            var name = names.sharedVolume(volume.name());
            var field = "spec.persistentVolumes[" + volume.name() + "]";
            var claim = get(name);
            var refusal = claim == null ? refusal(() -> client.resource(desired(name, volume)).create()) : null;
            if (refusal != null) {
                report(ConditionCatalog.VOLUMES_READY, ConditionCatalog.NOT_BOUND, field + ": " + refusal);
            } else if (claim == null || !bound(claim)) {
                report(ConditionCatalog.VOLUMES_READY, ConditionCatalog.NOT_BOUND, field + ": the claim " + name
                        + " has no volume yet; see kubectl describe pvc " + name + ". If the storage class cannot give "
                        + "ReadWriteMany, name another storageClass or set accessMode: ReadWriteOnce, and delete the claim.");
            } else {
                resize(claim, field + ".size", volume.size(), false, "");
            }
        }

        /** It has no owner: its data outlives the swarm, and the next one of that name finds it. */
        private PersistentVolumeClaim desired(String name, PersistentVolumeSpec volume) {
            return new PersistentVolumeClaimBuilder().withMetadata(ClusterObjects.meta(cluster, name, Labels.AGENT))
                    .editMetadata()
                    .withOwnerReferences(List.of())
                    .endMetadata()
                    .withNewSpec()
                    .withAccessModes(SharedVolumes.mode(volume).word())
                    .withStorageClassName(volume.storageClass() == null
                            ? PodSettings.of(cluster, Labels.AGENT).storageClass()
                            : volume.storageClass())
                    .withNewResources()
                    .addToRequests(STORAGE, volume.size())
                    .endResources()
                    .endSpec()
                    .build();
        }
    }
}

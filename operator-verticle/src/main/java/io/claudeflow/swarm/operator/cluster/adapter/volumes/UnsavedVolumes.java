package io.claudeflow.swarm.operator.cluster.adapter.volumes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.operator.cluster.resources.ObservedResources;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the volumes that a final backup has not saved outlive their SwarmCluster, and gives them to the next one of that name. The memory's
 * Secret goes with its volumes, because etcd has stored the password there. Blocks.
 */
public record UnsavedVolumes(SwarmCluster cluster, KubernetesClient client) {
    /** Marks what was kept, and tells it from claims that a user has created without an owner. */
    private static final String LABEL = "swarm.claudeflow.io/unsaved";

    public static boolean kept(HasMetadata object) {
        return object.getMetadata().getLabels().containsKey(LABEL);
    }

    /** Returns the names of what stays. */
    public List<String> keep(Set<BackupPart> parts, ObservedResources observed) {
        var objects = parts.stream().sorted().flatMap(part -> objects(part, observed).stream()).toList();
        objects.stream()
                .filter(object -> object.hasOwnerReferenceFor(cluster))
                .forEach(object -> patch(object, "true", List.of()));
        return objects.stream().map(object -> object.getKind() + " " + object.getMetadata().getName()).toList();
    }

    /** Makes the SwarmCluster the owner of what its predecessor has left, as far as it uses that. */
    void adopt(ObservedResources observed) {
        Stream.of(BackupPart.values())
                .flatMap(part -> objects(part, observed).stream())
                .filter(UnsavedVolumes::kept)
                .forEach(object -> patch(object, null,
                        List.of(object instanceof Secret ? Owner.controlledBy(cluster) : Owner.goesWith(cluster))));
    }

    private List<HasMetadata> objects(BackupPart part, ObservedResources observed) {
        var names = new ClusterNames(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        var found = new ArrayList<HasMetadata>(switch (part) {
            case LEDGER -> claims(names.hivemind(), observed.hivemind());
            case MEMORY -> claims(names.memory(), observed.memory());
            case MODELS -> claims(names.neural(), observed.neural());
            case SWARMTASKS -> List.of();
        });
        if (part == BackupPart.MEMORY && !found.isEmpty()) {
            Optional.ofNullable(client.secrets().inNamespace(names.namespace()).withName(names.memory()).get())
                    .ifPresent(found::add);
            Optional.ofNullable(
                    client.persistentVolumeClaims().inNamespace(names.namespace()).withName(names.files()).get())
                    .filter(claim -> kept(claim) || claim.hasOwnerReferenceFor(cluster))
                    .ifPresent(found::add);
        }
        return found;
    }

    /** The operator may not list claims, so it reads those of the set's pods, and in a deletion further ones until one is missing. */
    private List<HasMetadata> claims(String name, @Nullable StatefulSet set) {
        int pods = set == null ? 0 : Objects.requireNonNullElse(set.getSpec().getReplicas(), 1);
        var found = new ArrayList<HasMetadata>();
        for (int ordinal = 0; ordinal < pods || cluster.isMarkedForDeletion() && found.size() == ordinal; ordinal++) {
            Optional.ofNullable(client.persistentVolumeClaims()
                    .inNamespace(cluster.getMetadata().getNamespace())
                    .withName("data-" + name + "-" + ordinal)
                    .get()).filter(claim -> !claim.isMarkedForDeletion()).ifPresent(found::add);
        }
        return found;
    }

    private void patch(HasMetadata object, @Nullable String label, List<OwnerReference> owners) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").putPOJO("ownerReferences", owners).putObject("labels").put(LABEL, label);
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), KubernetesClients.JSON.asJson(patch));
    }
}

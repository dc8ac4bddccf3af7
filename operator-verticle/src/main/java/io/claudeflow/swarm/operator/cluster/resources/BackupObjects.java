package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.BackupVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.BackupSettings;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;

/** The backup pod of a swarm, while it makes backups or is still to be restored. Its volume has no owner, and so outlives the swarm. */
final class BackupObjects {
    private static final String DATA = "/backups";

    private BackupObjects() {}

    static boolean wanted(SwarmCluster cluster, ObservedResources observed) {
        return BackupSettings.of(cluster).enabled()
                || RaftBootstrap.restoring(cluster, observed);
    }

    static List<HasMetadata> desired(SwarmCluster cluster, ClusterNames names, Images images,
            ObservedResources observed) {
        boolean wanted = wanted(cluster, observed);
        if (!wanted && observed.backup() == null) {
            return List.of();
        }
        var settings = BackupSettings.of(cluster);
        var claim = ClusterObjects.claim(cluster, Labels.BACKUP,
                ClusterObjects.claimed(observed.backup(), settings.size()));
        claim.getMetadata().setOwnerReferences(List.of());
        var pods = ClusterObjects.podTemplate(Labels.member(names.cluster(), Labels.BACKUP),
                pod(cluster, names, images, settings));
        return List.of(ClusterObjects.statefulSet(cluster, names.backup(), Labels.BACKUP, names.mesh(), wanted ? 1 : 0,
                pods, List.of(claim)));
    }

    private static PodSpec pod(SwarmCluster cluster, ClusterNames names, Images images, BackupSettings settings) {
        var pod = PodParts.withoutApiAccess();
        var container = PodParts.service(Labels.BACKUP)
                .withImage(images.operator())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(PodParts.member(names, cluster.getMetadata().getUid()))
                .addToEnv(PodParts.env(OperatorVariables.ROLE, BackupVariables.ROLE),
                        PodParts.env(BackupVariables.DATA, DATA))
                .addToVolumeMounts(PodParts.mount("data", DATA))
                .withResources(ResourceRequests.BACKUP.requirements());
        if (settings.path() != null) {
            container.addToEnv(PodParts.env(BackupVariables.PATH, settings.path()));
            S3Access.add(settings.storage(), BackupVariables.PREFIX, pod, container);
        }
        return pod.withContainers(container.build()).build();
    }
}

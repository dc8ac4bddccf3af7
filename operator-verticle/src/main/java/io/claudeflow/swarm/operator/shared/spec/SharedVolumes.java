package io.claudeflow.swarm.operator.shared.spec;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.PersistentVolumeSpec;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The volumes in {@code spec.persistentVolumes} of a SwarmCluster, which all its agents and Jobs mount. */
public record SharedVolumes(ClusterNames names, List<PersistentVolumeSpec> volumes) {

    public static SharedVolumes of(ClusterNames names, SwarmClusterSpec spec) {
        return new SharedVolumes(names, spec.persistentVolumes());
    }

    public static PersistentVolumeSpec.AccessMode mode(PersistentVolumeSpec volume) {
        return Objects.requireNonNullElse(volume.accessMode(), PersistentVolumeSpec.AccessMode.READ_WRITE_MANY);
    }

    /** A ReadWriteOnce volume is attached to one node, and pods on other nodes would never start. */
    private boolean needOneNode() {
        return volumes.stream().anyMatch(volume -> mode(volume) == PersistentVolumeSpec.AccessMode.READ_WRITE_ONCE);
    }

    /** Further labels of the pods. */
    public Map<String, String> labels() {
        return needOneNode() ? Map.of(Labels.VOLUMES, names.cluster()) : Map.of();
    }

    /** Mounts them into the pod's container, except at paths where it has a volume already. */
    public PodSpec mountedIn(PodSpec plain) {
        if (volumes.isEmpty()) {
            return plain;
        }
        var pod = new PodSpecBuilder(plain).build();
        var container = pod.getContainers().getFirst();
        for (var volume : volumes) {
            if (container.getVolumeMounts()
                    .stream()
                    .noneMatch(mount -> mount.getMountPath().equals(volume.mountPath()))) {
                var name = "shared-" + volumes.indexOf(volume);
                pod.getVolumes()
                        .add(new VolumeBuilder().withName(name)
                                .withNewPersistentVolumeClaim(names.sharedVolume(volume.name()), null)
                                .build());
                container.getVolumeMounts()
                        .add(new VolumeMountBuilder().withName(name)
                                .withMountPath(volume.mountPath())
                                .withReadOnly(
                                        mode(volume) == PersistentVolumeSpec.AccessMode.READ_ONLY_MANY ? true : null)
                                .build());
                tellAgent(container, volume.mountPath());
            }
        }
        return needOneNode() ? together(pod) : pod;
    }

    /** On a local swarm the agent has to show scripts the volume at its path. A foreign image has no agent. */
    private static void tellAgent(Container container, String path) {
        var env = container.getEnv();
        var known = env.stream().filter(variable -> variable.getName().equals(AgentVariables.VOLUMES)).findFirst();
        if (known.isPresent()) {
            known.get().setValue(known.get().getValue() + ":" + path);
        } else if (env.stream().anyMatch(variable -> variable.getName().equals(AgentVariables.GATEWAY))) {
            env.add(PodParts.env(AgentVariables.VOLUMES, path));
        }
    }

    /** The scheduler lets the first of these pods go to any node, because it matches its own term. */
    private PodSpec together(PodSpec pod) {
        return new PodSpecBuilder(pod).editOrNewAffinity()
                .editOrNewPodAffinity()
                .addNewRequiredDuringSchedulingIgnoredDuringExecution()
                .withTopologyKey("kubernetes.io/hostname")
                .withNewLabelSelector()
                .withMatchLabels(labels())
                .endLabelSelector()
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endPodAffinity()
                .endAffinity()
                .build();
    }
}

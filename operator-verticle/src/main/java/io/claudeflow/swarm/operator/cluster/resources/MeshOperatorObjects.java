package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.lease.LeaseTimes;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.util.List;

/**
 * Deployment of a swarm's mesh operator. It has no readiness probe: nothing connects to it, and the SwarmCluster's Ready condition needs
 * the Deployment to be ready as soon as the process runs.
 */
final class MeshOperatorObjects {
    private final SwarmCluster cluster;
    private final ClusterNames names;
    private final Images images;
    private final int replicas;
    private final boolean restores;

    MeshOperatorObjects(SwarmCluster cluster, ClusterNames names, Images images, int replicas, boolean restores) {
        this.cluster = cluster;
        this.names = names;
        this.images = images;
        this.replicas = replicas;
        this.restores = restores;
    }

    List<HasMetadata> desired() {
        var pod = new PodSpecBuilder().withServiceAccountName(names.operatorAccount())
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(30L)
                .withSecurityContext(PodParts.podSecurity())
                .withContainers(container())
                .withVolumes(PodParts.scratch())
                .build();
        return List.of(ClusterObjects.deployment(cluster, names.operator(), Labels.OPERATOR, replicas, pod));
    }

    private Container container() {
        return new ContainerBuilder().withName(Labels.OPERATOR)
                .withImage(images.operator())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(environment())
                .withPorts(PodParts.port("metrics", MeshPorts.OPERATOR_MONITORING))
                .withVolumeMounts(PodParts.scratchMount())
                .withLivenessProbe(PodParts.liveness(MeshPorts.OPERATOR_MONITORING))
                .withResources(ResourceRequests.operator(cluster.getSpec()).requirements())
                .withSecurityContext(PodParts.containerSecurity())
                .build();
    }

    private List<EnvVar> environment() {
        var env = PodParts.member(names, cluster.getMetadata().getUid());
        env.add(PodParts.env(MeshVariables.MONITORING_PORT, String.valueOf(MeshPorts.OPERATOR_MONITORING)));
        env.add(PodParts.env(OperatorVariables.ROLE, "mesh"));
        env.add(PodParts.env(OperatorVariables.AGENT_IMAGE, images.agent()));
        env.add(PodParts.env(OperatorVariables.PULL_POLICY, images.pullPolicy()));
        if (restores) {
            env.add(PodParts.env(OperatorVariables.RESTORES, "true"));
        }
        if (replicas > 1) {
            env.add(PodParts.env(OperatorVariables.LEASE_DURATION,
                    LeaseTimes.WITH_STANDBY.duration().toSeconds() + "s"));
        }
        env.addAll(PodParts.tracing(cluster.getSpec()));
        return env;
    }
}

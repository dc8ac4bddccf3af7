package io.claudeflow.swarm.operator.cluster.resources;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.ResourceRequests;
import io.claudeflow.swarm.spec.ClusterNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;

/** Sidecar of a Redis with replicas: a member of the bus that tells the Redis which primary to follow. */
record RedisSupervisor(SwarmCluster cluster, ClusterNames names, Images images, MemoryServer redis) {
    Container container() {
        var env = PodParts.member(names, cluster.getMetadata().getUid());
        env.add(PodParts.env(MeshVariables.MONITORING_PORT, String.valueOf(MeshPorts.MONITORING)));
        env.add(PodParts.env(redis.backend().variable(), redis.address()));
        env.add(PodParts.env(MemoryVariables.DATA, MemoryObjects.DATA));
        env.add(PodParts.env(MemoryVariables.CREDENTIALS, MemoryObjects.CREDENTIALS));
        return new ContainerBuilder().withName("supervisor")
                .withImage(images.memoryGateway())
                .withImagePullPolicy(images.pullPolicy())
                .withEnv(env)
                .withVolumeMounts(MemoryObjects.mounts())
                .withLivenessProbe(PodParts.liveness(MeshPorts.MONITORING))
                .withReadinessProbe(PodParts.readiness(MeshPorts.MONITORING))
                .withResources(ResourceRequests.MEMORY_SUPERVISOR.requirements())
                .withSecurityContext(PodParts.containerSecurity())
                .build();
    }
}

package io.claudeflow.swarm.operator.mesh.agent;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.identity.AgentKind;
import io.claudeflow.swarm.operator.shared.identity.AgentPodParts;
import io.claudeflow.swarm.operator.shared.identity.Images;
import io.claudeflow.swarm.operator.shared.identity.MetricsPort;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.claudeflow.swarm.operator.shared.identity.PodParts;
import io.claudeflow.swarm.operator.shared.spec.PodSettings;
import io.claudeflow.swarm.operator.shared.spec.SharedVolumes;
import io.claudeflow.swarm.spec.LanguageModels;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The Pod of a SwarmAgent. Its container is not a member of the bus: it gets the gateway's address and a file with its token, whose
 * audience is the SwarmCluster's UID. A Pod's spec cannot change, so the annotation {@value Labels#POD_DIGEST} shows whether the Pod has to
 * be replaced.
 */
final class AgentPod {
    private AgentPod() {}

    static Pod desired(SwarmAgent agent, SwarmId swarm, Images images, SwarmClusterSpec cluster) {
        var shared = AgentPodParts.shared(swarm.names(), cluster, swarm.secured());
        shared.addAll(new LanguageModels(cluster).environment(agent.getSpec()));
        var volumes = SharedVolumes.of(swarm.names(), cluster);
        var plain = volumes.mountedIn(MetricsPort.of(cluster).on(pod(agent, swarm, images, shared)));
        var spec = swarm.secured() ? AgentPodParts.trusting(plain, swarm.names()) : plain;
        if (agent.getSpec().image() != null && cluster.agentTemplate() != null
                && Boolean.TRUE.equals(cluster.agentTemplate().injectAgent())) {
            spec = AgentPodParts.injecting(spec, images);
        }
        if (cluster.agentsUseKubernetes()) {
            spec = AgentPodParts.withKubernetesToken(spec);
        }
        var labels = Labels.of(swarm.cluster(), Labels.AGENT, Labels.MESH_OPERATOR);
        labels.putAll(volumes.labels());
        labels.put(Labels.TYPE, agent.getSpec().type());
        if (AgentKind.of(agent) == AgentKind.COUNTED) {
            labels.put(Labels.COUNTED, "true");
        }
        var pod = new PodBuilder().withNewMetadata()
                .withName(agent.getMetadata().getName())
                .withNamespace(swarm.namespace())
                .withLabels(labels)

                .withOwnerReferences(Owner.controlledBy(agent))
                .endMetadata()
                .withSpec(spec)
                .build();
        var settings = new PodSettings(swarm.names(), cluster, Labels.AGENT);
        settings.applyTo(pod.getMetadata(), pod.getSpec(), agent.getSpec().resources());
        pod.getMetadata().getAnnotations().put(Labels.POD_DIGEST, digest(pod.getSpec(), settings, swarm.authorities()));
        return pod;
    }

    private static PodSpec pod(SwarmAgent agent, SwarmId swarm, Images images, List<EnvVar> shared) {
        var spec = agent.getSpec();
        return new PodSpecBuilder().withServiceAccountName(swarm.names().agentAccount())
                .withEnableServiceLinks(false)
                .withAutomountServiceAccountToken(false)
                .withRestartPolicy("Always")
                .withTerminationGracePeriodSeconds(30L)
                .withSecurityContext(spec.securityContext() == null ? PodParts.podSecurity() : spec.securityContext())
                .withNodeSelector(spec.nodeSelector().isEmpty() ? null : spec.nodeSelector())
                .withTolerations(spec.tolerations())
                .withAffinity(spec.affinity())
                .withContainers(new ContainerBuilder().withName(Labels.AGENT)
                        .withImage(spec.image() == null ? images.agent() : spec.image())
                        .withImagePullPolicy(images.pullPolicy())
                        .withEnv(environment(agent, swarm, shared))
                        .addToPorts(PodParts.port("metrics", MeshPorts.MONITORING))
                        .withVolumeMounts(AgentPodParts.mounts(AgentPodParts.WORKSPACE))
                        .withLivenessProbe(PodParts.liveness(MeshPorts.MONITORING))
                        .withResources(AgentPodParts.requirements(spec.resources()))
                        .withSecurityContext(spec.image() == null
                                ? PodParts.containerSecurity()
                                : PodParts.foreignSecurity())
                        .build())
                .withVolumes(AgentPodParts.volumes(swarm.clusterUid(), spec.storage()))
                .build();
    }

    /** Variables of the spec come first; they cannot override those that connect the agent to its swarm. */
    private static List<EnvVar> environment(SwarmAgent agent, SwarmId swarm, List<EnvVar> shared) {
        var own = AgentPodParts.environment(swarm.names(), swarm.clusterUid(), agent.getSpec().type(),
                AgentPodParts.WORKSPACE);
        own.addAll(shared);
        Set<String> names = own.stream().map(EnvVar::getName).collect(Collectors.toUnmodifiableSet());
        var all = new ArrayList<EnvVar>();
        agent.getSpec()
                .environment()
                .stream()
                .filter(variable -> !names.contains(variable.getName()))
                .forEach(all::add);
        all.addAll(own);
        return all;
    }

    /** @param authorities of the swarm, which agents read only at their start */
    private static String digest(PodSpec spec, PodSettings settings, String authorities) {
        var metadata = settings.labels().isEmpty() && settings.annotations().isEmpty()
                ? ""
                : KubernetesClients.JSON.asJson(List.of(settings.labels(), settings.annotations()));
        return Sha256.hex(KubernetesClients.JSON.asJson(spec) + metadata + authorities).substring(0, 16);
    }
}

package io.claudeflow.swarm.operator.shared.identity;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.pod.ResourcesSpec;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.spec.ClusterNames;
import io.claudeflow.swarm.spec.RecognitionModels;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parts shared by all pods that run an agent: the gateway's address, the pod's own token, a workspace. */
public final class AgentPodParts {
    private static final String TOKEN_FOLDER = "/var/run/secrets/swarm";
    private static final String TOKEN = "token";
    /** Workspace of a SwarmAgent's pod. */
    public static final String WORKSPACE = "/workspace";
    /** Workspace of a Job's pod, at a path where no task mounts a volume. */
    public static final String JOB_WORKSPACE = "/var/lib/swarm/workspace";
    private static final String AUTHORITIES = "authorities";
    private static final String AUTHORITIES_FOLDER = "/etc/swarm/authorities";
    private static final String INJECTED = "injected-agent";
    private static final String INJECTED_FOLDER = "/var/lib/swarm/agent";
    private static final long TOKEN_SECONDS = 600;

    private AgentPodParts() {}

    /** Variables of every agent; the returned list is mutable. */
    public static List<EnvVar> environment(ClusterNames names, String clusterUid, String type,
            String workspace) {
        var env = PodParts.self(names, clusterUid);
        env.add(PodParts.env(MeshVariables.MONITORING_PORT, String.valueOf(MeshPorts.MONITORING)));
        env.add(PodParts.env(AgentVariables.GATEWAY, names.gateway()));
        env.add(PodParts.env(AgentVariables.TOKEN_FILE, TOKEN_FOLDER + "/" + TOKEN));
        env.add(PodParts.env(AgentVariables.WORKSPACE, workspace));
        env.add(PodParts.env(AgentVariables.TYPE, type));
        return env;
    }

    /** Variables that are the same for all agents of a swarm: the tracing endpoint, the sandbox and the addresses of its services. The list is mutable. */
    public static List<EnvVar> shared(ClusterNames names, SwarmClusterSpec cluster, boolean secured) {
        var env = new ArrayList<>(PodParts.tracing(cluster));
        var scheme = secured ? "https://" : "http://";
        if (cluster.memoryOrDefault() != null) {
            env.add(PodParts.env(AgentVariables.MEMORY_URL, scheme + names.memoryApi()));
        }
        if (cluster.runsNeural()) {
            env.add(PodParts.env(AgentVariables.NEURAL_URL, scheme + names.neuralApi()));
            RecognitionModels.digest(cluster.neural())
                    .ifPresent(digest -> env.add(PodParts.env(AgentVariables.RECOGNITION_DIGEST, digest)));
        }
        if (cluster.usesLlm()) {
            env.add(PodParts.env(LlmVariables.GATEWAY_URL, scheme + names.modelGatewayApi()));
        }
        if (Boolean.FALSE.equals(cluster.sandbox())) {
            env.add(PodParts.env(AgentVariables.SANDBOX, "false"));
        }
        // Also while it is turned off: another variable would replace all agents.
        if (cluster.autoscaling() != null) {
            env.add(PodParts.env(AgentVariables.AUTOSCALER_URL, scheme + names.autoscalerApi()));
        }
        return env;
    }

    public static List<VolumeMount> mounts(String workspace) {
        return List.of(PodParts.scratchMount(),
                PodParts.readOnlyMount(TOKEN, TOKEN_FOLDER),
                PodParts.mount("workspace", workspace));
    }

    /** @param workspace size limit of the workspace, null: none */
    public static List<Volume> volumes(String clusterUid, @Nullable Quantity workspace) {
        var folder = new EmptyDirVolumeSource();
        folder.setSizeLimit(workspace);
        return List.of(new VolumeBuilder().withName(TOKEN)
                .withNewProjected()
                .addNewSource()
                .withNewServiceAccountToken()
                .withAudience(clusterUid)
                .withExpirationSeconds(TOKEN_SECONDS)
                .withPath(TOKEN)
                .endServiceAccountToken()
                .endSource()
                .endProjected()
                .build(), PodParts.scratch(), new VolumeBuilder().withName("workspace").withEmptyDir(folder).build());
    }

    /** Mounts the swarm's CA certificates into the first container, so that the agent trusts them. */
    public static PodSpec trusting(PodSpec pod, ClusterNames names) {
        return new PodSpecBuilder(pod).addToVolumes(PodParts.configMap(AUTHORITIES, names.authorities()))
                .editFirstContainer()
                .addToEnv(PodParts.env(AgentVariables.AUTHORITIES, AUTHORITIES_FOLDER + "/ca.crt"))
                .addToVolumeMounts(PodParts.readOnlyMount(AUTHORITIES, AUTHORITIES_FOLDER))
                .endContainer()
                .build();
    }

    /** Mounts the token of the pod's ServiceAccount, and tells the agent where it is. */
    public static PodSpec withKubernetesToken(PodSpec pod) {
        return new PodSpecBuilder(pod).withAutomountServiceAccountToken(true)
                .editFirstContainer()
                .addToEnv(PodParts.env(AgentVariables.KUBERNETES_ACCOUNT,
                        PodParts.ACCOUNT_FOLDER))
                .endContainer()
                .build();
    }

    /** Lets the first container run the agent although its image lacks it. An init container copies it to a volume; see k8s/images/inject. */
    public static PodSpec injecting(PodSpec pod, Images images) {
        var copy = new ContainerBuilder().withName("inject-agent")
                .withImage(images.agent())
                .withImagePullPolicy(images.pullPolicy())
                .withCommand("/app/inject", "copy", INJECTED_FOLDER)
                .withVolumeMounts(PodParts.mount(INJECTED, INJECTED_FOLDER))
                .withResources(requirements(null))
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withSecurityContext(PodParts.containerSecurity())
                .build();
        return new PodSpecBuilder(pod).addToInitContainers(copy)
                .addToVolumes(new VolumeBuilder().withName(INJECTED).withNewEmptyDir().endEmptyDir().build())
                .editFirstContainer()
                .withCommand(INJECTED_FOLDER + "/busybox", "sh", INJECTED_FOLDER + "/inject", "start", INJECTED_FOLDER)
                .addToVolumeMounts(PodParts.readOnlyMount(INJECTED, INJECTED_FOLDER))
                .withSecurityContext(PodParts.foreignSecurity())
                .endContainer()
                .build();
    }

    /** Requests with small defaults, so that a swarm starts on a laptop's node. */
    public static ResourceRequirements requirements(@Nullable ResourcesSpec resources) {
        var asked = resources == null ? new ResourcesSpec(null, null, null) : resources;
        var builder = new ResourceRequirementsBuilder()
                .addToRequests("cpu", asked.cpu() == null ? new Quantity("50m") : asked.cpu())
                .addToRequests("memory", asked.memory() == null ? new Quantity("128Mi") : asked.memory());
        if (asked.gpu() != null) {
            builder.addToLimits(PodParts.GPU, asked.gpu());
        }
        return builder.build();
    }
}
